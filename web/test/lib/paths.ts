import path from "node:path";

/** The directory web. */
export const web = path.resolve(import.meta.dirname, "../..");

/** Returns the path of a program that "make web" has built. */
export const program = (name: "quorate" | "judge") =>
  path.join(web, "../bin", name);
