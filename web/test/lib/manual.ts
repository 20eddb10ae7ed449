import { execFile, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { web } from "./paths.js";

/** A fenced block of a Markdown file. */
export interface Block {
  /** The nearest second-level heading above it. */
  heading: string;
  language: string;
  code: string;
  /** The line of its opening fence, counted from 1. */
  line: number;
  /** The last line above it that is not blank. */
  above: string;
}

/** Returns the code blocks of a Markdown file, whose path is absolute or starts at the repository. */
export function codeBlocks(page: string): Block[] {
  const text = readFileSync(path.resolve(web, "..", page), "utf8");
  return Array.from(
    text.matchAll(/^( *)(`{3,})([^\n`]*)\n(.*?)^\1\2$/gms),
    ({ 1: indent, 3: language, 4: code, index }) => {
      const lines = text.slice(0, index).split("\n").reverse();
      return {
        heading: lines.find((line) => line.startsWith("## "))?.slice(3) ?? "",
        language: language!,
        code: code!.replace(new RegExp(`^${indent}`, "gm"), ""),
        line: lines.length,
        above: lines.find((line) => line.trim())?.trim() ?? "",
      };
    },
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
