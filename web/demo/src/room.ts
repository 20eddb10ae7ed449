import { Online, Timeline, text, typingType, type Chat } from "@quorate/client";
import { upload } from "./backend.js";
import { $, fill, onNextFrame, report } from "./dom.js";
import type { App } from "./main.js";
import { messageRow, unsentRow } from "./messages.js";

const typingEveryMillis = 2000;
const typingForMillis = 5000;

/** Shows a conversation, and returns what closes it. */
export function openRoom(app: App, id: string): () => void {
  const { client, chats, people, outbox } = app;
  const timeline = new Timeline(client.conversation(id), { store: app.store });
  const typists = new Map<string, number>(); // user → when they last typed
  const markRead = reader(app, timeline);
  let unlisted: Chat | undefined; // a pair is not in the list before its first message
  let open = true;

  const draw = onNextFrame(() => {
    if (!open) return;
    const chat = chats.get(id) ?? unlisted;
    const { messages } = timeline;
    const typing = [...typists]
      .filter(([, at]) => Date.now() - at < typingForMillis)
      .map(([user]) => user);
    const unsent = outbox.unsent.filter(
      (one) =>
        one.conversation === id &&
        !messages.some((m) => m.clientId === one.clientId),
    );
    if (chat?.peer) people.watch([chat.peer]);
    $("title").textContent = chat?.title ?? "";
    $("subtitle").textContent =
      timeline.error?.message ?? subtitle(app, chat, typing);
    $("pin").textContent = chat?.pinned ? "Unpin" : "Pin";
    $("pin").onclick = () =>
      client
        .call("setChats", { conversations: [id], pinned: !chat?.pinned })
        .catch(report);
    $("older").hidden = !timeline.more;
    fill($("messages"), [
      ...messages.map((message, i) =>
        messageRow(
          app,
          timeline,
          message,
          !chat?.peer && messages[i - 1]?.from !== message.from,
        ),
      ),
      ...unsent.map((one) => unsentRow(app, one)),
    ]);
    markRead(); // here, since only a visible tab draws
  });

  let last = timeline.messages.at(-1);
  const stops = [
    ...[chats, people, outbox].map((live) => live.on("change", draw)),
    timeline.on("error", report),
    timeline.on("change", () => {
      const newest = timeline.messages.at(-1);
      if (newest && newest.id !== last?.id) typists.delete(newest.from);
      last = newest;
      draw();
    }),
    client.on("connected", draw),
    client.on("disconnected", draw),
    client.on("transient", ({ conversation, contentType, from }) => {
      if (
        conversation !== id ||
        contentType !== typingType ||
        from === app.user
      )
        return;
      typists.set(from, Date.now());
      draw();
      setTimeout(draw, typingForMillis + 100);
    }),
  ];
  client
    .call("listChats", { conversations: [id], withDeleted: true })
    .then((page) => {
      unlisted = page.chats[0];
      draw();
    }, report);
  $("older").onclick = () => timeline.loadOlder().catch(report);
  $("messages").replaceChildren();
  compose(app, id);
  draw();

  return () => {
    open = false;
    for (const stop of stops) stop();
    timeline.close();
  };
}

function subtitle(
  { client, people }: App,
  chat: Chat | undefined,
  typing: string[],
): string {
  if (!client.node) return "Connecting…";
  if (typing.length > 0)
    return `${typing.join(", ")} ${typing.length > 1 ? "are" : "is"} typing…`;
  if (!chat?.peer)
    return chat
      ? `${chat.memberCount} member${chat.memberCount === 1 ? "" : "s"}`
      : "";
  const presence = people.get(chat.peer)?.presence;
  if (presence?.online === Online.YES) return "Online";
  if (!presence?.seenMillis) return "Offline";
  return `Last seen ${new Date(Number(presence.seenMillis)).toLocaleString([], { dateStyle: "medium", timeStyle: "short" })}`;
}

/** Returns what tells the cluster that the user has seen the loaded messages: receipts, and the count of unread. */
function reader({ user }: App, timeline: Timeline): () => void {
  const told = new Set<string>();
  return () => {
    const fresh = timeline.messages.filter((message) => !told.has(message.id));
    const newest = fresh.at(-1);
    if (!newest) return;
    for (const { id } of fresh) told.add(id);
    timeline.conversation.markRead(newest.seq).catch(report);
    const ids = fresh
      .filter((m) => m.asksReceipts && !m.recalled && m.from !== user)
      .map((m) => m.id);
    while (ids.length > 0)
      timeline.conversation
        .call("sendReceipts", { ids: ids.splice(0, 100) })
        .catch(report);
  };
}

function compose({ client, outbox }: App, id: string): void {
  const form = $<HTMLFormElement>("composer");
  const input = $<HTMLTextAreaElement>("text");
  const picker = $<HTMLInputElement>("picture");
  let typed = 0;
  form.reset();
  input.focus();
  input.oninput = () => {
    if (Date.now() - typed < typingEveryMillis) return;
    typed = Date.now();
    client.conversation(id).typing();
  };
  input.onkeydown = (event) => {
    if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    form.requestSubmit();
  };
  form.onsubmit = (event) => {
    event.preventDefault();
    if (input.value.trim())
      void outbox.send(id, { ...text(input.value.trim()), askReceipts: true });
    input.value = "";
    typed = 0;
    $("scroller").scrollTop = 0; // it scrolls from the bottom
  };
  $("attach").onclick = () => picker.click();
  picker.onchange = () => {
    const file = picker.files?.[0];
    picker.value = "";
    if (file)
      upload(file).then(
        (value) =>
          outbox.send(id, {
            elements: [{ what: { case: "image", value } }],
            askReceipts: true,
          }),
        report,
      );
  };
}
