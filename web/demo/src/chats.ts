import { Online, textOf, type Chat } from "@quorate/client";
import { $, fill, h, hue, onNextFrame, report, time } from "./dom.js";
import type { App } from "./main.js";

/** Keeps the list of chats drawn, and returns what draws it anew. */
export function showChats(app: App, opened: () => string): () => void {
  const { chats, people } = app;
  const draw = onNextFrame(() => {
    fill(
      $("chats"),
      chats.chats.map((chat) => row(app, chat, chat.conversation === opened())),
    );
    $("no-chats").hidden = !chats.current || chats.chats.length > 0;
    $("more-chats").hidden = !chats.more;
  });
  chats.on("change", () => {
    people.watch(chats.chats.map((chat) => chat.peer).filter(Boolean));
    document.title = `${chats.totals?.loud ? `(${chats.totals.loud}) ` : ""}${app.user} · Quorate chat`;
    draw();
  });
  people.on("change", draw);
  $("more-chats").onclick = () => chats.loadMore().catch(report);
  return draw;
}

function row({ user, people }: App, chat: Chat, open: boolean): HTMLElement {
  const { conversation, title, last } = chat;
  const online = people.get(chat.peer)?.presence?.online === Online.YES;
  const sender =
    last?.from === user ? "You: " : last && !chat.peer ? `${last.from}: ` : "";
  const said = !last
    ? "No messages yet"
    : last.recalled
      ? "Recalled"
      : (textOf(last) ?? "Attachment");
  return h(
    "li",
    { id: `chat-${conversation}` },
    h(
      "a",
      {
        id: `open-${conversation}`,
        href: `#chat=${encodeURIComponent(conversation)}`,
        ariaCurrent: open ? "page" : null,
      },
      h(
        "span",
        { className: `avatar ${hue(title)} ${chat.peer ? "" : "group"}` },
        h("span", { ariaHidden: "true" }, [...title][0]),
        online &&
          h("i", { className: "online", role: "img", ariaLabel: "online" }),
      ),
      h("b", {}, title),
      h("small", {}, chat.pinned && "Pinned · ", time(chat.activeMillis)),
      h("span", { className: "last" }, sender + said),
      chat.unread > 0n &&
        h(
          "span",
          {
            className: "badge",
            role: "img",
            ariaLabel: `${chat.unread} unread`,
          },
          `${chat.unread}`,
        ),
    ),
  );
}
