"use client";

// Nothing in this folder needs the DOM, so it also runs in React Native.
// Only `export *` belongs here: see ../index.ts.
export * from "./core.js";
export * from "./actions/index.js";
export * from "./calls/index.js";
export * from "./compose/index.js";
export * from "./discover/index.js";
export * from "./find/index.js";
export * from "./media/index.js";
export * from "./people/index.js";
