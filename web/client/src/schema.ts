import { createFileRegistry, type DescFile } from "@bufbuild/protobuf";
import { protoCamelCase } from "@bufbuild/protobuf/reflect";
import type { FileDescriptorProto } from "@bufbuild/protobuf/wkt";

/**
 * A protobuf message: field numbers and values in turn. The value "" stands for the next string. After a
 * negated field number, the value is the difference from the last such one among the message's siblings.
 */
type Tree = (number | boolean | "" | Tree)[];

/** What is needed of a message type of descriptor.proto. */
interface Shape {
  /** The values of absent fields, which a message inherits. */
  defaults: object;
  lists: string[];
  /** The name of each field that occurs, by its number, and its type if it holds a message. */
  fields: Record<number, [name: string, type?: string]>;
}

/**
 * Restores the protocol's descriptor from the form in which scripts/generate.js embeds it. Unlike protobuf's
 * `fileDesc`, it does not bring all of descriptor.proto into a page.
 */
export function unpackSchema(
  tree: string,
  strings: string,
  shapes: Record<string, Shape>,
): DescFile {
  // The names of types come without their package.
  const left = strings.replace(/ \./g, " .quorate.v1.").split(" ").reverse();
  const read = (type: string, values: Tree, siblings: { last: number }) => {
    const { defaults, lists, fields } = shapes[type]!;
    const message = Object.create(defaults) as Record<string, unknown>;
    message.$typeName = type;
    for (const name of lists) message[name] = [];
    const children = { last: 0 };
    for (let i = 0; i < values.length; i += 2) {
      const number = values[i] as number;
      const [name, inner] = fields[Math.abs(number)]!;
      let value: unknown = values[i + 1];
      if (inner) value = read(inner, value as Tree, children);
      else if (value === "") value = left.pop();
      else if (number < 0) value = siblings.last += value as number;
      if (lists.includes(name)) (message[name] as unknown[]).push(value);
      else message[name] = value;
    }
    if (message.jsonName === "")
      message.jsonName = protoCamelCase(message.name as string);
    return message;
  };
  const file = read(
    "google.protobuf.FileDescriptorProto",
    JSON.parse(tree) as Tree,
    { last: 0 },
  ) as FileDescriptorProto;
  return createFileRegistry(file, () => undefined).getFile(file.name)!;
}
