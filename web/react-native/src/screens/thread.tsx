import {
  MessageBoundary,
  useAuthor,
  useFollowThread,
  useMessage,
  useRights,
  useThread,
} from "@quorate/react/internal";
import type { ReactNode } from "react";
import { ScrollView, StyleSheet, View } from "react-native";
import { useConfig, useStrings } from "../config.js";
import { Body } from "../conversation/body.js";
import { Content } from "../message/content.js";
import type { ScreenProps } from "../route.js";
import { Chip } from "../ui/buttons.js";
import { layout } from "../ui/layout.js";
import { Screen } from "../ui/screen.js";
import { Text } from "../ui/text.js";

interface Place {
  conversation: string;
  /** The id of the thread's root message. */
  thread: string;
}

/** A message, the replies to it, and a composer. `message` is a reply to open at. */
export function ThreadScreen({
  conversation,
  thread,
  message,
  ...props
}: ScreenProps & Place & { message?: string }): ReactNode {
  return (
    <Screen key={thread} {...props} title={useStrings().thread}>
      <Body {...{ conversation, thread, message }}>
        <Root conversation={conversation} thread={thread} />
      </Body>
    </Screen>
  );
}

function Root({ conversation, thread }: Place): ReactNode {
  const { strings, formats } = useConfig();
  const root = useMessage(conversation, thread);
  const state = useThread(conversation, thread);
  const follow = useFollowThread();
  const { member } = useRights(conversation);
  const author = useAuthor(root);
  if (!root && !state?.rootUnavailable) return null;
  return (
    <ScrollView style={styles.root} contentContainerStyle={styles.content}>
      <View style={layout.line}>
        <Text bold numberOfLines={root ? 1 : 2} style={layout.shrink}>
          {root ? author : strings.rootUnavailable}
        </Text>
        <Text size="small" tone="muted" style={styles.time}>
          {root && formats.recent(root.timestampMillis)}
        </Text>
        {state && member && (
          <Chip
            label={
              state.following ? strings.unfollowThread : strings.followThread
            }
            onPress={() => void follow(conversation, thread, !state.following)}
          />
        )}
      </View>
      {root && (
        <MessageBoundary
          version={root}
          fallback={<Text>{strings.unsupported}</Text>}
        >
          <Content conversation={conversation} message={root} />
        </MessageBoundary>
      )}
    </ScrollView>
  );
}

const styles = StyleSheet.create({
  root: { flexGrow: 0, maxHeight: "30%" },
  content: { gap: 4, paddingHorizontal: 16, paddingVertical: 10 },
  time: { flexGrow: 1 },
});
