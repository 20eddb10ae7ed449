import { Relation, type Chat, type Person } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import { titleOf } from "../headless/chats.js";
import { useChatSearch } from "../hooks/find/chat-search.js";
import { useChats } from "../hooks/chats.js";
import { useClient } from "../hooks/provider.js";
import { useAction } from "../hooks/people/action.js";
import { nameOf } from "../hooks/people/contact.js";
import { useContacts } from "../hooks/people/requests.js";
import { Icon } from "../icon.js";
import { PagedList } from "../paged-list.js";
import { ErrorNote } from "../people/form.js";
import { ChatLabel, PersonLabel } from "./found-row.js";
import type { ChatPickerProps } from "./props.js";
import { SearchField } from "./search-field.js";

type Choice = Chat | Person;

const isChat = (choice: Choice): choice is Chat => "conversation" in choice;
/** A person and their direct chat are the same choice. */
const keyOf = (choice: Choice) =>
  isChat(choice) && !choice.peer
    ? `chat ${choice.conversation}`
    : `user ${isChat(choice) ? choice.peer : choice.user}`;

/** Returns the chats, and then the people who have no direct chat among them. */
function merge(chats: readonly Chat[], people: readonly Person[]): Choice[] {
  const peers = new Set(chats.map(({ peer }) => peer));
  return [...chats, ...people.filter(({ user }) => !peers.has(user))];
}

/** A dialog in which the user chooses chats or people. */
export function ChatPicker({
  label,
  action,
  max = 20,
  onPick,
  onClose,
  children,
}: ChatPickerProps): ReactNode {
  const strings = useStrings();
  const client = useClient();
  const [query, setQuery] = useState("");
  const [chosen, setChosen] = useState<readonly Choice[]>([]);
  const { busy, error, run } = useAction();
  const list = useChats();
  const found = useChatSearch(query);
  const friends = useContacts(Relation.FRIENDS);
  const results = query.trim()
    ? {
        ...found,
        items: merge(found.chats, found.people),
        more: false,
      }
    : {
        items: merge(list.chats, list.more ? [] : friends.items),
        loading: !list.current,
        more: list.more || friends.more,
      };
  const toggle = (choice: Choice) => {
    const others = chosen.filter((one) => keyOf(one) !== keyOf(choice));
    if (others.length < chosen.length) setChosen(others);
    else setChosen(max === 1 ? [choice] : [...chosen, choice]);
  };
  const pick = async () => {
    const conversations = await Promise.all(
      chosen.map(async (choice) =>
        isChat(choice)
          ? choice.conversation
          : (await client.call("openPair", { user: choice.user })).id,
      ),
    );
    await onPick(conversations);
    onClose();
  };
  const titles = chosen.map((one) =>
    isChat(one) ? titleOf(one, strings) : nameOf(one),
  );
  return (
    <Dialog label={label} className="qr-chat-picker" onClose={onClose}>
      <SearchField
        label={strings.searchChatsAndPeople}
        value={query}
        onChange={setQuery}
      />
      <div className="qr-column">
        <PagedList<Choice>
          key={query}
          {...results}
          label={strings.chats}
          loadMore={list.more ? list.loadMore : friends.loadMore}
          empty={query.trim() ? strings.nothingFound : strings.noChats}
          note={found.partial ? strings.moreMatches : undefined}
          keyOf={keyOf}
        >
          {(choice) => {
            const checked = chosen.some((one) => keyOf(one) === keyOf(choice));
            return (
              <button
                type="button"
                className="qr-row qr-choice"
                role="checkbox"
                aria-checked={checked}
                disabled={!checked && max > 1 && chosen.length >= max}
                onClick={() => toggle(choice)}
              >
                {isChat(choice) ? (
                  <ChatLabel chat={choice} query={query} />
                ) : (
                  <PersonLabel person={choice} query={query} />
                )}
                <span className="qr-choice-mark">
                  <Icon name="check" />
                </span>
              </button>
            );
          }}
        </PagedList>
      </div>
      {children}
      <ErrorNote error={error} />
      <div className="qr-buttons">
        <small className="qr-chosen" role="status">
          {max > 1 && chosen.length >= max
            ? strings.chosenLimit(max)
            : titles.join(", ")}
        </small>
        <button
          type="button"
          className="qr-button qr-primary"
          disabled={busy || chosen.length === 0}
          onClick={() => run(pick)}
        >
          {action}
        </button>
      </div>
    </Dialog>
  );
}
