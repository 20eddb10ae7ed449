import { useEffect, useState } from "react";
import { useConversationInfo } from "../chats.js";
import { maxTextBytes, useDraft } from "../compose/draft.js";
import { useSession } from "../provider.js";
import { byteLength } from "../text.js";
import { allowsReceipts } from "../unsent.js";

/** A poll that is being written. */
export interface PollDraft {
  question: string;
  /** Blank ones are not sent. */
  options: readonly string[];
  multiple: boolean;
  anonymous: boolean;
  /** When the voting ends. 0: when somebody closes it. */
  closesMillis: number;
}

/** Why a poll cannot be sent. */
export interface PollProblem {
  kind: "noQuestion" | "fewOptions" | "duplicate" | "tooLong" | "deadline";
  /** The field to correct. A number is the index of an option. */
  field: "question" | "deadline" | number;
}

/** The state and the actions of a poll editor. */
export interface PollEditorState {
  /** Undefined until the store has been read. */
  draft?: PollDraft;
  /** Changes the draft, and saves it in the store. */
  update: (change: Partial<PollDraft>) => void;
  /** Sends the poll through the outbox and forgets the draft, or returns what is wrong with it. */
  submit: () => PollProblem | undefined;
  discard: () => void;
}

/** The most options that a poll can have. */
export const maxPollOptions = 20;
const maxQuestionBytes = 1024;
const maxOptionBytes = 400;
const maxAheadMillis = 366 * 86_400_000;

const blank: PollDraft = {
  question: "",
  options: [],
  multiple: false,
  anonymous: false,
  closesMillis: 0,
};

/** Holds a new poll for a conversation or a thread. The provider's store keeps it until it is sent or discarded. */
export function usePollEditor(
  conversation: string,
  thread = "",
): PollEditorState {
  const { client, drafts, records, outbox, report } = useSession();
  const { disappearSeconds } = useDraft(conversation, thread);
  const { info } = useConversationInfo(conversation);
  const key = `poll ${JSON.stringify([conversation, thread])}`;
  const [held, setHeld] = useState<{ key: string; draft: PollDraft }>();
  useEffect(() => {
    let current = true;
    void records
      .get<PollDraft>(key)
      .catch(report)
      .then((draft) => current && setHeld({ key, draft: draft ?? blank }));
    return () => void (current = false);
  }, [records, key, report]);
  const draft = held?.key === key ? held.draft : undefined;
  const discard = () => {
    setHeld({ key, draft: blank });
    records.set(key, undefined).catch(report);
  };
  return {
    draft,
    discard,
    update(change) {
      if (!draft) return;
      const poll = { ...draft, ...change };
      setHeld({ key, draft: poll });
      records.set(key, poll).catch(report);
    },
    submit() {
      const { question, options, closesMillis, ...rules } = draft ?? blank;
      const problem = problemOf(draft ?? blank, client.serverMillis);
      if (problem) return problem;
      outbox
        .send(conversation, {
          poll: {
            ...rules,
            question: question.trim(),
            options: options.map(oneLine).filter(Boolean),
            closesMillis: BigInt(closesMillis),
          },
          thread,
          disappearSeconds,
          askReceipts: !info || allowsReceipts(info),
        })
        .catch(report);
      if (disappearSeconds)
        drafts.update(conversation, thread, { disappearSeconds: undefined });
      discard();
      return undefined;
    },
  };
}

function problemOf(draft: PollDraft, now: number): PollProblem | undefined {
  const question = draft.question.trim();
  const options = draft.options.map(oneLine);
  if (!question) return { kind: "noQuestion", field: "question" };
  let total = byteLength(question);
  if (total > maxQuestionBytes) return { kind: "tooLong", field: "question" };
  let filled = 0;
  for (const [field, option] of options.entries()) {
    if (!option) continue;
    if (options.indexOf(option) < field) return { kind: "duplicate", field };
    // The message's body has a numbered line for each option.
    total += byteLength(`\n${++filled}. ${option}`);
    if (
      byteLength(option) > maxOptionBytes ||
      total > maxTextBytes ||
      filled > maxPollOptions
    )
      return { kind: "tooLong", field };
  }
  if (filled < 2)
    return { kind: "fewOptions", field: [...options, ""].indexOf("") };
  const ahead = draft.closesMillis - now;
  if (draft.closesMillis && (ahead <= 0 || ahead > maxAheadMillis))
    return { kind: "deadline", field: "deadline" };
  return undefined;
}

function oneLine(text: string): string {
  return text.replace(/[\r\n]+/g, " ").trim();
}
