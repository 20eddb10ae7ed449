import type { Message } from "@quorate/client";
import type { ReactNode } from "react";
import { useName } from "../hooks/people.js";

/** Returns the name that a message's sender had then. Some messages, such as call records, have none: they get the present name. */
export function useSender(message?: Message): string {
  const stored = message?.sender?.nickname || message?.sender?.name;
  const present = useName(stored ? "" : message?.from);
  return stored || present;
}

/** Renders the result of `useSender`. */
export function SenderName({ message }: { message: Message }): ReactNode {
  return useSender(message);
}
