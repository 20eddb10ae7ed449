// What the tests use inside the React Native runtime.
export * from "@quorate/client";
export { KeyValueStore } from "../../client/src/key-value-store.js";
export { mountChat } from "./screen.js";

export const blobOf = (text: string) => new Blob([text]);
export const abortController = () => new AbortController();
