// Adds a CommonJS copy of a built package in dist/cjs, for Jest and other loaders that cannot require ES modules.
// It runs in the package's directory, after tsc. Its arguments name the dependencies that exist only as ES modules.
import { build } from "esbuild";
import { cpSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { writeLicences } from "./licences.js";

const outdir = "dist/cjs";
const included = process.argv.slice(2);

rmSync(outdir, { recursive: true, force: true });
// The entry points for mini programs and for a script tag are bundles of their own.
const files = readdirSync("dist", { recursive: true }).filter(
  (file) => !/^(miniprogram|script|widget.script)/.test(file),
);

// Each module stays a file, so that all entry points share one copy of it.
const keepImports = {
  name: "keep imports",
  setup(builder) {
    builder.onResolve({ filter: /./ }, ({ kind, importer, path: name }) => {
      if (kind === "entry-point") return undefined;
      const inline = importer.startsWith(path.resolve("dist"))
        ? included.includes(name.split("/")[0])
        : !/^react(-dom)?(\/|$)/.test(name);
      return inline ? undefined : { external: true };
    });
  },
};

const { metafile } = await build({
  entryPoints: files
    .filter((file) => file.endsWith(".js"))
    .map((file) => path.join("dist", file)),
  outdir,
  outbase: "dist",
  bundle: true,
  format: "cjs",
  platform: "node",
  target: "es2022",
  supported: { "dynamic-import": false },
  metafile: true,
  plugins: [keepImports],
});

for (const file of files.filter((file) => file.endsWith(".d.ts")))
  cpSync(path.join("dist", file), path.join(outdir, file));
writeFileSync(path.join(outdir, "package.json"), '{ "type": "commonjs" }\n');

writeLicences(metafile, outdir);
