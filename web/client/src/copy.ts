/**
 * Copies a store's record. `structuredClone` would copy the whole frame behind a message's bytes,
 * with all other messages in it, and older versions of React Native lack it.
 */
export function copy<T>(value: T): T {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(copy) as T;
  if (value instanceof Uint8Array) return new Uint8Array(value) as T;
  if (Object.prototype.toString.call(value) !== "[object Object]")
    return globalThis.structuredClone?.(value) ?? value;
  const fields = { ...value };
  for (const key in fields)
    if (typeof fields[key] === "object") fields[key] = copy(fields[key]);
  return fields;
}
