"use client";

export type { SupportSession } from "./session.js";
export { SupportWidget, type SupportWidgetProps } from "./widget.js";
