"use client";

// Only `export *` belongs here. When an app imports a name through a named re-export, esbuild puts
// everything that this file exports and an on-demand screen uses into the first load.
export * from "./headless/index.js";
export * from "./core.js";
export * from "./parts.js";
export * from "./actions/components.js";
export type * from "./actions/props.js";
export * from "./calls/components.js";
export type * from "./calls/props.js";
export * from "./compose/components.js";
export type * from "./compose/props.js";
export * from "./discover/components.js";
export type * from "./discover/props.js";
export * from "./find/components.js";
export type * from "./find/props.js";
export * from "./media/components.js";
export type * from "./media/props.js";
export * from "./people/components.js";
export type * from "./people/props.js";
