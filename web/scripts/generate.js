// Makes client/src/gen from wire/quorate.proto, or, given a directory, that one.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";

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

// The descriptor is decoded on import, which needs UTF-8. Any entry point of the package may be the first to import it.
const generated = path.join(out, "quorate_pb.ts");
writeFileSync(
  generated,
  readFileSync(generated, "utf8").replace(
    /^import /m,
    'import "../platform.js";\n$&',
  ),
);
