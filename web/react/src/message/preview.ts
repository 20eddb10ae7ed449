import type { Message } from "@quorate/client";
import { createElement, type ReactNode } from "react";
import { usePreview } from "../headless/preview.js";

/** Renders the result of `usePreview`. */
export function PreviewText({
  message,
  as = "span",
}: {
  message: Message;
  as?: "span" | "small";
}): ReactNode {
  const { text, dir } = usePreview(message);
  return createElement(as, { dir }, text);
}
