import { useDraft } from "./draft.js";
import { useRights } from "../people/rights.js";
import { useSession } from "../provider.js";

/** How long new messages last, in seconds. 0 is for ever. */
export interface Disappearing {
  /** The conversation's setting, for everybody's messages. */
  chatSeconds: number;
  mayChangeChat: boolean;
  /** Rejects if the cluster refuses. */
  setChatSeconds: (seconds: number) => Promise<void>;
  /** For the next message of this composer. It is 0 unless it is shorter than the conversation's. */
  nextSeconds: number;
  setNextSeconds: (seconds: number) => void;
}

/** Follows and changes the lifetime of new messages. */
export function useDisappearing(
  conversation: string,
  thread = "",
): Disappearing {
  const { client, drafts } = useSession();
  const rights = useRights(conversation);
  const { disappearSeconds = 0 } = useDraft(conversation, thread);
  const chatSeconds = rights.info?.disappearSeconds ?? 0;
  return {
    chatSeconds,
    mayChangeChat: rights.may("disappear"),
    async setChatSeconds(seconds) {
      await client.call("setDisappearing", { conversation, seconds });
    },
    nextSeconds:
      disappearSeconds < (chatSeconds || Infinity) ? disappearSeconds : 0,
    setNextSeconds: (disappearSeconds) =>
      drafts.update(conversation, thread, { disappearSeconds }),
  };
}
