// Builds the console into console/page, or, given a directory, into that one.
import { build } from "esbuild";
import path from "node:path";
import process from "node:process";

await build({
  absWorkingDir: path.resolve(import.meta.dirname, ".."),
  entryPoints: {
    app: "console/src/main.tsx",
    style: "console/src/style.css",
    index: "console/src/index.html",
    icon: "console/src/icon.svg",
  },
  outdir: process.argv[2] ?? "console/page",
  loader: { ".html": "copy", ".svg": "copy" },
  bundle: true,
  minify: true,
  format: "esm",
  target: "es2022",
  lineLimit: 200,
  banner: {
    js: '// Built from web/console/src by "make web-generate". It includes React (MIT) and uPlot (MIT, copyright Leon Sorokin).',
  },
});
