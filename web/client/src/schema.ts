import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { base64 } from "./base64.js";

/** A protobuf message: field numbers and values in turn. The value "" stands for the next string. */
type Tree = (number | "" | Tree)[];

/** Restores the protocol's descriptor, in base64, from the form in which scripts/generate.js embeds it. */
export function unpackSchema(tree: string, strings: string): string {
  const left = strings.split(" ").reverse();
  const writer = new BinaryWriter();
  const write = (fields: Tree) => {
    for (let i = 0; i < fields.length; i += 2) {
      const value = fields[i + 1]!;
      const isNumber = typeof value === "number";
      writer.tag(
        fields[i] as number,
        isNumber ? WireType.Varint : WireType.LengthDelimited,
      );
      if (isNumber) writer.int32(value);
      else if (value === "") writer.string(left.pop()!);
      else {
        writer.fork();
        write(value);
        writer.join();
      }
    }
  };
  write(JSON.parse(tree) as Tree);
  return base64(writer.finish());
}
