import { Kind, type Info } from "@quorate/client";

/** The kind of a user's private chat with an official account, which has no name in the protocol. */
const accountChat = 5;

/** Returns the id of the official account that a conversation is, or is a private chat with. Otherwise it returns "". */
export function accountOf(info?: Info): string {
  return info && [Kind.SYSTEM, accountChat].includes(info.kind)
    ? info.id.split("~")[0]!
    : "";
}

/** Reports whether a chat has the app's messages to all users. It has no members, and cannot be muted or cleared. */
export function isAnnouncements(conversation: string): boolean {
  return conversation === "~broadcast";
}
