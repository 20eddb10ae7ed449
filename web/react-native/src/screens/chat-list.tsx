import {
  useArchivedChats,
  useChats,
  useFeatures,
} from "@quorate/react/internal";
import { FlashList } from "@shopify/flash-list";
import { useContext, useMemo, useState, type ReactNode } from "react";
import { ChatRow } from "../chat-list/row.js";
import { SearchResults } from "../chat-list/search.js";
import { PushDeniedContext, useStrings } from "../config.js";
import type { ScreenProps } from "../route.js";
import { useBackButton } from "../ui/back-button.js";
import { Banner } from "../ui/banners.js";
import { IconButton } from "../ui/buttons.js";
import { SearchField } from "../ui/fields.js";
import { Hint, Item } from "../ui/item.js";
import { Screen, useIsVisible } from "../ui/screen.js";

/** The user's chats, with search, drafts, swipe actions and the archive. `actions` are more buttons for the header. */
export function ChatListScreen({
  actions,
  ...props
}: ScreenProps & { actions?: ReactNode }): ReactNode {
  const strings = useStrings();
  const features = useFeatures();
  const { navigate } = props;
  const [text, setText] = useState("");
  const [dismissed, setDismissed] = useState(false);
  const pushDenied = useContext(PushDeniedContext);
  return (
    <Screen
      {...props}
      title={strings.chats}
      appActions={actions}
      actions={
        navigate &&
        features.newChat && (
          <IconButton
            icon="compose"
            label={strings.newChat}
            onPress={() => navigate({ screen: "newChat" })}
          />
        )
      }
    >
      {pushDenied && !dismissed && (
        <Banner
          settings
          text={strings.permissionDenied.notifications}
          onClose={() => setDismissed(true)}
        />
      )}
      {features.search && (
        <SearchField
          label={strings.searchEverything}
          value={text}
          onChangeText={setText}
        />
      )}
      {text.trim() ? <SearchResults text={text} /> : <Chats />}
    </Screen>
  );
}

function Chats(): ReactNode {
  const strings = useStrings();
  const list = useChats();
  const archive = useArchivedChats();
  const hasArchive = archive.items.length > 0;
  const [wanted, setInArchive] = useState(false);
  if (wanted && !hasArchive && !archive.loading) setInArchive(false);
  const inArchive = wanted && hasArchive;
  const visible = useIsVisible();
  useBackButton(inArchive && visible ? () => setInArchive(false) : undefined);
  const outside = useMemo(
    () => list.chats.filter((chat) => !chat.archived),
    [list.chats],
  );
  return (
    <>
      {hasArchive && (
        <Item
          icon={inArchive ? "back" : "archive"}
          label={strings.archived}
          aria-expanded={inArchive}
          onPress={() => setInArchive(!inArchive)}
        />
      )}
      <FlashList
        key={`${inArchive}`}
        data={inArchive ? archive.items : outside}
        keyExtractor={({ conversation }) => conversation}
        renderItem={({ item }) => <ChatRow chat={item} />}
        // A chat that moves to the top must show there, not above the screen.
        maintainVisibleContentPosition={{ disabled: true }}
        keyboardShouldPersistTaps="handled"
        onEndReached={(inArchive ? archive : list).loadMore}
        ListEmptyComponent={
          hasArchive ? null : (
            <Hint>{strings[list.current ? "noChats" : "loading"]}</Hint>
          )
        }
      />
    </>
  );
}
