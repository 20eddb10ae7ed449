import type { Message } from "@quorate/client";
import { createElement, type ReactNode } from "react";
import { useAuthor } from "../headless/sender.js";

/** Renders the result of `useAuthor`, in an element because a page translator replaces text nodes. */
export function SenderName({ message }: { message: Message }): ReactNode {
  return createElement("span", null, useAuthor(message));
}
