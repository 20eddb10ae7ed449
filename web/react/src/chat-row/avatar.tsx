import { Online, type Chat } from "@quorate/client";
import type { ReactNode } from "react";
import { useConfig } from "../config.js";
import { titleOf, type Titled } from "../headless/chats.js";
import { usePerson } from "../hooks/people.js";

/** The avatar of a chat, with the peer's presence. */
export function ChatAvatar({
  chat,
}: {
  chat: Titled & Pick<Chat, "peer" | "avatar">;
}): ReactNode {
  const { strings, Avatar } = useConfig();
  const online = usePerson(chat.peer)?.presence?.online === Online.YES;
  return (
    <Avatar
      id={chat.peer || chat.account || chat.conversation}
      name={titleOf(chat, strings)}
      url={chat.avatar}
      group={!chat.peer && !chat.peerErased}
      online={online}
    />
  );
}
