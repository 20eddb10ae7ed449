import { getDocumentAsync } from "expo-document-picker";
import type { FileAdapter } from "../adapters.js";
import { sourceOfUri } from "./file-source.js";

/** The system's file picker, from `expo-document-picker` and `expo-file-system`. */
export const files: FileAdapter = {
  async pick() {
    const { assets } = await getDocumentAsync({ multiple: true });
    return (assets ?? []).map(({ uri, name, mimeType }) =>
      sourceOfUri(uri, name, mimeType),
    );
  },
};
