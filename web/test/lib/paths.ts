import path from "node:path";

/** The directory web. */
export const web = path.resolve(import.meta.dirname, "../..");

/** Returns the path of a program that "make web" has built. WEB_BIN names another directory. */
export const program = (name: "quorate") =>
  path.resolve(web, "..", process.env.WEB_BIN ?? "bin", name);
