import { communityOf, type Custom } from "@quorate/client";
import { Cell } from "./cell.js";
import type { Session } from "./session.js";
import { sourceOf } from "./text.js";

/** Something that the user has written, and that the others do not have. */
export interface UnsentWork {
  conversation: string;
  /** The id of its thread's root, or "". */
  thread: string;
  state: "refused" | "waiting" | "draft";
  /** The beginning of its text, or the name of its file. */
  text: string;
  /** Its custom element, which a message type may describe. */
  custom?: Pick<Custom, "type" | "data">;
}

type Sources = Pick<Session, "outbox" | "edits" | "pendingFiles" | "drafts">;

const byUrgency = ["refused", "waiting", "draft"];
const maxLength = 120;

function collect({
  outbox,
  edits,
  pendingFiles,
  drafts,
}: Sources): UnsentWork[] {
  const all = new Map<string, UnsentWork>();
  const add = (
    conversation: string,
    thread: string,
    state: UnsentWork["state"],
    text = "",
    custom?: UnsentWork["custom"],
  ) =>
    all.set(`${state} ${thread} ${conversation}`, {
      conversation,
      thread,
      state,
      text: text.trim().slice(0, maxLength),
      ...(custom && { custom }),
    });
  for (const { conversation, message, text, failure } of edits.get())
    add(conversation, message.thread, failure ? "refused" : "waiting", text);
  for (const { conversation, draft, files, failure } of outbox.unsent)
    add(
      conversation,
      draft.thread ?? "",
      failure ? "refused" : "waiting",
      draft.poll?.question || sourceOf(draft) || files?.[0]?.name,
      draft.elements?.flatMap(({ what }) =>
        what?.case === "custom"
          ? { type: what.value.type ?? "", data: what.value.data ?? "" }
          : [],
      )[0],
    );
  for (const { conversation, thread, message, name } of pendingFiles.all.get())
    add(conversation, thread, message ? "waiting" : "draft", name);
  for (const { conversation, thread, text } of drafts.list())
    if (text?.trim()) add(conversation, thread, "draft", text);
  return [...all.values()].sort(
    (a, b) =>
      byUrgency.indexOf(a.state) - byUrgency.indexOf(b.state) ||
      // The open chat shows its own draft, but not those of its threads.
      b.thread.length - a.thread.length,
  );
}

/**
 * The latest unsent work of each state in each conversation and thread, the most urgent first. An entry that has
 * not changed keeps its identity, so a keystroke renders only the rows that show its draft.
 */
export class UnsentWorkList extends Cell<readonly UnsentWork[]> {
  constructor(sources: Sources) {
    super([]);
    const update = () => {
      const old = this.get();
      const same = new Map(old.map((one) => [JSON.stringify(one), one]));
      const all = collect(sources).map(
        (one) => same.get(JSON.stringify(one)) ?? one,
      );
      if (all.length !== old.length || all.some((one, i) => one !== old[i]))
        this.set(all);
    };
    const { outbox, edits, pendingFiles, drafts } = sources;
    for (const source of [outbox, edits, pendingFiles.all, drafts])
      source.subscribe(update);
    update();
  }

  /** See `useUnsentWork`. */
  find(conversation: string, thread?: string): UnsentWork | undefined {
    return this.get().find((one) =>
      thread === undefined
        ? [one.conversation, communityOf(one.conversation)].includes(
            conversation,
          )
        : one.conversation === conversation && one.thread === thread,
    );
  }
}
