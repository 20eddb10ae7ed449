import {
  textOf,
  type Draft,
  type Message,
  type Receipt,
  type Timeline,
  type Unsent,
} from "@quorate/client";
import { picturePath } from "./backend.js";
import { $, h, hue, report, time } from "./dom.js";
import type { App } from "./main.js";

export function messageRow(
  { user }: App,
  timeline: Timeline,
  message: Message,
  named: boolean,
): HTMLElement {
  const { id, from } = message;
  const own = from === user;
  const react = (emoji: string, remove: boolean) =>
    timeline.conversation.call("react", { id, emoji, remove }).catch(report);
  return h(
    "li",
    { id: `message-${id}`, className: own ? "own" : "" },
    h(
      "div",
      { className: "bubble" },
      named &&
        !own &&
        h(
          "b",
          { className: hue(from) },
          message.sender?.nickname || message.sender?.name || from,
        ),
      ...(message.recalled ? [h("i", {}, "Recalled")] : content(message)),
      h(
        "small",
        {},
        message.editedMillis > 0n && "Edited · ",
        time(message.timestampMillis),
        own && ` · ${seen(timeline.receipt(id))}`,
      ),
    ),
    !message.recalled &&
      h(
        "button",
        {
          id: `react-${id}`,
          className: "icon react",
          ariaLabel: "React",
          onclick: () => pickEmoji((emoji) => void react(emoji, false)),
        },
        "+",
      ),
    h(
      "div",
      { className: "reactions" },
      ...message.reactions.map(({ emoji, count, own }) =>
        h(
          "button",
          {
            id: `reaction-${id}-${emoji}`,
            ariaPressed: `${own}`,
            onclick: () => react(emoji, own),
          },
          `${emoji} ${count}`,
        ),
      ),
    ),
  );
}

export function unsentRow(
  { outbox }: App,
  { clientId, draft, failure }: Unsent,
): HTMLElement {
  return h(
    "li",
    { id: `unsent-${clientId}`, className: "own unsent" },
    h(
      "div",
      { className: "bubble" },
      ...content(draft),
      h("small", {}, failure ? `Not sent: ${failure.message}` : "Sending…"),
    ),
    failure &&
      h("button", { onclick: () => outbox.discard(clientId) }, "Discard"),
  );
}

function content(message: Message | Draft): HTMLElement[] {
  const parts: HTMLElement[] = [];
  for (const { what } of message.elements ?? []) {
    const src = what?.case === "image" && picturePath(what.value.url ?? "");
    if (!src) continue;
    const { name, width, height } = what.value;
    parts.push(
      h("img", {
        loading: "lazy",
        src,
        alt: name || "Picture",
        ...(width && height ? { width, height } : {}),
      }),
    );
  }
  const text = textOf(message);
  if (text) parts.push(h("p", { dir: "auto" }, text));
  return parts.length > 0
    ? parts
    : [h("i", {}, "This page cannot show the message")];
}

function seen(receipt?: Receipt): string {
  if (!receipt?.read) return "Sent";
  return receipt.audience === 1
    ? "Seen"
    : `Seen by ${receipt.read} of ${receipt.audience}`;
}

function pickEmoji(picked: (emoji: string) => void): void {
  const dialog = $<HTMLDialogElement>("emojis");
  dialog.onsubmit = ({ submitter }) =>
    picked((submitter as HTMLButtonElement).value);
  dialog.showModal();
}
