import type { Message } from "@quorate/client";
import {
  sourceOf,
  useAllowedActions,
  useAppActions,
  useMessageActions,
  useMessageMenu,
  usePreview,
  useSession,
  type IconName,
  type MessageMenuItem,
} from "@quorate/react/internal";
import type { ReactNode } from "react";
import { Pressable, StyleSheet, View } from "react-native";
import { useConfig } from "../config.js";
import { ReportSheet } from "../people/report.js";
import { AppItems } from "../ui/app-items.js";
import { Item } from "../ui/item.js";
import { layout } from "../ui/layout.js";
import { useNavigate } from "../ui/screen.js";
import { Confirm, Sheet, useOverlay } from "../ui/sheet.js";
import { Text } from "../ui/text.js";

/** What a long press on a message offers. */
export function MessageMenu({
  conversation,
  message,
}: {
  conversation: string;
  message: Message;
}): ReactNode {
  const { strings, reactions, adapters } = useConfig();
  const { clipboard } = adapters;
  const { report } = useSession();
  const { show, close } = useOverlay();
  const navigate = useNavigate();
  const may = useAllowedActions(conversation, message);
  const actions = useMessageActions(conversation, message);
  const { id } = message;
  const confirm = (action: string, question: string, run: () => void) =>
    show(<Confirm action={action} question={question} onConfirm={run} />);
  const copy = async () => await clipboard?.copy(sourceOf(message) ?? "");
  // The phone has no screens for the other entries.
  const handlers: {
    [Name in MessageMenuItem["name"]]?: [IconName, () => void];
  } = {
    thread: navigate && [
      "chat",
      () => navigate({ screen: "thread", conversation, thread: id }),
    ],
    copy: clipboard && ["copy", () => void copy().catch(report)],
    pin: ["pin", actions.togglePin],
    unpin: ["unpin", actions.togglePin],
    edit: ["edit", actions.edit],
    report: ["flag", () => show(<ReportSheet target={{ conversation, id }} />)],
    recall: ["recall", actions.recall],
    remove: [
      "recall",
      () =>
        confirm(
          strings.removeMessage,
          strings.confirmRemoveMessage,
          actions.recall,
        ),
    ],
    hide: [
      "trash",
      () => confirm(strings.deleteForMe, strings.confirmDelete, actions.hide),
    ],
  };
  const closing = (action: () => void) => () => {
    close();
    action();
  };
  return (
    <Sheet>
      <Text size="secondary" tone="muted" numberOfLines={2} style={styles.text}>
        {usePreview(message).text}
      </Text>
      {may.react && (
        <View style={styles.reactions}>
          {reactions.map((emoji) => (
            <Pressable
              key={emoji}
              role="button"
              aria-label={`${strings.react} ${emoji}`}
              style={styles.reaction}
              onPress={closing(() => actions.toggleReaction(emoji))}
            >
              <Text size="large">{emoji}</Text>
            </Pressable>
          ))}
        </View>
      )}
      {may.reply && (
        <Item
          icon="reply"
          label={strings.reply}
          onPress={closing(actions.reply)}
        />
      )}
      {useMessageMenu(conversation, message).map(({ name, label, danger }) => {
        const [icon, run] = handlers[name] ?? [];
        return (
          run && (
            <Item
              key={name}
              {...{ icon, label, danger }}
              onPress={closing(run)}
            />
          )
        );
      })}
      <AppItems actions={useAppActions(conversation, message)} />
    </Sheet>
  );
}

const styles = StyleSheet.create({
  text: { paddingHorizontal: 16, paddingVertical: 8 },
  reactions: { ...layout.wrap, justifyContent: "space-evenly" },
  reaction: { ...layout.center, minWidth: 48, minHeight: 48 },
});
