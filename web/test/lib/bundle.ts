import path from "node:path";
import { build, type BuildOptions } from "esbuild";
import { web } from "./paths.js";

/** Bundles a module, given as text, with the client's source. Its imports begin at web. */
export async function bundle(
  contents: string,
  options: BuildOptions = {},
): Promise<string> {
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: web },
    absWorkingDir: web,
    alias: { "@quorate/client": "./client/src/index.ts" },
    bundle: true,
    format: "esm",
    target: "es2022",
    ...options,
    write: false,
  });
  return outputFiles[0]!.text;
}

/** Bundles a page's entry points as an app would, with a file for each dynamic import. Returns the files by their URL path. */
export async function bundlePage(
  entryPoints: Record<string, string>,
  options: BuildOptions = {},
): Promise<Map<string, string>> {
  const { outputFiles } = await build({
    entryPoints,
    absWorkingDir: web,
    outdir: "page",
    bundle: true,
    splitting: true,
    format: "esm",
    target: "es2022",
    ...options,
    write: false,
  });
  return new Map(
    outputFiles.map((file) => [`/${path.basename(file.path)}`, file.text]),
  );
}
