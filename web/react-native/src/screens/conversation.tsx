import {
  titleOf,
  useChat,
  useClearUnreadMark,
  useFeatures,
  useRights,
  useSubtitle,
} from "@quorate/react/internal";
import type { ReactNode } from "react";
import { Pressable, StyleSheet, View } from "react-native";
import { useStrings } from "../config.js";
import { Body } from "../conversation/body.js";
import type { Route, ScreenProps } from "../route.js";
import { ChatAvatar } from "../ui/avatar.js";
import { layout, touchSize } from "../ui/layout.js";
import { Screen, useNavigate } from "../ui/screen.js";
import { Text } from "../ui/text.js";

/** One conversation. It opens at `message` if that is given, and otherwise at the first unread message. */
export function ConversationScreen({
  conversation,
  message,
  ...props
}: ScreenProps & { conversation: string; message?: string }): ReactNode {
  useClearUnreadMark(conversation);
  return (
    <Screen
      key={conversation}
      {...props}
      title={<Title conversation={conversation} />}
    >
      <Body conversation={conversation} message={message} />
    </Screen>
  );
}

/** The name, and who is typing or online. A tap opens the profile or the members. */
function Title({ conversation }: { conversation: string }): ReactNode {
  const strings = useStrings();
  const navigate = useNavigate();
  const features = useFeatures(conversation);
  const chat = useChat(conversation);
  const { info } = useRights(conversation);
  const subtitle = useSubtitle(conversation, chat);
  const details: Route | false = chat?.peer
    ? features.profiles && { screen: "profile", user: chat.peer }
    : features.members && { screen: "members", conversation };
  const open = details && navigate ? () => navigate(details) : undefined;
  return (
    <Pressable
      role={open ? "button" : "heading"}
      accessibilityHint={open && strings.chatDetails}
      style={styles.title}
      onPress={open}
    >
      {chat && <ChatAvatar chat={chat} />}
      <View style={layout.fill}>
        <Text bold numberOfLines={1}>
          {/* Rooms are not in the chat list. */}
          {chat ? titleOf(chat, strings) : info?.name}
        </Text>
        {subtitle !== "" && (
          <Text size="small" tone="muted" numberOfLines={1}>
            {subtitle}
          </Text>
        )}
      </View>
    </Pressable>
  );
}

const styles = StyleSheet.create({
  title: { ...layout.line, gap: 10, minHeight: touchSize },
});
