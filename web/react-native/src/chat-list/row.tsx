import type { Chat } from "@quorate/client";
import {
  isMuted,
  titleOf,
  useChatRow,
  useMessageLine,
  useWorkLine,
  type ChatRowState,
  type PreviewLine,
  type UnsentWork,
} from "@quorate/react/internal";
import { memo, type ReactNode } from "react";
import { Pressable, StyleSheet, View } from "react-native";
import { useConfig, useStrings } from "../config.js";
import { ChatAvatar } from "../ui/avatar.js";
import { Badge } from "../ui/badge.js";
import { Icon } from "../ui/icon.js";
import { layout } from "../ui/layout.js";
import { useNavigate } from "../ui/screen.js";
import { useOverlay } from "../ui/sheet.js";
import { Text } from "../ui/text.js";
import { ChatMenu, useChatCommands } from "./menu.js";
import { SwipeActions } from "./swipe.js";

/** A row of the chat list, with its swipe actions. */
export const ChatRow = memo(function ChatRow({ chat }: { chat: Chat }) {
  const { strings, formats, theme } = useConfig();
  const { canvas, surface } = theme.colors;
  const navigate = useNavigate();
  const { show } = useOverlay();
  const { conversation } = chat;
  const { work, marks } = useChatRow(chat, false);
  const commands = useChatCommands(chat);
  return (
    <SwipeActions id={conversation} commands={commands}>
      {(open) => (
        <Pressable
          role="button"
          disabled={open}
          accessibilityActions={commands.map(({ label }) => ({
            name: label,
            label,
          }))}
          onAccessibilityAction={({ nativeEvent: { actionName } }) =>
            commands.find(({ label }) => label === actionName)?.run()
          }
          style={({ pressed }) => [
            styles.row,
            { backgroundColor: pressed ? canvas : surface },
          ]}
          onPress={() => navigate?.({ screen: "conversation", conversation })}
          onLongPress={() => show(<ChatMenu chat={chat} />)}
        >
          <ChatAvatar chat={chat} size={52} />
          <View style={styles.body}>
            <View style={layout.line}>
              <Text bold numberOfLines={1} style={layout.fill}>
                {titleOf(chat, strings)}
              </Text>
              {isMuted(chat) && (
                <Icon name="muted" size={16} label={strings.muted} />
              )}
              {chat.pinned && (
                <Icon name="pin" size={16} label={strings.pinned} />
              )}
              {chat.activeMillis > 0n && (
                <Text size="small" tone="muted">
                  {formats.recent(chat.activeMillis)}
                </Text>
              )}
            </View>
            <View style={layout.line}>
              {work ? <WorkLine work={work} /> : <LastLine chat={chat} />}
              <Marks {...marks} />
            </View>
          </View>
        </Pressable>
      )}
    </SwipeActions>
  );
});

const WorkLine = ({ work }: { work: UnsentWork }) => (
  <Line {...useWorkLine(work)} />
);
const LastLine = ({ chat }: { chat: Chat }) => (
  <Line {...useMessageLine(chat.last, !!chat.peer)} />
);

function Line({ label, danger, text }: PreviewLine): ReactNode {
  return (
    <Text size="secondary" tone="muted" numberOfLines={1} style={layout.fill}>
      {label !== "" && (
        <Text size="secondary" tone={danger ? "danger" : "muted"}>
          {`${label}: `}
        </Text>
      )}
      {text}
    </Text>
  );
}

function Marks(marks: ChatRowState["marks"]): ReactNode {
  const strings = useStrings();
  const { unread, threads, muted } = marks;
  return (
    <>
      {marks.mentioned && <Badge value="@" label={strings.mentioned} />}
      {threads > 0 && (
        <Icon name="threads" size={18} label={strings.unreadThreads(threads)} />
      )}
      {unread > 0 ? (
        <Badge value={unread} label={strings.unread(unread)} muted={muted} />
      ) : (
        marks.marked && <Badge label={strings.markedUnread} muted={muted} />
      )}
    </>
  );
}

const styles = StyleSheet.create({
  row: { ...layout.line, gap: 12, paddingHorizontal: 16, paddingVertical: 10 },
  body: { flex: 1, gap: 2 },
});
