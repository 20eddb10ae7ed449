// A store's record as text: the format's version, then JSON. What JSON cannot hold is an object
// { "$": kind, "v": text }. A key of the record that consists of dollar signs gets one more.
import { base64Decode } from "@bufbuild/protobuf/wire";
import { base64 } from "./base64.js";
import { QuorateError } from "./errors.js";

const version = "1";

const decoders = /* @__PURE__ */ new Map<unknown, (text: string) => unknown>([
  ["bigint", BigInt],
  ["bytes", base64Decode],
  ["number", Number],
  ["date", (text) => new Date(Number(text))],
]);

/** Encodes a record. Throws `invalid` for a value that would not come back, such as a `Map`. */
export function encodeRecord(record: unknown): string {
  return version + JSON.stringify(pack(record));
}

/** Decodes a record, and throws if the text is not one. */
export function decodeRecord(text: string): unknown {
  if (!text.startsWith(`${version}{`)) throw new Error("unknown format");
  return unpack(JSON.parse(text.slice(version.length)));
}

function pack(value: unknown): unknown {
  if (
    typeof value === "bigint" ||
    (typeof value === "number" && !Number.isFinite(value))
  )
    return { $: typeof value, v: String(value) };
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(pack);
  if (value instanceof Uint8Array) return { $: "bytes", v: base64(value) };
  if (value instanceof Date) return { $: "date", v: String(value.getTime()) };
  const type = Object.prototype.toString.call(value);
  if (type !== "[object Object]")
    throw new QuorateError("invalid", `the store cannot hold ${type}`);
  return mapFields(value, (key) => `$${key}`, pack);
}

function unpack(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(unpack);
  if (!("$" in value)) return mapFields(value, (key) => key.slice(1), unpack);
  const decode = decoders.get(value.$);
  if (!decode || !("v" in value)) throw new Error("unknown kind of value");
  return decode(String(value.v));
}

function mapFields(
  fields: object,
  rename: (dollars: string) => string,
  convert: (value: unknown) => unknown,
): object {
  return Object.fromEntries(
    Object.entries(fields).map(([key, value]) => [
      key[0] === "$" ? key.replace(/^\$+$/, rename) : key,
      convert(value),
    ]),
  );
}
