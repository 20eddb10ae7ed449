// Projects outside the checkout that use the packed packages. Their other dependencies come from the npm registry.
import { cpSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll } from "vitest";
import { shell } from "./manual.js";
import { web } from "./paths.js";

/** The environment of an app's developer, without the variables that "npm run" and Vitest set. */
export const developerEnv = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(npm_|NODE_ENV|NODE_PATH|FORCE_COLOR)/.test(name),
    ),
  ),
  NEXT_TELEMETRY_DISABLED: "1",
};

/** Packs workspaces for the calling suite. The result copies a directory of web, and installs them in it, once. */
export function packForTests(
  ...workspaces: string[]
): (project: string, more?: string) => Promise<string> {
  let home: string;
  beforeAll(async () => {
    home = mkdtempSync(path.join(tmpdir(), "quorate-packaging-"));
    const flags = workspaces.map((name) => `--workspace ${name}`).join(" ");
    await shell(
      `npm pack --silent ${flags} --pack-destination ${home}`,
      web,
      developerEnv,
    );
  }, 600_000);
  afterAll(() => rmSync(home, { recursive: true, force: true }));
  return async (project, more = "") => {
    const dir = path.join(home, path.basename(project));
    if (existsSync(dir)) return dir;
    cpSync(path.join(web, project), dir, { recursive: true });
    await shell(
      `npm install --no-audit --no-fund --ignore-scripts --prefer-offline ../quorate-*.tgz ${more}`,
      dir,
      developerEnv,
    );
    return dir;
  };
}
