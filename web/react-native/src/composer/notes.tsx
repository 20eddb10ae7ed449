import type { Message } from "@quorate/client";
import {
  denialText,
  pendingEditText,
  useAuthor,
  useConnection,
  usePreview,
  type ComposerState,
  type Denial,
  type IconName,
} from "@quorate/react/internal";
import { useEffect, useReducer, type ReactNode } from "react";
import { StyleSheet, View } from "react-native";
import { useConfig, useStrings } from "../config.js";
import { IconButton } from "../ui/buttons.js";
import { Icon } from "../ui/icon.js";
import { layout } from "../ui/layout.js";
import { Text } from "../ui/text.js";

/** A line above the input. */
export function Note({
  icon,
  title,
  text,
  danger,
  children,
}: {
  icon: IconName;
  title: string;
  text?: string;
  danger?: boolean;
  children?: ReactNode;
}): ReactNode {
  return (
    <View style={styles.note}>
      <Icon name={icon} size={20} />
      <View style={layout.fill}>
        <Text
          role={danger ? "alert" : undefined}
          size="secondary"
          tone={danger ? "danger" : "accent"}
        >
          {title}
        </Text>
        {!!text && (
          <Text size="secondary" tone="muted" numberOfLines={1}>
            {text}
          </Text>
        )}
      </View>
      {children}
    </View>
  );
}

/** What the next message will be, and the edits that have not taken effect. */
export function Notes({ composer }: { composer: ComposerState }): ReactNode {
  const strings = useStrings();
  const connected = useConnection().status === "connected";
  const { editing, replyTo, excess, denial, cancel } = composer;
  const subject = editing ?? replyTo;
  return (
    <>
      {denial?.reason === "slowMode" && <SlowMode denial={denial} />}
      {subject && (
        <Subject message={subject} editing={!!editing} onCancel={cancel} />
      )}
      {excess > 0 && (
        <Note danger icon="warning" title={strings.tooLong(excess)} />
      )}
      {composer.pendingEdits.map((edit) => (
        <Note
          key={edit.message.id}
          icon="clock"
          danger={!!edit.failure}
          title={pendingEditText(edit, connected, strings)}
          text={edit.text}
        >
          {!editing && (
            <IconButton
              icon="edit"
              label={strings.edit}
              onPress={() => composer.resumeEdit(edit)}
            />
          )}
          {editing?.id !== edit.message.id && (
            <IconButton
              icon="trash"
              label={strings.discard}
              onPress={() => composer.discardEdit(edit)}
            />
          )}
        </Note>
      ))}
    </>
  );
}

function Subject({
  message,
  editing,
  onCancel,
}: {
  message: Message;
  editing: boolean;
  onCancel: () => void;
}): ReactNode {
  const strings = useStrings();
  const author = useAuthor(message);
  return (
    <Note
      icon={editing ? "edit" : "reply"}
      title={editing ? strings.editing : strings.replyingTo(author)}
      text={usePreview(message).text}
    >
      <IconButton icon="close" label={strings.cancel} onPress={onCancel} />
    </Note>
  );
}

function SlowMode({ denial }: { denial: Denial }): ReactNode {
  const [, tick] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    const timer = setInterval(tick, 1000);
    return () => clearInterval(timer);
  }, []);
  return <Note icon="hourglass" title={denialText(denial, useStrings())} />;
}

/** Takes the place of the input, and says why the user cannot write. */
export function Denied({
  denial,
  text,
}: {
  denial: Denial;
  text: string;
}): ReactNode {
  const { strings, formats } = useConfig();
  return (
    <Text role="status" tone="muted" style={[layout.padded, layout.centerText]}>
      {denialText(denial, strings, formats)}
      {text.trim() !== "" && ` ${strings.draftKept}`}
    </Text>
  );
}

const styles = StyleSheet.create({
  note: {
    ...layout.line,
    gap: 10,
    paddingStart: 16,
    paddingEnd: 6,
    paddingTop: 6,
  },
});
