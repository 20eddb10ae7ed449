import type { Notify } from "@quorate/client";
import { requireAll } from "../people/action.js";
import { useClient } from "../provider.js";

/** Changes how much of a chat the user notices, on all their devices. Each function rejects with the cluster's refusal. */
export interface ChatSettings {
  /** With `seconds`, `Notify.QUIET` ends after that time. */
  setNotify: (notify: Notify, seconds?: number) => Promise<void>;
  setArchived: (archived: boolean) => Promise<void>;
}

/** Returns the functions that mute and archive a chat. `useChat` has the present values. */
export function useChatSettings(conversation: string): ChatSettings {
  const client = useClient();
  const conversations = [conversation];
  return {
    async setNotify(notify, seconds) {
      const untilMillis = BigInt(
        seconds ? Math.round(client.serverMillis + seconds * 1000) : 0,
      );
      requireAll(
        await client.call("setNotify", { conversations, notify, untilMillis }),
      );
    },
    setArchived: (archived) =>
      client
        .call("archiveChats", { conversations, unarchive: !archived })
        .then(requireAll),
  };
}
