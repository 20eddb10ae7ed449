import type { KeyValueStorage } from "@quorate/client/key-value";

const key = "quorate-device";
const ids = new WeakMap<KeyValueStorage, Promise<string>>();

function newId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(8));
  return `phone-${Array.from(bytes, (one) => one.toString(16).padStart(2, "0")).join("")}`;
}

async function readOrCreate(storage: KeyValueStorage): Promise<string> {
  const stored = await storage.getItem(key);
  if (stored) return stored;
  const id = newId();
  await storage.setItem(key, id);
  return id;
}

/** Returns the name of this installation among a user's devices. The cluster ties the push token to it. */
export function deviceId(storage: KeyValueStorage): Promise<string> {
  let id = ids.get(storage);
  if (!id) {
    ids.set(storage, (id = readOrCreate(storage)));
    id.catch(() => ids.delete(storage));
  }
  return id;
}
