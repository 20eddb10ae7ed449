// Bundles the client's entry point for mini programs, with protobuf and with what their runtime lacks.
// It runs after tsc. An argument names another output directory than client/dist/miniprogram.
import { build } from "esbuild";
import { readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";

const client = path.join(import.meta.dirname, "../client");
const outdir = path.resolve(process.argv[2] ?? `${client}/dist/miniprogram`);

const options = {
  absWorkingDir: client,
  entryPoints: ["src/miniprogram/index.ts"],
  inject: ["src/miniprogram/globals.ts"],
  bundle: true,
  minify: true,
  // No platform needs to convert this syntax. A literal such as 1n becomes a call of BigInt.
  target: "es2015",
  logOverride: { bigint: "silent" },
  // The checks at the start of the entry point are side effects.
  ignoreAnnotations: true,
  metafile: true,
};
await build({ ...options, format: "esm", outfile: `${outdir}/index.mjs` });

// WeChat's "build npm" ignores `exports`. It copies this directory, which the field `miniprogram` names, as the package's root.
const root = path.join(outdir, "cjs");
const { metafile } = await build({
  ...options,
  format: "cjs",
  outfile: `${root}/index.js`,
});
writeFileSync(
  `${root}/miniprogram.js`,
  'module.exports = require("./index.js");\n',
);
writeFileSync(`${root}/package.json`, '{ "type": "commonjs" }\n');

// Protobuf's package has its licences only at the top of its files.
const notices = Object.keys(metafile.inputs)
  .filter((file) => file.includes("node_modules"))
  .map(
    (file) =>
      /^(\/\/.*\n)*/.exec(readFileSync(path.resolve(client, file), "utf8"))[0],
  );
writeFileSync(
  `${root}/LICENSES.txt`,
  ["@bufbuild/protobuf\n", ...new Set(notices)].join("\n"),
);

// Of tsc's output, only the types are used.
for (const file of readdirSync(outdir))
  if (file.endsWith(".js")) rmSync(path.join(outdir, file));
