import type { Message } from "@quorate/client";
import type { ReactNode } from "react";
import { useConfig } from "../config.js";
import { accountOf, isAnnouncements } from "../hooks/announcements.js";
import { useChatFields } from "../hooks/chats.js";
import { groupProperties } from "../hooks/people/group-properties.js";
import { useRights } from "../hooks/people/rights.js";

const accountFields = ["title", "avatar"] as const;

/** Reports whether the app's messages in a conversation are the posts of an official account. */
export function useIsPost(conversation: string): boolean {
  return (
    !!accountOf(useRights(conversation).info) || isAnnouncements(conversation)
  );
}

/** Names the official account that has sent a message of the app, which makes that a card. */
export function PostHeader({
  conversation,
  message: { sender, timestampMillis },
}: {
  conversation: string;
  message: Message;
}): ReactNode {
  const { strings, formats, Avatar } = useConfig();
  const account = accountOf(useRights(conversation).info);
  const { info } = useRights(account);
  // Only subscribers can read the account itself. A private chat with it has its name too.
  const chat = useChatFields(
    account === conversation || !account ? "" : conversation,
    accountFields,
  );
  const name =
    sender?.name || info?.name || chat?.title || strings.officialAccount;
  return (
    <div className="qr-post-header">
      <Avatar
        id={account || name}
        name={name}
        url={sender?.avatar || groupProperties(info).avatar || chat?.avatar}
        group
      />
      <b dir="auto">{name}</b>
      <small title={formats.format("full", timestampMillis)}>
        {formats.format("time", timestampMillis)}
      </small>
    </div>
  );
}
