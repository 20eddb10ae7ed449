import type {
  DescEnum,
  DescField,
  DescFile,
  DescMessage,
  DescOneof,
} from "@bufbuild/protobuf";
import type {
  DescriptorProto,
  EnumDescriptorProto,
  FieldDescriptorProto,
  FileDescriptorProto,
} from "@bufbuild/protobuf/wkt";

/** Numbers of descriptor.proto. */
export const stringType = 9,
  messageType = 11,
  enumType = 14,
  repeated = 3,
  implicit = 2;
const bytesType = 12,
  explicit = 1,
  proto3 = 999;

/** Turns camel case into snake case. */
export const snake = (name: string): string =>
  name.replace(/\B[A-Z]/g, "_$&").toLowerCase();

const describe = <Desc>(
  kind: string,
  proto: { name: string },
  path: string,
  rest: object,
) =>
  ({
    kind,
    proto,
    name: proto.name,
    deprecated: false,
    toString: () => `${kind.replace("_", " ")} ${path}`,
    ...rest,
  }) as Desc;

/**
 * Links the types of the protocol. The result equals that of protobuf's `createFileRegistry`, which would bring
 * imports, services, extensions, editions and the text format into every page. A test compares the two.
 */
export function linkFile(proto: FileDescriptorProto): DescFile {
  const file = describe<DescFile>("file", proto, proto.name, {
    name: "quorate",
    edition: proto3,
    dependencies: [],
    enums: [],
    messages: [],
    extensions: [],
    services: [],
  });
  const types = new Map<string, DescEnum | DescMessage>();
  const add = <Desc extends DescEnum | DescMessage>(
    kind: string,
    one: DescriptorProto | EnumDescriptorProto,
    rest: object,
  ) => {
    const typeName = `${proto.package}.${one.name}`;
    const desc = describe<Desc>(kind, one, typeName, {
      file,
      typeName,
      ...rest,
    });
    types.set(`.${typeName}`, desc);
    return desc;
  };
  for (const one of proto.enumType) {
    const prefix = `${snake(one.name)}_`;
    const sharedPrefix = one.value.every(({ name }) =>
      name.toLowerCase().startsWith(prefix),
    )
      ? prefix
      : undefined;
    const parent = add<DescEnum>("enum", one, {
      open: true,
      sharedPrefix,
      value: {},
      values: [],
    });
    file.enums.push(parent);
    for (const value of one.value) {
      const { name, number } = value;
      const localName = name.slice(sharedPrefix?.length);
      parent.values.push(
        (parent.value[number] = describe(
          "enum_value",
          value,
          `${parent.typeName}.${name}`,
          { parent, number, localName },
        )),
      );
    }
  }
  for (const one of proto.messageType)
    file.messages.push(
      add("message", one, {
        fields: [],
        field: {},
        oneofs: [],
        members: [],
        nestedEnums: [],
        nestedMessages: [],
        nestedExtensions: [],
      }),
    );
  for (const message of file.messages)
    for (const field of message.proto.field) addField(message, field, types);
  return file;
}

/** Returns a message's only oneof, and adds it if necessary. */
function oneofOf(parent: DescMessage): DescOneof {
  const proto = parent.proto.oneofDecl[0]!;
  const { name } = proto;
  if (!parent.oneofs[0])
    parent.members.push(
      (parent.oneofs[0] = describe<DescOneof>(
        "oneof",
        proto,
        `${parent.typeName}.${name}`,
        { parent, fields: [], localName: name },
      )),
    );
  return parent.oneofs[0];
}

function addField(
  parent: DescMessage,
  proto: FieldDescriptorProto,
  types: Map<string, DescEnum | DescMessage>,
): void {
  const { name, number, jsonName, typeName } = proto;
  const entry = parent.proto.nestedType.find(({ name }) =>
    typeName.endsWith(`.${name}`),
  );
  const value = entry?.field[1] ?? proto;
  const type = types.get(value.typeName);
  const kind = type?.kind ?? "scalar";
  const many = Number(proto.label) === repeated;
  const chosen = Object.keys(proto).includes("oneofIndex");
  const oneof = chosen && !proto.proto3Optional ? oneofOf(parent) : undefined;
  const field = describe<DescField>(
    "field",
    proto,
    `${parent.typeName}.${name}`,
    {
      parent,
      number,
      jsonName,
      localName: jsonName,
      oneof,
      [kind]: type ?? value.type,
      presence: chosen || (kind === "message" && !many) ? explicit : implicit,
      utf8Validation: true,
      longAsString: false,
      delimitedEncoding: entry || kind === "message" ? false : undefined,
      ...(entry
        ? { fieldKind: "map", mapKind: kind, mapKey: stringType }
        : many
          ? {
              fieldKind: "list",
              listKind: kind,
              packed: ![stringType, messageType, bytesType].includes(
                proto.type,
              ),
            }
          : { fieldKind: kind, getDefaultValue: () => undefined }),
    },
  );
  parent.fields.push((parent.field[jsonName] = field));
  (oneof?.fields ?? parent.members).push(field);
}
