// Builds the demo chat into demo/page, or, given a directory, into that one.
import { build } from "esbuild";
import { rmSync } from "node:fs";
import path from "node:path";
import process from "node:process";

const web = path.resolve(import.meta.dirname, "..");

const committed = path.join(web, "demo/page");
const outdir = process.argv[2] ?? committed;
// The names of chunks change with their content.
if (outdir === committed) rmSync(committed, { recursive: true, force: true });

await build({
  absWorkingDir: web,
  entryPoints: {
    app: "demo/src/main.tsx",
    style: "demo/src/style.css",
    index: "demo/src/index.html",
  },
  outdir,
  // From the source, so that a stale dist cannot get in.
  alias: {
    "@quorate/client": "./client/src/index.ts",
    "@quorate/react": "./react/src/index.ts",
    "@quorate/react/livekit": "./react/src/livekit.ts",
    "@quorate/react/style.css": "./react/src/styles/index.css",
  },
  loader: { ".html": "copy" },
  bundle: true,
  splitting: true,
  minify: true,
  format: "esm",
  target: "es2022",
  lineLimit: 200,
  banner: {
    js: '// Built from web/demo/src by "make web-generate". It includes @bufbuild/protobuf (Apache-2.0 and BSD-3-Clause), livekit-client (Apache-2.0), React, virtua, react-markdown, yet-another-react-lightbox and their dependencies (MIT and ISC), and emoji names from Emojibase (MIT) and Unicode CLDR (Unicode-3.0).',
  },
});
