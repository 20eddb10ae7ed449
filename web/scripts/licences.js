import { existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";

/** Writes the licences of the packages in a bundle to LICENSES.txt. */
export function writeLicences(metafile, outdir) {
  const packages = new Set(
    Object.keys(metafile.inputs).flatMap(
      (file) => file.match(/^.*node_modules\/(@[^/]+\/)?[^/]+/)?.[0] ?? [],
    ),
  );
  // Protobuf's package has its licences only at the top of its files.
  const headersOf = (dir) => {
    const headers = Object.keys(metafile.inputs)
      .filter((file) => file.startsWith(`${dir}/`))
      .map((file) => /^(\/\/.*\n)*/.exec(readFileSync(file, "utf8"))[0]);
    return [...new Set(headers)].join("\n");
  };
  const licences = [...packages].sort().map((dir) => {
    const file = ["LICENSE", "license", "LICENSE.md"]
      .map((name) => path.join(dir, name))
      .find(existsSync);
    const text = file ? readFileSync(file, "utf8") : headersOf(dir);
    if (!/licen[sc]e|copyright/i.test(text))
      throw new Error(`${dir} has no licence`);
    return `${dir.split("node_modules/").at(-1)}\n\n${text}`;
  });
  if (licences.length > 0)
    writeFileSync(path.join(outdir, "LICENSES.txt"), licences.join("\n\n"));
}
