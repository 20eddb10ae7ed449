import type { Message, Person } from "@quorate/client";
import {
  nameOf,
  titleOf,
  useChat,
  useChatSearch,
  useContactActions,
  useMessageLine,
  useSearch,
  useSession,
} from "@quorate/react/internal";
import { FlashList } from "@shopify/flash-list";
import type { ReactElement, ReactNode } from "react";
import { View } from "react-native";
import { useConfig, useStrings } from "../config.js";
import { ChatAvatar, PersonAvatar } from "../ui/avatar.js";
import { ErrorNote } from "../ui/fields.js";
import { Heading, Hint, Item } from "../ui/item.js";
import { layout } from "../ui/layout.js";
import { useNavigate } from "../ui/screen.js";
import { Text } from "../ui/text.js";
import { ChatRow } from "./row.js";

/** The chats, people and messages that match a text. */
export function SearchResults({ text }: { text: string }): ReactNode {
  const strings = useStrings();
  const names = useChatSearch(text);
  const messages = useSearch(text);
  const section = (title: string, rows: ReactElement[]) =>
    rows.length > 0 ? [<Heading key={title}>{title}</Heading>, ...rows] : [];
  const people = names.people.filter(
    ({ user }) => !names.chats.some(({ peer }) => peer === user),
  );
  const rows = [
    ...section(
      strings.chats,
      names.chats.map((chat) => (
        <ChatRow key={chat.conversation} chat={chat} />
      )),
    ),
    ...section(
      strings.foundPeople,
      people.map((one) => <FoundPerson key={`@${one.user}`} person={one} />),
    ),
    ...section(
      strings.messages,
      messages.items.map((one) => <FoundMessage key={one.id} message={one} />),
    ),
  ];
  const error = names.error ?? messages.error;
  const loading = names.loading || messages.loading;
  return (
    <FlashList
      data={rows}
      renderItem={({ item }) => item}
      keyExtractor={({ key }) => key!}
      maintainVisibleContentPosition={{ disabled: true }}
      keyboardShouldPersistTaps="handled"
      keyboardDismissMode="on-drag"
      onEndReached={messages.loadMore}
      ListEmptyComponent={
        error ? null : (
          <Hint>{strings[loading ? "loading" : "nothingFound"]}</Hint>
        )
      }
      ListFooterComponent={
        <View style={layout.padded}>
          <ErrorNote error={error} />
          {names.partial && <Text tone="muted">{strings.moreMatches}</Text>}
        </View>
      }
    />
  );
}

function FoundPerson({ person }: { person: Person }): ReactNode {
  const navigate = useNavigate();
  const { report } = useSession();
  const { openChat } = useContactActions(person.user);
  return (
    <Item
      label={nameOf(person)}
      leading={<PersonAvatar user={person.user} />}
      onPress={() =>
        void openChat().then(
          (conversation) =>
            navigate?.({ screen: "conversation", conversation }),
          report,
        )
      }
    />
  );
}

function FoundMessage({ message }: { message: Message }): ReactNode {
  const { strings, formats } = useConfig();
  const navigate = useNavigate();
  const { conversation, thread, id } = message;
  const chat = useChat(conversation);
  const { label, text } = useMessageLine(message, !!chat?.peer);
  const target = { conversation, message: id };
  return (
    <Item
      label={chat ? titleOf(chat, strings) : ""}
      detail={label ? `${label}: ${text}` : text}
      leading={chat && <ChatAvatar chat={chat} />}
      trailing={
        <Text size="small" tone="muted">
          {formats.recent(message.timestampMillis)}
        </Text>
      }
      onPress={() =>
        navigate?.(
          thread
            ? { screen: "thread", thread, ...target }
            : { screen: "conversation", ...target },
        )
      }
    />
  );
}
