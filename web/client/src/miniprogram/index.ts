// The entry point for WeChat mini programs and uni-app. It works only as scripts/miniprogram.js bundles it.
import "./require-bigint.js";

export * from "../index.js";
export { withTimeout } from "../abort.js";
export { AbortController } from "./abort-controller.js";
export type { MiniProgramApi } from "./api.js";
export { MiniProgram, type MiniProgramOptions } from "./mini-program.js";
