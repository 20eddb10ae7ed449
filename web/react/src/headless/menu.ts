import type { Message } from "@quorate/client";
import { useAllowedActions } from "../hooks/actions/allowed.js";
import { useFeatures } from "../hooks/features.js";
import { useUser } from "../hooks/provider.js";
import { sourceOf } from "../hooks/text.js";
import { useStrings } from "./settings.js";

/** An entry of a message's menu. The interface decides what each `name` does. */
export interface MessageMenuItem {
  name:
    | "thread"
    | "copy"
    | "forward"
    | "select"
    | "pin"
    | "unpin"
    | "edit"
    | "reactors"
    | "readers"
    | "report"
    | "recall"
    | "remove"
    | "hide";
  label: string;
  danger?: boolean;
}

/** Returns the entries that a message's menu offers now, in order. Reacting and replying come before them: see `useAllowedActions`. */
export function useMessageMenu(
  conversation: string,
  message: Message,
  direct?: boolean,
): MessageMenuItem[] {
  const strings = useStrings();
  const own = message.from === useUser();
  const may = useAllowedActions(conversation, message);
  const features = useFeatures(conversation);
  const { poll, call, pinned, reactions } = message;
  const all: [unknown, MessageMenuItem["name"], string, boolean?][] = [
    [may.replyInThread, "thread", strings.replyInThread],
    [
      features.copy && !poll && !call && sourceOf(message),
      "copy",
      strings.copy,
    ],
    [may.forward, "forward", strings.forward],
    [
      features.select && (features.forward || may.hide),
      "select",
      strings.selectMessage,
    ],
    [may.pin && !pinned, "pin", strings.pinMessage],
    [may.pin && pinned, "unpin", strings.unpinMessage],
    [may.edit, "edit", strings.edit],
    [
      features.reactions && reactions.length > 0,
      "reactors",
      strings.reactorList,
    ],
    [may.listReaders && !direct, "readers", strings.readerList],
    [may.report, "report", strings.reportMessage],
    [may.recall && own, "recall", strings.recall, true],
    [may.recall && !own, "remove", strings.removeMessage, true],
    [may.hide, "hide", strings.deleteForMe, true],
  ];
  return all.flatMap(([offered, name, label, danger]) =>
    offered ? { name, label, danger } : [],
  );
}
