// Bundles the support widget for a script tag into react/dist/script. It runs in react, after its style sheet is built.
import { build, transform } from "esbuild";
import { readFileSync, rmSync } from "node:fs";
import { writeLicences } from "./licences.js";

const outdir = "dist/script";
rmSync(outdir, { recursive: true, force: true });
const styles = await transform(readFileSync("dist/style.css"), {
  loader: "css",
  minify: true,
});
const { metafile } = await build({
  entryPoints: { widget: "dist/widget/script.js" },
  outdir,
  define: { KIT_STYLES: JSON.stringify(styles.code) },
  bundle: true,
  splitting: true,
  minify: true,
  format: "esm",
  target: "es2022",
  metafile: true,
});
writeLicences(metafile, outdir);
