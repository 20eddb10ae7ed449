import {
  maxPollOptions,
  usePollEditor,
  type PollProblem,
} from "@quorate/react/internal";
import { useState, type ReactNode } from "react";
import { View } from "react-native";
import { useStrings } from "../config.js";
import { Button } from "../ui/buttons.js";
import { Field, Input, Toggle } from "../ui/fields.js";
import { layout } from "../ui/layout.js";
import { Sheet, useOverlay } from "../ui/sheet.js";
import { Text } from "../ui/text.js";
import type { Place } from "./composer.js";

/** Writes a poll. There is always one more field than the options so far. */
export function PollEditor({ conversation, thread }: Place): ReactNode {
  const strings = useStrings();
  const { close } = useOverlay();
  const { draft, update, submit } = usePollEditor(conversation, thread);
  const [problem, setProblem] = useState<PollProblem>();
  if (!draft) return null;
  const filled = draft.options.findLastIndex(Boolean) + 1;
  const options = Array.from(
    { length: Math.min(Math.max(filled + 1, 2), maxPollOptions) },
    (_, i) => draft.options[i] ?? "",
  );
  const send = () => {
    const found = submit();
    if (found) setProblem(found);
    else close();
  };
  return (
    <Sheet title={strings.pollNew}>
      <View style={layout.padded}>
        <Field
          label={strings.pollQuestion}
          value={draft.question}
          onChangeText={(question) => update({ question })}
        />
        {options.map((option, i) => (
          <Input
            key={i}
            label={strings.pollOption(i + 1)}
            value={option}
            onChangeText={(text) =>
              update({
                options: options.map((old, j) => (j === i ? text : old)),
              })
            }
          />
        ))}
        <Toggle
          label={strings.multipleChoice}
          value={draft.multiple}
          onChange={(multiple) => update({ multiple })}
        />
        <Toggle
          label={strings.anonymous}
          value={draft.anonymous}
          onChange={(anonymous) => update({ anonymous })}
        />
        {problem && (
          <Text role="alert" tone="danger">
            {strings.pollProblems[problem.kind]}
          </Text>
        )}
        <Button primary label={strings.pollSend} onPress={send} />
      </View>
    </Sheet>
  );
}
