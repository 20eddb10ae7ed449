import type { Message, Poll } from "@quorate/client";
import { pollNoteOf, usePoll } from "@quorate/react/internal";
import type { ReactNode } from "react";
import { Pressable, StyleSheet, View } from "react-native";
import { useConfig } from "../config.js";
import { Chip } from "../ui/buttons.js";
import { Icon } from "../ui/icon.js";
import { layout, touchSize } from "../ui/layout.js";
import { Progress } from "../ui/progress.js";
import { Confirm, useOverlay } from "../ui/sheet.js";
import { Text } from "../ui/text.js";

/** A poll with its results. Choosing an option again retracts it. */
export function PollView({
  conversation,
  message,
  poll,
}: {
  conversation: string;
  message: Message;
  poll: Poll;
}): ReactNode {
  const { strings, formats, theme } = useConfig();
  const { accentText, muted } = theme.colors;
  const { show } = useOverlay();
  const state = usePoll(conversation, message);
  const { own, counts, voters } = state;
  const close = () =>
    show(
      <Confirm
        question={strings.pollConfirmClose}
        action={strings.pollClose}
        onConfirm={state.close}
      />,
    );
  return (
    <View style={styles.poll}>
      <Text bold>{poll.question}</Text>
      {poll.options.map((option, i) => (
        <Pressable
          key={i}
          role={poll.multiple ? "checkbox" : "radio"}
          aria-label={`${option}, ${strings.votes(counts[i] ?? 0)}`}
          aria-checked={own.includes(i)}
          disabled={!state.mayVote}
          style={styles.option}
          onPress={() => state.toggle(i)}
        >
          <View style={layout.line}>
            <View
              style={[
                styles.mark,
                { borderColor: muted, borderRadius: poll.multiple ? 5 : 10 },
              ]}
            >
              {own.includes(i) && (
                <Icon name="check" size={16} color={accentText} />
              )}
            </View>
            <Text style={layout.fill}>{option}</Text>
            <Text tone="muted">{counts[i] ?? 0}</Text>
          </View>
          <Progress value={(counts[i] ?? 0) / voters} />
        </Pressable>
      ))}
      <Text size="small" tone="muted">
        {pollNoteOf(poll, state, strings, formats)}
      </Text>
      {state.mayClose && (
        <View style={layout.line}>
          <Chip label={strings.pollClose} onPress={close} />
        </View>
      )}
    </View>
  );
}

const styles = StyleSheet.create({
  poll: { width: 260, maxWidth: "100%", gap: 4 },
  option: { minHeight: touchSize, justifyContent: "center", gap: 6 },
  mark: { ...layout.center, width: 20, height: 20, borderWidth: 1.5 },
});
