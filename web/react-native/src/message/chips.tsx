import type { Message, Unsent } from "@quorate/client";
import {
  errorText,
  unsentLabels,
  useConnection,
  useEditUnsent,
  useFeatures,
  useMessageActions,
  useRights,
  useThreadUnread,
  useUnsentActions,
  useUnsentWork,
  useUploadProgress,
} from "@quorate/react/internal";
import type { ReactNode } from "react";
import { StyleSheet, View } from "react-native";
import { useStrings } from "../config.js";
import { Badge } from "../ui/badge.js";
import { Chip } from "../ui/buttons.js";
import { layout } from "../ui/layout.js";
import { Progress } from "../ui/progress.js";
import { useNavigate } from "../ui/screen.js";
import { Text } from "../ui/text.js";

interface ChipsProps {
  conversation: string;
  message: Message;
}

/** What is below a sent message: reactions, the thread, and the button that stops a stream. */
export function Chips({ conversation, message }: ChipsProps): ReactNode {
  const strings = useStrings();
  const features = useFeatures(conversation);
  const mayReact = useRights(conversation).may("react");
  const { stop, toggleReaction } = useMessageActions(conversation, message);
  const unsent = useUnsentWork(conversation, message.id)?.state;
  const replies = Number(message.threadSummary?.replies ?? 0);
  const reactions = features.reactions ? message.reactions : [];
  const threaded = features.threads && (replies > 0 || !!unsent);
  if (reactions.length === 0 && !threaded && !message.streaming) return null;
  return (
    <View style={layout.wrap}>
      {reactions.map(({ emoji, count, own }) => (
        <Chip
          key={emoji}
          label={`${emoji} ${count}`}
          selected={own}
          disabled={!mayReact}
          onPress={() => toggleReaction(emoji)}
        />
      ))}
      {threaded && (
        <ThreadChip
          conversation={conversation}
          message={message}
          label={[
            replies > 0 && strings.replies(replies),
            unsent && strings[unsentLabels[unsent]],
          ]
            .filter(Boolean)
            .join(" · ")}
        />
      )}
      {message.streaming && <Chip label={strings.stop} onPress={stop} />}
    </View>
  );
}

function ThreadChip({
  conversation,
  message: { id: thread },
  label,
}: ChipsProps & { label: string }): ReactNode {
  const strings = useStrings();
  const navigate = useNavigate();
  const { unread } = useThreadUnread(conversation, thread);
  return (
    <Chip
      icon="chat"
      label={label}
      disabled={!navigate}
      onPress={() => navigate?.({ screen: "thread", conversation, thread })}
    >
      {unread > 0 && <Badge value={unread} label={strings.unread(unread)} />}
    </Chip>
  );
}

/** What is below an unsent message: its progress or why it was refused, and what the user can do about it. */
export function UnsentChips({ unsent }: { unsent: Unsent }): ReactNode {
  const strings = useStrings();
  const { clientId, failure, files } = unsent;
  const { retry, discard } = useUnsentActions(unsent);
  const edit = useEditUnsent(unsent);
  const progress = useUploadProgress(clientId);
  const offline = useConnection().status !== "connected";
  if (!failure && !offline && !files?.length) return null;
  return (
    <>
      {failure && (
        <Text role="alert" size="small" tone="danger">
          {strings.notSent(errorText(failure, strings))}
        </Text>
      )}
      <View style={layout.wrap}>
        {!failure && !offline && progress !== undefined && (
          <View style={styles.progress}>
            <Progress label={strings.sending} value={progress} />
          </View>
        )}
        {failure && <Chip label={strings.retry} onPress={retry} />}
        {edit && <Chip label={strings.edit} onPress={edit} />}
        <Chip label={strings.discard} onPress={discard} />
      </View>
    </>
  );
}

const styles = StyleSheet.create({ progress: { width: 100 } });
