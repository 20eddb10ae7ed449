import { Kind, type Message } from "@quorate/client";
import { isAnnouncements } from "../announcements.js";
import { useRights } from "../people/rights.js";
import { useUser } from "../provider.js";
import { sourceOf } from "../text.js";
import { useHasPassed } from "./deadline.js";
import { canForward } from "./forward.js";

/** Which actions on a message the user may take now. */
export type AllowedActions = Record<
  | "react"
  | "reply"
  | "replyInThread"
  | "edit"
  | "recall"
  | "pin"
  | "forward"
  | "hide"
  | "report"
  | "listReaders",
  boolean
>;

/** Follows what the user may do with a message. It also renders when the time to recall it ends. */
export function useAllowedActions(
  conversation: string,
  message: Message,
): AllowedActions {
  const user = useUser();
  const rights = useRights(conversation);
  const tooLate = useHasPassed(rights.recallUntil(message));
  const { from, recalled, targets } = message;
  const may = (action: "react" | "speak" | "pin") =>
    !recalled && rights.may(action);
  return {
    react: may("react"),
    reply: may("speak"),
    replyInThread: may("speak") && targets.length === 0 && !message.thread,
    edit: rights.mayEdit(message) && !!sourceOf(message),
    recall: !tooLate,
    pin: may("pin") && targets.length === 0,
    forward: canForward(message, user),
    hide: rights.info?.kind !== Kind.ROOM && !isAnnouncements(conversation),
    report: !recalled && from !== "" && from !== user,
    listReaders: !recalled && from === user && message.asksReceipts,
  };
}
