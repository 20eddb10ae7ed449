import type { KeyValueStorage } from "@quorate/client/key-value";
import { SQLiteStorage } from "expo-sqlite/kv-store";

/** A database of its own, from `expo-sqlite`. Unlike AsyncStorage on Android, it has no limit of 6 MB. */
export const storage: KeyValueStorage = new SQLiteStorage("quorate");
