import { Kind, type Message } from "@quorate/client";
import { isAnnouncements } from "../announcements.js";
import { useFeatures } from "../features.js";
import { useRights } from "../people/rights.js";
import { useUser } from "../provider.js";
import { sourceOf } from "../text.js";
import { useIsTyped } from "../typed.js";
import { useHasPassed } from "./deadline.js";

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

/** Reports whether the cluster would let a user forward a message. */
export function canForward(message: Message, user: string): boolean {
  const { recalled, streaming, call, disappearsMillis, targets, from } =
    message;
  if (recalled || streaming || call || disappearsMillis) return false;
  return targets.length === 0 || from === user;
}

/** Follows what the user may do with a message, by their rights and the features that are on. It also renders when the time to recall it ends. */
export function useAllowedActions(
  conversation: string,
  message: Message,
): AllowedActions {
  const user = useUser();
  const rights = useRights(conversation);
  const on = useFeatures(conversation);
  const isTyped = useIsTyped();
  const tooLate = useHasPassed(rights.recallUntil(message));
  const { from, recalled, targets } = message;
  const may = (action: "react" | "speak" | "pin") =>
    !recalled && rights.may(action);
  return {
    react: on.reactions && may("react"),
    reply: on.replies && may("speak"),
    replyInThread:
      on.threads && may("speak") && targets.length === 0 && !message.thread,
    edit:
      on.edit &&
      rights.mayEdit(message) &&
      !isTyped(message) &&
      !!sourceOf(message),
    recall: on.recall && !tooLate,
    pin: on.pins && may("pin") && targets.length === 0,
    forward: on.forward && canForward(message, user),
    hide:
      on.deleteForMe &&
      rights.info?.kind !== Kind.ROOM &&
      !isAnnouncements(conversation),
    report: on.report && !recalled && from !== "" && from !== user,
    listReaders:
      on.receipts && !recalled && from === user && message.asksReceipts,
  };
}
