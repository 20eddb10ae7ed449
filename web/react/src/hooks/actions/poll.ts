import type { Message, PollResults } from "@quorate/client";
import { useState } from "react";
import { useRights } from "../people/rights.js";
import { useSession } from "../provider.js";
import { useHasPassed } from "./deadline.js";

/** A poll's results, and what the user can do with it. Refusals go to the provider's `onError`. */
export interface PollState {
  /** The user's vote. It changes at once, and the counts when the cluster has it. */
  own: readonly number[];
  counts: readonly number[];
  voters: number;
  closed: boolean;
  mayVote: boolean;
  mayClose: boolean;
  /** Chooses an option, or takes it back. */
  toggle: (option: number) => void;
  retract: () => void;
  /** Ends the voting for good. */
  close: () => void;
}

/** A vote that the message may not show yet. */
interface PendingVote {
  options: number[];
  acknowledged?: boolean;
}

/** Follows the poll of a message. */
export function usePoll(conversation: string, message: Message): PollState {
  const { client, report } = useSession();
  const rights = useRights(conversation);
  const { id, poll, pollResults: results } = message;
  const [pending, setPending] = useState<PendingVote>();
  const [seen, setSeen] = useState<PollResults>();
  if (seen !== results) {
    setSeen(results);
    if (pending?.acknowledged) setPending(undefined);
  }
  const closes = Number(poll?.closesMillis ?? 0);
  const overdue = useHasPassed(
    closes ? closes - client.serverMillis + Date.now() : Infinity,
  );
  const closed = overdue || !!results?.closed;
  const own = pending?.options ?? results?.own ?? [];
  const vote = (options: number[]) => {
    const mine: PendingVote = { options };
    const replace = (next?: PendingVote) =>
      setPending((latest) => (latest === mine ? next : latest));
    setPending(mine);
    client.call("vote", { conversation, id, options }).then(
      () => replace({ options, acknowledged: true }),
      (error) => {
        replace(undefined);
        report(error);
      },
    );
  };
  // The copies in a merged message have no id.
  const open = !closed && id !== "";
  return {
    own,
    counts: results?.counts ?? [],
    voters: results?.voters ?? 0,
    closed,
    mayVote: open && rights.may("react"),
    mayClose: open && rights.mayClosePoll(message),
    toggle: (option) =>
      vote(
        own.includes(option)
          ? own.filter((one) => one !== option)
          : poll?.multiple
            ? [...own, option].sort((a, b) => a - b)
            : [option],
      ),
    retract: () => vote([]),
    close: () =>
      void client.call("closePoll", { conversation, id }).catch(report),
  };
}
