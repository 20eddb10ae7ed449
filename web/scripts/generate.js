// Makes client/src/gen from wire/quorate.proto, or, given a directory, that one.
import { Buffer } from "node:buffer";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { ScalarType, create } from "@bufbuild/protobuf";
import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { FileDescriptorProtoSchema } from "@bufbuild/protobuf/wkt";

const web = path.resolve(import.meta.dirname, "..");
const tool = (name) => path.join(web, "node_modules/.bin", name);
const out = process.argv[2] ?? path.join(web, "client/src/gen");
const template = {
  version: "v2",
  plugins: [{ local: tool("protoc-gen-es"), out, opt: "target=ts" }],
};

execFileSync(
  tool("buf"),
  ["generate", "quorate.proto", "--template", JSON.stringify(template)],
  { cwd: path.join(web, "../wire"), stdio: "inherit" },
);

// A descriptor in base64 compresses badly. Without its lengths, and with its strings apart, it costs
// every page 8 KB less. client/src/schema.ts restores it.
const shapes = {};
const generated = path.join(out, "quorate_pb.ts");
writeFileSync(
  generated,
  readFileSync(generated, "utf8")
    .replace(/^import /m, 'import { unpackSchema } from "../schema.js";\n$&')
    .replace(" fileDesc,", "")
    .replace(/fileDesc\("([^"]+)"/, (_, base64) => {
      const strings = [];
      const tree = treeOf(
        FileDescriptorProtoSchema,
        Buffer.from(base64, "base64"),
        strings,
      );
      if (strings.some((text) => text.includes(" ")))
        throw new Error(
          "a string of the descriptor has a space, which is the separator",
        );
      const text = strings.join(" ").replaceAll(" .quorate.v1.", " .");
      return `unpackSchema('${JSON.stringify(tree)}', ${JSON.stringify(text)}, ${JSON.stringify(shapes)}`;
    }),
);

/** Returns the entry of `shapes` for a message type of descriptor.proto, and adds it if necessary. */
function shapeOf(schema) {
  const empty = create(schema);
  return (shapes[schema.typeName] ??= {
    defaults: { ...Object.getPrototypeOf(empty) },
    lists: Object.keys(empty).filter((name) => Array.isArray(empty[name])),
    fields: {},
  });
}

/** Returns a message's field numbers and values in turn, and moves its strings to a list. */
function treeOf(schema, bytes, strings, siblings) {
  const tree = [];
  const { fields } = shapeOf(schema);
  const children = { last: 0 };
  for (const reader = new BinaryReader(bytes); reader.pos < reader.len;) {
    const [number, type] = reader.tag();
    const { message, name, localName, scalar } = schema.fields.find(
      (field) => field.number === number,
    );
    fields[number] = message ? [localName, message.typeName] : [localName];
    if (name === "number") {
      // Fields and enum values are mostly numbered in order, so their differences compress well.
      const value = reader.int32();
      tree.push(-number, value - siblings.last);
      siblings.last = value;
    } else if (scalar === ScalarType.BOOL) tree.push(number, reader.bool());
    else if (type === WireType.Varint) tree.push(number, reader.int32());
    else if (message)
      tree.push(number, treeOf(message, reader.bytes(), strings, children));
    else {
      tree.push(number, "");
      strings.push(reader.string());
    }
  }
  return tree;
}
