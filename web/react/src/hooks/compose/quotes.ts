import {
  textOf,
  type Client,
  type Draft,
  type Message,
  type Outbox,
  type Unsent,
} from "@quorate/client";

/** So many characters always fit into the 512 bytes of a quote. */
const quoteLength = 128;

/** Returns the fields of a reply to a message. */
export function replyFields(to?: Message): Draft {
  if (!to) return {};
  // A quote would show a targeted message to everyone.
  const text = to.targets.length > 0 ? "" : (textOf(to) ?? "");
  return { replyTo: to.id, quote: [...text].slice(0, quoteLength).join("") };
}

/**
 * Sends a reply again with the present text of its original, if the cluster has refused its quote. That happens when
 * the original is edited while the reply waits in the outbox.
 */
export function repairQuotes(client: Client, outbox: Outbox): void {
  const seen = new WeakSet<Unsent>();
  const repair = async ({ clientId, conversation, draft }: Unsent) => {
    const {
      messages: [original],
    } = await client.call("getMessages", {
      conversation,
      ids: [draft.replyTo!],
    });
    if (!original || original.recalled) return;
    const { quote } = replyFields(original);
    if (quote !== draft.quote) await outbox.retry(clientId, { quote });
  };
  outbox.subscribe(() => {
    for (const one of outbox.unsent)
      if (
        one.draft.quote &&
        one.failure?.code === "invalid" &&
        !seen.has(one)
      ) {
        seen.add(one);
        repair(one).catch(() => {}); // the message still shows its failure
      }
  });
}
