import type { Message, Receipt, TimelineTarget, Unsent } from "@quorate/client";
import {
  hueIndexOf,
  noteOf,
  statusOf,
  useAllowedActions,
  useAuthor,
  useEditorNote,
  useFeatures,
  useMessageActions,
  usePreview,
  useSender,
  useUser,
} from "@quorate/react/internal";
import { useMemo, type ReactNode } from "react";
import { Pressable, StyleSheet, View } from "react-native";
import { ConfigContext, useConfig } from "../config.js";
import { Avatar } from "../ui/avatar.js";
import { Icon } from "../ui/icon.js";
import { layout } from "../ui/layout.js";
import { useNavigate } from "../ui/screen.js";
import { useOverlay } from "../ui/sheet.js";
import { Text } from "../ui/text.js";
import { Chips, UnsentChips } from "./chips.js";
import { Content } from "./content.js";
import { MessageMenu } from "./menu.js";
import { SwipeToReply } from "./swipe.js";

export interface MessageViewProps {
  conversation: string;
  message: Message;
  /** Set while the message is in the outbox. */
  unsent?: Unsent;
  /** The message that it replies to, if that is loaded. */
  quoted?: Message;
  receipt?: Receipt;
  delivered?: boolean;
  continued: boolean;
  direct: boolean;
  onJump: (target: TimelineTarget) => void;
}

const avatarSize = 32;

/** A sent or unsent message, with its sender, quote, status, reactions and gestures. */
export function MessageView(props: MessageViewProps): ReactNode {
  const { conversation, message, unsent, continued, direct } = props;
  const { strings, theme } = useConfig();
  const { show } = useOverlay();
  const navigate = useNavigate();
  const { profiles } = useFeatures(conversation);
  const may = useAllowedActions(conversation, message);
  const { reply } = useMessageActions(conversation, message);
  const { id, from, recalled } = message;
  const own = from === useUser();
  const sender = useSender(message);
  const gutter = !own && !direct && !!from;
  const named = gutter && !continued;
  const openMenu =
    unsent || recalled
      ? undefined
      : () => show(<MessageMenu {...{ conversation, message }} />);
  const side = !from ? "center" : own ? "flex-end" : "flex-start";
  return (
    <SwipeToReply id={id} enabled={!unsent && may.reply} onReply={reply}>
      <View
        style={[
          styles.row,
          { justifyContent: side },
          !continued && styles.first,
        ]}
      >
        {gutter && !named && <View style={{ width: avatarSize }} />}
        {named && (
          <Pressable
            role="button"
            aria-label={`${strings.profile}: ${sender}`}
            hitSlop={6}
            disabled={!navigate || !profiles}
            onPress={() => navigate?.({ screen: "profile", user: from })}
          >
            <Avatar
              id={from}
              name={sender}
              url={message.sender?.avatar}
              size={avatarSize}
            />
          </Pressable>
        )}
        <View style={[styles.body, { alignItems: side }]}>
          <Bubble own={own} onLongPress={openMenu}>
            {named && (
              <Text
                bold
                size="secondary"
                numberOfLines={1}
                style={{ color: theme.colors.hues[hueIndexOf(from)] }}
              >
                {sender}
              </Text>
            )}
            {message.forwarded && !recalled && (
              <Text size="small" tone="muted">
                {strings.forwarded}
              </Text>
            )}
            {message.reply && !recalled && <Quote {...props} />}
            <Content
              {...{ conversation, message, unsent }}
              onLongPress={openMenu}
            />
            <Meta {...props} {...{ own, sender }} onPress={openMenu} />
          </Bubble>
          {unsent ? (
            <UnsentChips unsent={unsent} />
          ) : (
            <Chips conversation={conversation} message={message} />
          )}
        </View>
      </View>
    </SwipeToReply>
  );
}

