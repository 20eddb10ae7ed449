import type { Message } from "@quorate/client";
import type { ReactNode } from "react";
import { useConfig } from "../config.js";
import { accountOf, isAnnouncements } from "../hooks/announcements.js";
import { groupProperties } from "../hooks/people/group-properties.js";
import { useRights } from "../hooks/people/rights.js";

/** Names the official account that has sent a message of the app, which makes that a card. Elsewhere it is empty. */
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
  if (!account && !isAnnouncements(conversation)) return null;
  const name = sender?.name || info?.name || strings.officialAccount;
  return (
    <div className="qr-post-header">
      <Avatar
        id={account || name}
        name={name}
        url={sender?.avatar || groupProperties(info).avatar}
        group
      />
      <b dir="auto">{name}</b>
      <small title={formats.format("full", timestampMillis)}>
        {formats.format("time", timestampMillis)}
      </small>
    </div>
  );
}
