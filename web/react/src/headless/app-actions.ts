import type { Client, Draft, Message } from "@quorate/client";
import { useEffect, type ReactNode } from "react";
import { useSession } from "../hooks/provider.js";
import { useStable } from "../hooks/resource.js";
import { useSend } from "../hooks/send.js";
import { useKit } from "./settings.js";

/** An entry that an app adds to a menu. */
export interface AppAction {
  label: string;
  icon?: ReactNode;
  danger?: boolean;
  /** If it throws or rejects, the kit shows the error. */
  run: () => unknown;
}

/** Where a menu was opened. */
export interface ActionContext {
  conversation: string;
  /** The id of the thread's root, or "". */
  thread: string;
  user: string;
  client: Client;
  /** Sends a message to the conversation or thread, as `useSend` does. */
  send: (content: Draft) => void;
}

/** The app's entries for each menu. Falsy entries are left out. If a function throws, the kit shows the error and its own entries. */
export interface AppActions {
  /** The menu of a sent message. */
  message?: (context: ActionContext & { message: Message }) => Entries;
  /** The menu in a conversation's header, and that of its row in the chat list. */
  chat?: (context: ActionContext) => Entries;
  /** The composer's menu of attachments. */
  composer?: (context: ActionContext) => Entries;
}

type Entries = readonly (AppAction | false | undefined)[];

/** Returns the app's entries for the menu of a chat, of its composer, or of a message. Their failures go to `onError`. */
export function useAppActions(
  conversation: string,
  menu: "chat" | "composer" | Message,
  thread = typeof menu === "string" ? "" : menu.thread,
): AppAction[] {
  const { actions } = useKit();
  const { client, user, report } = useSession();
  const send = useSend(conversation, thread);
  const context = { conversation, thread, user, client, send };
  let entries: Entries | undefined;
  let failure: unknown;
  try {
    entries =
      typeof menu === "string"
        ? actions?.[menu]?.(context)
        : actions?.message?.({ ...context, message: menu });
  } catch (error) {
    failure = error; // another user's data may be the cause, and must not cost the message or the composer
  }
  const failed = !!failure;
  const reportFailure = useStable(() => report(failure));
  useEffect(() => {
    if (failed) reportFailure();
  }, [failed, reportFailure]);
  return (entries ?? []).flatMap((entry) =>
    entry
      ? {
          ...entry,
          run: () => new Promise((done) => done(entry.run())).catch(report),
        }
      : [],
  );
}
