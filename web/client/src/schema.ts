import type { DescFile } from "@bufbuild/protobuf";
import type { FileDescriptorProto } from "@bufbuild/protobuf/wkt";
import {
  enumType,
  linkFile,
  messageType,
  repeated,
  snake,
  stringType,
} from "./descriptors.js";

/** For each message type of descriptor.proto: the values of absent fields, which a message inherits, and its lists. */
type Shapes = Record<string, [defaults: object, lists: string[]]>;

const pascal = (name: string) => name[0]!.toUpperCase() + name.slice(1);

/**
 * Splits "name member member;name member" into types. A member is its name in camel case, and then:
 *
 * - "*" if it is repeated, "?" if optional, "#" for a map, or "|" in the oneof that follows its type's name and a "|";
 * - ":" and a scalar's number or a type's name, unless it is a string. Without either, the type has the member's name;
 * - "=" and its number, unless that follows the previous one.
 */
function parse(text: string, first: number) {
  return text.split(";").map((line) => {
    const [head, ...rest] = line.split(" ");
    const [name, ...oneofs] = head!.split("|");
    let number = first - 1;
    const members = rest.map((member) => {
      const [, name, mark, type, given] =
        /(\w+)([*?#|]?)(?::(\w*))?=?(.*)/.exec(member)!;
      number = Number(given || number + 1);
      return { name: name!, mark, type: type === "" ? name : type, number };
    });
    return { name: name!, oneofs, members };
  });
}

/**
 * Restores the protocol's descriptor from the form in which scripts/generate.js embeds it. Unlike protobuf's
 * `fileDesc`, it does not bring all of descriptor.proto into a page.
 */
export function unpackSchema(
  messages: string,
  enums: string,
  goPackage: string,
  shapes: Shapes,
): DescFile {
  const make = (type: string, fields: object): object => {
    const [defaults, lists] = shapes[type]!;
    return Object.assign(
      Object.create(defaults) as object,
      { $typeName: `google.protobuf.${type}` },
      Object.fromEntries(lists.map((name) => [name, []])),
      fields,
    );
  };
  const enumTypes = parse(enums, 0);
  const field = (name: string, number: number, type?: string, more?: object) =>
    make("FieldDescriptorProto", {
      name: snake(name),
      jsonName: name,
      number,
      label: 1,
      type:
        Number(type ?? stringType) ||
        (enumTypes.some(({ name }) => name === type) ? enumType : messageType),
      ...(type && !Number(type) && { typeName: `.quorate.v1.${pascal(type)}` }),
      ...more,
    });
  const messageTypes = parse(messages, 1).map(
    ({ name: of, oneofs, members }) => {
      const nestedType: object[] = [];
      const fields = members.map(({ name, mark, type, number }) => {
        if (mark === "#") {
          const entry = `${pascal(name)}Entry`;
          nestedType.push(
            make("DescriptorProto", {
              name: entry,
              field: [field("key", 1), field("value", 2, type)],
              options: make("MessageOptions", { mapEntry: true }),
            }),
          );
          type = `${of}.${entry}`;
        }
        return field(name, number, type, {
          ...((mark === "*" || mark === "#") && { label: repeated }),
          ...(mark === "|" && { oneofIndex: 0 }),
          ...(mark === "?" && {
            oneofIndex: oneofs.push(`_${snake(name)}`) - 1,
            proto3Optional: true,
          }),
        });
      });
      return make("DescriptorProto", {
        name: pascal(of),
        field: fields,
        nestedType,
        oneofDecl: oneofs.map((name) => make("OneofDescriptorProto", { name })),
      });
    },
  );
  const file = make("FileDescriptorProto", {
    name: "quorate.proto",
    package: "quorate.v1",
    syntax: "proto3",
    options: make("FileOptions", { goPackage }),
    messageType: messageTypes,
    enumType: enumTypes.map(({ name: of, members }) =>
      make("EnumDescriptorProto", {
        name: pascal(of),
        value: members.map(({ name, number }) =>
          make("EnumValueDescriptorProto", {
            // A leading "_" stands for the enum's name.
            name: name.replace(/^_/, `${snake(of).toUpperCase()}_`),
            number,
          }),
        ),
      }),
    ),
  }) as FileDescriptorProto;
  return linkFile(file);
}
