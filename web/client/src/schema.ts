import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { base64 } from "./base64.js";

/**
 * A protobuf message: field numbers and values in turn. The value "" stands for the next string. After a
 * negated field number, the value is the difference from the last such one among the message's siblings.
 */
type Tree = (number | "" | Tree)[];

/** Restores the protocol's descriptor, in base64, from the form in which scripts/generate.js embeds it. */
export function unpackSchema(tree: string, strings: string): string {
  // The names of types come without their package.
  const left = strings.replace(/ \./g, " .quorate.v1.").split(" ").reverse();
  const writer = new BinaryWriter();
  const write = (fields: Tree, siblings: { last: number }) => {
    const children = { last: 0 };
    for (let i = 0; i < fields.length; i += 2) {
      const field = fields[i] as number;
      const value = fields[i + 1]!;
      const isNumber = typeof value === "number";
      writer.tag(
        Math.abs(field),
        isNumber ? WireType.Varint : WireType.LengthDelimited,
      );
      if (isNumber) writer.int32(field < 0 ? (siblings.last += value) : value);
      else if (value === "") writer.string(left.pop()!);
      else {
        writer.fork();
        write(value, children);
        writer.join();
      }
    }
  };
  write(JSON.parse(tree) as Tree, { last: 0 });
  return base64(writer.finish());
}
