// Stands in for web/test/lib/paths.ts, since Jest has no `import.meta`.
import path from "node:path";

export const web = path.resolve(__dirname, "../../..");
export const program = (name: string) =>
  path.resolve(web, "..", String(process.env.WEB_BIN ?? "bin"), name);
