import { execFile, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { web } from "./paths.js";

/** Returns the code blocks of a Markdown file of the repository, each with the heading above it. */
export function codeBlocks(
  page: string,
): { heading: string; language: string; code: string }[] {
  return readFileSync(path.join(web, "..", page), "utf8")
    .split(/^## /m)
    .flatMap((section) =>
      Array.from(section.matchAll(/^```(\w*)\n(.*?)^```$/gms), (block) => ({
        heading: section.slice(0, section.indexOf("\n")),
        language: block[1]!,
        code: block[2]!,
      })),
    );
}

/** Runs shell commands until the first failure, and returns their output. */
export async function shell(
  commands: string,
  cwd: string,
  env: NodeJS.ProcessEnv = process.env,
): Promise<string> {
  const { stdout } = await promisify(execFile)(
    "bash",
    ["--norc", "-eo", "pipefail", "-c", commands],
    { cwd, env, maxBuffer: 16 << 20 },
  );
  return stdout;
}

/** Reports whether a program is on the PATH. */
export const installed = (name: string): boolean =>
  spawnSync("sh", ["-c", `command -v ${name}`]).status === 0;
