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
