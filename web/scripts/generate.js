// Makes client/src/gen from wire/quorate.proto, or, given a directory, that one.
import { Buffer } from "node:buffer";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { ScalarType, create, equals, fromBinary } from "@bufbuild/protobuf";
import { protoCamelCase } from "@bufbuild/protobuf/reflect";
import * as wkt from "@bufbuild/protobuf/wkt";
import { buildSync } from "esbuild";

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

// A descriptor in base64 compresses badly. client/src/schema.ts describes the text that replaces it, and restores it.
const generated = path.join(out, "quorate_pb.ts");
const source = readFileSync(generated, "utf8");
const [call, base64] = /fileDesc\("([^"]+)"/.exec(source);
const file = fromBinary(
  wkt.FileDescriptorProtoSchema,
  Buffer.from(base64, "base64"),
);
const packed = [
  file.messageType.map(packMessage).join(";"),
  file.enumType.map(packEnum).join(";"),
  file.options.goPackage,
  shapesOf(file, {}),
];
if (!equals(wkt.FileDescriptorProtoSchema, file, await unpack(packed)))
  throw new Error(
    "the protocol uses a feature that client/src/schema.ts cannot restore",
  );
writeFileSync(
  generated,
  source
    .replace(/^import /m, 'import { unpackSchema } from "../schema.js";\n$&')
    .replace(" fileDesc,", "")
    .replace(call, `unpackSchema(${JSON.stringify(packed).slice(1, -1)}`),
);

function lowerFirst(name) {
  return name[0].toLowerCase() + name.slice(1);
}

function packMembers(members, first, pack) {
  return members
    .map((member, i) => {
      const next = i > 0 ? members[i - 1].number + 1 : first;
      return ` ${pack(member)}${member.number === next ? "" : `=${member.number}`}`;
    })
    .join("");
}

function packEnum({ name, value }) {
  const prefix = name.replace(/\B[A-Z]/g, "_$&").toUpperCase();
  return (
    lowerFirst(name) +
    packMembers(value, 0, (one) => one.name.replace(`${prefix}_`, "_"))
  );
}

function packMessage({ name, field, nestedType, oneofDecl }) {
  for (const one of [...field, ...nestedType.flatMap((map) => map.field)])
    one.jsonName = protoCamelCase(one.name); // the plugin leaves it out
  const oneofs = oneofDecl
    .map((one) => one.name)
    .filter((one) => one[0] !== "_");
  return (
    [lowerFirst(name), ...oneofs].join("|") +
    packMembers(field, 1, (one) => packField(one, nestedType))
  );
}

function packField(field, maps) {
  const map = maps.find(({ name }) => field.typeName.endsWith(`.${name}`));
  const { type, typeName } = map?.field[1] ?? field;
  if (/FIXED|FLOAT/.test(ScalarType[type]))
    throw new Error(`client/src/codec.ts lacks the type of ${field.name}`);
  const marks = {
    "#": map,
    "*": field.label === wkt.FieldDescriptorProto_Label.REPEATED,
    "?": field.proto3Optional,
    "|": Object.hasOwn(field, "oneofIndex"),
  };
  const head =
    field.jsonName + (Object.keys(marks).find((mark) => marks[mark]) ?? "");
  if (type === ScalarType.STRING) return head;
  const name = typeName ? lowerFirst(typeName.split(".").at(-1)) : type;
  return `${head}:${name === field.jsonName ? "" : name}`;
}

/** Adds the defaults and the lists of each type of descriptor.proto that occurs in a value. */
function shapesOf(value, shapes) {
  if (typeof value !== "object") return shapes;
  const type = value.$typeName?.split(".").at(-1);
  if (type) {
    const empty = create(wkt[`${type}Schema`]);
    shapes[type] = [
      { ...Object.getPrototypeOf(empty) },
      Object.keys(empty).filter((name) => Array.isArray(empty[name])),
    ];
  }
  for (const inner of Object.values(value)) shapesOf(inner, shapes);
  return shapes;
}

async function unpack(packed) {
  const [{ text }] = buildSync({
    entryPoints: [path.join(web, "client/src/schema.ts")],
    bundle: true,
    format: "esm",
    write: false,
  }).outputFiles;
  const { unpackSchema } = await import(
    `data:text/javascript,${encodeURIComponent(text)}`
  );
  return unpackSchema(...packed).proto;
}
