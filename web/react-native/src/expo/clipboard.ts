import { setStringAsync } from "expo-clipboard";
import type { ClipboardAdapter } from "../adapters.js";

/** The clipboard, from `expo-clipboard`. */
export const clipboard: ClipboardAdapter = { copy: setStringAsync };
