"use client";

// All of the kit that needs no DOM: the hooks, and the logic from which the components are built.
// Only `export *` belongs here: see ../index.ts.
export * from "../hooks/index.js";
export * from "./logic.js";
