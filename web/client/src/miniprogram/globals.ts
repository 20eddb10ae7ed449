// scripts/miniprogram.js puts these exports in place of the globals with their names, inside the bundle only.
import "./require-bigint.js";
import { randomPool } from "./random.js";

export { AbortController } from "./abort-controller.js";

/** Protobuf keeps its text encoding here. uni-app has a real `crypto` on the web. */
const scope = {
  get crypto() {
    if (randomPool.ready) return randomPool;
    return typeof crypto === "undefined" ? undefined : crypto;
  },
};

// The client has UTF-8 code for runtimes without these. It then never asks `scope` for them.
const missing = undefined;

export { scope as globalThis, missing as TextDecoder, missing as TextEncoder };

export function queueMicrotask(task: () => void): void {
  Promise.resolve()
    .then(task)
    .catch((error: unknown) => console.error(error));
}

const digits =
  "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

export function btoa(binary: string): string {
  let text = "";
  for (let at = 0; at < binary.length; at += 3) {
    const left = binary.length - at;
    // Past the end, a character code is NaN, which shifts like 0.
    const bits =
      (binary.charCodeAt(at) << 16) |
      (binary.charCodeAt(at + 1) << 8) |
      binary.charCodeAt(at + 2);
    for (let i = 0; i < 4; i++)
      text += i > left ? "=" : digits[(bits >> (18 - 6 * i)) & 63];
  }
  return text;
}
