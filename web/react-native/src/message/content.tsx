import type { Message, Unsent } from "@quorate/client";
import {
  MessageBoundary,
  callSummary,
  contentOf,
  isMarkdown,
  isPicture,
  sourceOf,
  useOutbox,
  useUser,
  type TypedContent,
} from "@quorate/react/internal";
import { Suspense, useCallback, type ReactNode } from "react";
import { StyleSheet, View } from "react-native";
import { useConfig } from "../config.js";
import { Text } from "../ui/text.js";
import { Attachment, LocalFile } from "./attachment.js";
import { Markdown } from "./markdown.js";
import { PollView } from "./poll.js";
import { MessageText } from "./text.js";

interface ContentProps {
  conversation: string;
  message: Message;
  /** Set while the message is in the outbox. */
  unsent?: Unsent;
  onLongPress?: () => void;
}

/** What is inside a message's bubble. */
export function Content(props: ContentProps): ReactNode {
  const { conversation, message } = props;
  const { strings } = useConfig();
  const user = useUser();
  const { id, recalled, call, poll, elements, streaming } = message;
  if (recalled) return <Text tone="muted">{strings.recalled}</Text>;
  if (call) return <Text>{callSummary(call, strings, user)}</Text>;
  // The keys keep a reused row from showing another message's state.
  if (poll) return <PollView key={id} {...{ conversation, message, poll }} />;
  const text = sourceOf(message);
  const plain = elements.every(({ what }) => what.case === "text");
  if (!plain) return <Elements key={id} {...props} />;
  if (text === undefined)
    return <Text tone="muted">{strings.unsupported}</Text>;
  if (isMarkdown(message))
    return <Markdown key={id} text={text} streaming={streaming} />;
  return <MessageText message={message} text={text} />;
}

function Elements({
  conversation,
  message,
  unsent,
  onLongPress,
}: ContentProps): ReactNode {
  const { messageTypes, locale } = useConfig();
  const parts = contentOf(message, messageTypes, locale);
  const files = unsent?.files ?? [];
  const pictured = parts.map(
    ({ element }, i) =>
      element.what.case === "image" || isPicture(files[i]?.type ?? ""),
  );
  const tile = pictured.filter(Boolean).length > 1;
  const views = parts.map(({ element, typed }, i) => {
    if (files[i]) return <Outgoing key={i} unsent={unsent!} {...{ i, tile }} />;
    if (typed) return <Typed key={i} {...{ conversation, message, typed }} />;
    if (element.what.case === "text")
      return (
        <MessageText key={i} message={message} text={element.what.value} />
      );
    return (
      <Attachment key={i} {...{ conversation, element, tile, onLongPress }} />
    );
  });
  if (!tile) return views;
  return (
    <>
      <View style={styles.album}>{views.filter((_, i) => pictured[i])}</View>
      {views.filter((_, i) => !pictured[i])}
    </>
  );
}

/** An element of one of the app's message types. While its view loads, or if it throws, the summary stands in. */
function Typed({
  typed: { type, data, summary },
  ...props
}: Pick<ContentProps, "conversation" | "message"> & {
  typed: TypedContent;
}): ReactNode {
  const plain = <Text>{summary}</Text>;
  if (!type.View) return plain;
  return (
    <MessageBoundary version={data} fallback={plain}>
      <Suspense fallback={plain}>
        <type.View {...props} data={data} />
      </Suspense>
    </MessageBoundary>
  );
}

function Outgoing({
  unsent: { clientId, files },
  i,
  tile,
}: {
  unsent: Unsent;
  i: number;
  tile: boolean;
}): ReactNode {
  const outbox = useOutbox();
  const read = useCallback(
    () => outbox.bytes(clientId, i),
    [outbox, clientId, i],
  );
  return (
    <LocalFile id={`${clientId} ${i}`} file={files![i]!} {...{ tile, read }} />
  );
}

const styles = StyleSheet.create({
  album: { flexDirection: "row", flexWrap: "wrap", gap: 4, width: 228 },
});
