import type { Message } from "@quorate/client";
import { useCallback, useMemo, useState } from "react";
import { messageAt } from "../../message-list/rows.js";
import { useSession } from "../provider.js";

/** The messages that the user has selected. */
export interface MessageSelection {
  /** Oldest first. Undefined while the user is not selecting. */
  selected?: readonly Message[];
  /** Selects a message, or deselects it. It does nothing if `maxSelected` others are selected. */
  toggle: (message: Message) => void;
  /** Ends the selection. */
  clear: () => void;
}

/** One request hides so many messages. */
export const maxSelected = 100;

/** Holds a selection among the loaded messages. One that is recalled or deleted leaves it. */
export function useSelection(loaded: readonly Message[]): MessageSelection {
  const [chosen, setChosen] = useState<readonly Message[]>();
  const selected = useMemo(
    () =>
      chosen?.flatMap((old) => {
        const now = messageAt(loaded, old.seq);
        if (now) return now.recalled ? [] : now;
        // After a jump, the selection has messages that are not loaded.
        const outside =
          old.seq < (loaded[0]?.seq ?? 0n) ||
          old.seq > (loaded.at(-1)?.seq ?? old.seq);
        return outside ? old : [];
      }),
    [chosen, loaded],
  );
  if (selected?.length !== chosen?.length) setChosen(selected);
  const toggle = useCallback(
    (message: Message) =>
      setChosen((old = []) => {
        const others = old.filter(({ id }) => id !== message.id);
        return others.length < old.length || old.length >= maxSelected
          ? others
          : [...old, message].sort((a, b) => Number(a.seq - b.seq));
      }),
    [],
  );
  const clear = useCallback(() => setChosen(undefined), []);
  return { selected, toggle, clear };
}

/** Returns a function that deletes up to `maxSelected` messages for this user. */
export function useHideMessages(
  conversation: string,
): (messages: readonly Message[]) => void {
  const { outbox, report } = useSession();
  return (messages) =>
    void outbox
      .call("hideMessages", { conversation, ids: messages.map(({ id }) => id) })
      .catch(report);
}
