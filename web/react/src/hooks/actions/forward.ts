import {
  prepareForward,
  prepareMerged,
  type Client,
  type Message,
} from "@quorate/client";
import { useContext, useRef, useState } from "react";
import { FeatureContext, featuresOf } from "../features.js";
import { useSession } from "../provider.js";
import { allowsReceipts } from "../unsent.js";

/** One message to send to one chat. */
export interface ForwardStep {
  to: string;
  /** The originals. Without a title there is one. */
  ids: string[];
  /** The text of a merged message. */
  title?: string;
}

/** A step that was refused. */
export interface ForwardFailure extends ForwardStep {
  error: Error;
}

/** How far a forward has come, in steps. */
export interface ForwardProgress {
  total: number;
  sent: number;
  failures: readonly ForwardFailure[];
  running: boolean;
}

/** Forwards messages of one conversation. A forward waits for a connection, and continues after an unmount, but not after a reload, before which the browser asks. */
export interface Forwarding {
  /** Undefined before the first forward. */
  progress?: ForwardProgress;
  /** Sends the messages to each chat, in their order, or merged into one with a title. It never rejects. */
  forward: (
    messages: readonly Message[],
    to: readonly string[],
    title?: string,
  ) => Promise<ForwardProgress>;
  /** Repeats only the steps that have failed. */
  retry: () => Promise<ForwardProgress>;
  /** Sends nothing more. A message that is on its way may still arrive. */
  stop: () => void;
}

/** Each running copy counts as one of the user's four uploads. */
const chatsAtOnce = 2;

/** Returns the actions that forward messages from a conversation. */
export function useForward(conversation: string): Forwarding {
  const { client, forwards } = useSession();
  const choice = useContext(FeatureContext);
  const [progress, setProgress] = useState<ForwardProgress>();
  const running = useRef<AbortController>(null);
  const run = async (steps: readonly ForwardStep[]) => {
    const { signal } = (running.current = new AbortController());
    let state: ForwardProgress = {
      total: steps.length,
      sent: 0,
      failures: [],
      running: true,
    };
    const update = (change: Partial<ForwardProgress>) =>
      setProgress((state = { ...state, ...change }));
    const chats = [...new Set(steps.map(({ to }) => to))];
    const work = async () => {
      for (let to; (to = chats.shift());) {
        const askReceipts = await client
          .conversation(to)
          .info({ signal })
          .then(
            (info) => allowsReceipts(info) && featuresOf(choice, info).receipts,
            () => false, // the send reports what is wrong
          );
        for (const step of steps) {
          if (step.to !== to || signal.aborted) continue;
          try {
            await send(client, conversation, step, askReceipts, signal);
            update({ sent: state.sent + 1 });
          } catch (error) {
            const failure = { ...step, error: error as Error };
            if (!signal.aborted)
              update({ failures: [...state.failures, failure] });
          }
        }
      }
    };
    update({});
    forwards.set(forwards.get() + 1);
    await Promise.all(Array.from({ length: chatsAtOnce }, work));
    forwards.set(forwards.get() - 1);
    update({ running: false });
    return state;
  };
  return {
    progress,
    forward(messages, chats, title) {
      const ids = [...messages]
        .sort((a, b) => Number(a.seq - b.seq))
        .map(({ id }) => id);
      return run(
        chats.flatMap((to): ForwardStep[] =>
          title ? [{ to, ids, title }] : ids.map((id) => ({ to, ids: [id] })),
        ),
      );
    },
    retry: () => run(progress?.failures ?? []),
    stop: () => running.current?.abort(),
  };
}

async function send(
  client: Client,
  conversation: string,
  { to, ids, title }: ForwardStep,
  askReceipts: boolean,
  signal: AbortSignal,
): Promise<void> {
  const chat = client.conversation(to);
  const draft = await (title
    ? prepareMerged(chat, title, [{ conversation, ids }], { signal })
    : prepareForward(chat, { conversation, id: ids[0]! }, { signal }));
  await chat.send({ ...draft, askReceipts }, { signal });
}
