import { Kind, Role, communityOf, type Member } from "@quorate/client";
import {
  groupProperties,
  groupViewOf,
  useAction,
  useFeatures,
  useGroupActions,
  useMembers,
  useName,
  useRights,
  useUser,
} from "@quorate/react/internal";
import { FlashList } from "@shopify/flash-list";
import { useState, type ReactNode } from "react";
import { View } from "react-native";
import { useStrings } from "../config.js";
import { Identity } from "../people/identity.js";
import { MemberMenu } from "../people/member-menu.js";
import { UserPicker } from "../people/picker.js";
import { ReportSheet } from "../people/report.js";
import type { ScreenProps } from "../route.js";
import { Avatar, PersonAvatar } from "../ui/avatar.js";
import { Button } from "../ui/buttons.js";
import { ErrorNote, SearchField } from "../ui/fields.js";
import { Heading, Hint, Item } from "../ui/item.js";
import { layout } from "../ui/layout.js";
import { Screen, useNavigate } from "../ui/screen.js";
import { Confirm, Sheet, useOverlay } from "../ui/sheet.js";
import { Text } from "../ui/text.js";

interface Props {
  conversation: string;
}

/** A shorter list needs no search. */
const searchFrom = 10;

/** A group's details and members, with what the user may do about them. */
export function MembersScreen({
  conversation,
  ...props
}: ScreenProps & Props): ReactNode {
  return (
    <Screen key={conversation} {...props} title={useStrings().chatDetails}>
      <Members conversation={communityOf(conversation) ?? conversation} />
    </Screen>
  );
}

function Members({ conversation }: Props): ReactNode {
  const strings = useStrings();
  const room = useRights(conversation).info?.kind === Kind.ROOM;
  const [query, setQuery] = useState<string>();
  const { items, loading, error, loadMore } = useMembers(conversation, query);
  if (room) return <Details conversation={conversation} />;
  return (
    <FlashList
      data={items}
      keyExtractor={({ user }) => user}
      renderItem={({ item }) => (
        <MemberRow conversation={conversation} member={item} />
      )}
      maintainVisibleContentPosition={{ disabled: true }}
      keyboardShouldPersistTaps="handled"
      onEndReached={loadMore}
      ListHeaderComponent={
        <>
          <Details conversation={conversation} />
          <Heading>{strings.members}</Heading>
          {(query !== undefined || items.length >= searchFrom) && (
            <SearchField
              label={strings.searchMembers}
              value={query ?? ""}
              onChangeText={setQuery}
            />
          )}
        </>
      }
      ListEmptyComponent={
        error ? (
          <View style={layout.padded}>
            <ErrorNote error={error} />
          </View>
        ) : (
          <Hint>{strings[loading ? "loading" : "noSuchMembers"]}</Hint>
        )
      }
    />
  );
}

function Details({ conversation }: Props): ReactNode {
  const strings = useStrings();
  const navigate = useNavigate();
  const { show } = useOverlay();
  const features = useFeatures(conversation);
  const rights = useRights(conversation);
  const actions = useGroupActions(conversation);
  const { group, room, reportable, configurable } = groupViewOf(
    conversation,
    rights,
  );
  if (!group) return null;
  const { avatar, announcement } = groupProperties(rights.info);
  const name = rights.info?.name || strings.unnamedGroup;
  const exit = (action: string, question: string, run: () => unknown) => (
    <Item
      danger
      icon={run === actions.leave ? "close" : "trash"}
      label={action}
      onPress={() =>
        show(
          <Confirm
            {...{ action, question }}
            onConfirm={run}
            onDone={() => navigate?.({ screen: "chats" }, { reset: true })}
          />,
        )
      }
    />
  );
  return (
    <>
      <Identity
        avatar={
          <Avatar group id={conversation} name={name} url={avatar} size={88} />
        }
        name={name}
        lines={[announcement]}
      />
      {rights.may("invite") && (
        <Item
          icon="addPerson"
          label={strings.invitePeople}
          onPress={() => show(<AddMembers conversation={conversation} />)}
        />
      )}
      {configurable && navigate && (
        <Item
          icon="settings"
          label={room ? strings.roomSettings : strings.groupSettings}
          onPress={() => navigate({ screen: "groupSettings", conversation })}
        />
      )}
      {reportable && features.report && (
        <Item
          icon="flag"
          label={strings.reportGroupTitle}
          onPress={() =>
            show(<ReportSheet target={{ conversation, id: "" }} />)
          }
        />
      )}
      {rights.denial("leave")?.reason === "ownerStays" && (
        <Item
          icon="close"
          label={strings.leave}
          detail={strings.deniedOwnerStays}
        />
      )}
      {rights.may("leave") &&
        exit(strings.leave, strings.confirmLeave, actions.leave)}
      {rights.may("destroy") &&
        exit(
          room ? strings.deleteRoom : strings.dissolve,
          room ? strings.confirmDeleteRoom : strings.confirmDissolve,
          actions.dissolve,
        )}
    </>
  );
}

function MemberRow({
  conversation,
  member,
}: Props & { member: Member }): ReactNode {
  const strings = useStrings();
  const { show } = useOverlay();
  const { user, nickname, role, title } = member;
  const name = useName(user);
  const rank =
    role === Role.OWNER
      ? strings.owner
      : role === Role.MANAGER && strings.manager;
  return (
    <Item
      label={nickname || name}
      detail={user === useUser() ? strings.you : ""}
      leading={<PersonAvatar user={user} />}
      trailing={
        <Text size="secondary" tone="muted">
          {[rank, title].filter(Boolean).join(" · ")}
        </Text>
      }
      onPress={() => show(<MemberMenu {...{ conversation, member }} />)}
    />
  );
}

function AddMembers({ conversation }: Props): ReactNode {
  const strings = useStrings();
  const { close } = useOverlay();
  const { add } = useGroupActions(conversation);
  const { busy, error, run } = useAction();
  const [users, setUsers] = useState<string[]>([]);
  return (
    <Sheet
      title={strings.invitePeople}
      footer={
        <>
          <ErrorNote error={error} />
          <Button
            primary
            label={strings.add}
            disabled={busy || users.length === 0}
            onPress={() => run(() => add(users), close)}
          />
        </>
      }
    >
      <UserPicker value={users} onChange={setUsers} />
    </Sheet>
  );
}
