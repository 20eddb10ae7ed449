import { Preset, communityOf } from "@quorate/client";
import type { ReactNode } from "react";
import { useConfig } from "../config.js";
import { useChatFields } from "../hooks/chats.js";
import { useTopics } from "../hooks/find/topics.js";
import { useNavigation } from "../navigation.js";

const kindFields = ["peer", "preset"] as const;

/** Shows the `TopicBar` in a community, and in any other group that has topics. */
export function TopicBarIfAny({
  conversation,
}: {
  conversation: string;
}): ReactNode {
  const { TopicBar } = useConfig();
  const { openChat } = useNavigation();
  const community = communityOf(conversation) ?? conversation;
  const chat = useChatFields(community, kindFields);
  const group = !!openChat && !!chat && !chat.peer;
  const { topics } = useTopics(group ? community : undefined);
  return (
    group &&
    (topics.length > 0 || chat.preset === Preset.COMMUNITY) && (
      <TopicBar
        community={community}
        selected={conversation}
        onSelect={openChat}
      />
    )
  );
}
