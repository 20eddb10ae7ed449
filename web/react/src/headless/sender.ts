import type { Message } from "@quorate/client";
import { erased } from "../hooks/people-watcher.js";
import { useName } from "../hooks/people.js";
import { useStrings } from "./settings.js";

function useShownName(user?: string): string {
  const { noticeErased } = useStrings();
  const name = useName(user);
  return user === erased ? noticeErased : name;
}

/** Returns the name that a message's sender had then. Some messages, such as call records, have none: they get the present name. */
export function useSender(message?: Message): string {
  const stored = message?.sender?.nickname || message?.sender?.name;
  const present = useShownName(stored ? "" : message?.from);
  return stored || present;
}

/** Returns "Edited by Eve" if somebody other than its sender wrote a message's present content, and otherwise "". */
export function useEditorNote(message?: Message): string {
  const { editedBy } = useStrings();
  const editor = message?.recalled ? "" : message?.editor;
  const name = useShownName(editor);
  return editor ? editedBy(name) : "";
}

/** Like `useSender`, for a name that stands alone beside a message's text: it also names another editor. */
export function useAuthor(message?: Message): string {
  const sender = useSender(message);
  const note = useEditorNote(message);
  return note ? `${sender} (${note})`.trim() : sender;
}