/** It is not one element for screen readers, which could then not reach the links and buttons inside. */
function Bubble({
  own,
  onLongPress,
  children,
}: {
  own: boolean;
  onLongPress?: () => void;
  children: ReactNode;
}): ReactNode {
  const config = useConfig();
  const { colors, radius } = config.theme;
  const inside = useMemo(() => {
    if (!own) return config;
    const {
      onOwnBubble: text,
      ownMuted: muted,
      ownAccent: accentText,
    } = colors;
    const inked = { ...colors, text, muted, accentText };
    if (colors.ownBubble === colors.accent)
      Object.assign(inked, {
        accent: text,
        onAccent: colors.accent,
        bubble: colors.accent,
      });
    return { ...config, theme: { ...config.theme, colors: inked } };
  }, [own, config, colors]);
  return (
    <Pressable
      accessible={false}
      tabIndex={-1}
      delayLongPress={350}
      onLongPress={onLongPress}
      style={[
        styles.bubble,
        {
          borderRadius: radius,
          backgroundColor: own ? colors.ownBubble : colors.bubble,
        },
      ]}
    >
      <ConfigContext value={inside}>{children}</ConfigContext>
    </Pressable>
  );
}

/** It has two lines, so that the row keeps its height when the quoted message is loaded later. */
function Quote({ message, quoted, onJump }: MessageViewProps): ReactNode {
  const { strings, theme } = useConfig();
  const { accentText } = theme.colors;
  const { id, quote } = message.reply!;
  const author = useAuthor(quoted);
  const { text } = usePreview(quoted);
  return (
    <Pressable
      role="button"
      style={[styles.quote, { borderColor: accentText }]}
      onPress={() => onJump({ id })}
    >
      <Text size="small" tone="accent" bold numberOfLines={1}>
        {author || strings.reply}
      </Text>
      <Text size="secondary" numberOfLines={1}>
        {quoted ? text : quote || strings.earlierMessage}
      </Text>
    </Pressable>
  );
}

/** The time and the ticks. For screen readers it also names the sender, and opens the menu. */
function Meta({
  own,
  sender,
  onPress,
  ...props
}: MessageViewProps & {
  own: boolean;
  sender: string;
  onPress?: () => void;
}): ReactNode {
  const { conversation, message, unsent } = props;
  const { strings, formats, theme } = useConfig();
  const { accentText, danger } = theme.colors;
  const { ticks } = useFeatures(conversation);
  const note = useEditorNote(message) || noteOf(message, strings);
  const time = formats.format("time", message.timestampMillis);
  const status =
    ticks && own && !unsent && !message.recalled
      ? statusOf(props, strings)
      : undefined;
  const disappears = message.disappearsMillis > 0n;
  const label = [
    own ? strings.you : sender,
    time,
    note,
    message.pinned && strings.pinned,
    disappears && strings.disappearing,
    status?.label,
    unsent && (unsent.failure ? strings.unsentRefused : strings.sending),
  ];
  return (
    <Pressable
      role="button"
      aria-label={label.filter(Boolean).join(", ")}
      accessibilityHint={onPress && strings.moreActions}
      style={styles.meta}
      onPress={onPress}
    >
      {message.pinned && <Icon name="pin" size={14} />}
      {disappears && <Icon name="hourglass" size={14} />}
      <Text size="small" tone="muted" style={layout.shrink}>
        {note ? `${note} ${time}` : time}
      </Text>
      {unsent && (
        <Icon
          name={unsent.failure ? "warning" : "clock"}
          color={unsent.failure && danger}
          size={15}
        />
      )}
      {status && (
        <Icon
          name={status.state === "sent" ? "check" : "checks"}
          color={status.state === "seen" ? accentText : undefined}
          size={16}
        />
      )}
      {status?.count && (
        <Text size="small" tone="accent">
          {status.count}
        </Text>
      )}
    </Pressable>
  );
}

const styles = StyleSheet.create({
  row: {
    flexDirection: "row",
    alignItems: "flex-start",
    gap: 6,
    paddingHorizontal: 10,
    paddingBottom: 3,
  },
  first: { paddingTop: 6 },
  body: { flexShrink: 1, maxWidth: "84%", gap: 4 },
  bubble: {
    maxWidth: "100%",
    gap: 3,
    paddingHorizontal: 12,
    paddingTop: 8,
    paddingBottom: 5,
  },
  quote: {
    paddingHorizontal: 8,
    marginVertical: 2,
    borderStartWidth: 3,
  },
  meta: { ...layout.line, gap: 3, alignSelf: "flex-end", marginTop: -2 },
});
