import { useId, useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import {
  useReactors,
  useReaders,
  useVoters,
} from "../hooks/actions/user-lists.js";
import type { Pages } from "../hooks/pages.js";
import { PagedList } from "../paged-list.js";
import { PersonRow } from "../people/person-row.js";
import type {
  MessageDialogProps,
  ReactorListProps,
  ReaderListProps,
} from "./props.js";

/** A dialog with who has reacted to a message, by emoji. */
export function ReactorList({
  conversation,
  message,
  emoji: first = "",
  onClose,
}: ReactorListProps): ReactNode {
  const strings = useStrings();
  const [chosen, choose] = useState(first);
  const { reactions } = message;
  const selected = Math.max(
    reactions.findIndex(({ emoji }) => emoji === chosen),
    0,
  );
  // The last reaction may be taken back while the dialog is open.
  const emoji = reactions[selected]?.emoji ?? (chosen || "👍");
  return (
    <UserTabs
      label={strings.reactorList}
      tabs={reactions.map(({ emoji, count }) => [emoji, count])}
      selected={selected}
      onSelect={(index) => choose(reactions[index]!.emoji)}
      users={useReactors(conversation, message, emoji)}
      onClose={onClose}
    />
  );
}

/** A dialog with who has read one of the user's messages, and who has not. */
export function ReaderList({
  conversation,
  message,
  receipt,
  onClose,
}: ReaderListProps): ReactNode {
  const strings = useStrings();
  const [selected, select] = useState(0);
  const unread = selected === 1;
  return (
    <UserTabs
      label={strings.readerList}
      // The audience includes those who have left, so it gives no count for the second list.
      tabs={[[strings.seen, receipt?.read], [strings.notSeen]]}
      selected={selected}
      onSelect={select}
      users={useReaders(conversation, message, { unread, receipt })}
      empty={unread ? strings.seenByAll : undefined}
      onClose={onClose}
    />
  );
}

/** A dialog with who has voted in a poll, by option. */
export function VoterList({
  conversation,
  message,
  onClose,
}: MessageDialogProps): ReactNode {
  const strings = useStrings();
  const { options = [], question } = message.poll ?? {};
  const counts = message.pollResults?.counts ?? [];
  const [selected, select] = useState(() =>
    Math.max(counts.indexOf(Math.max(...counts)), 0),
  );
  return (
    <UserTabs
      label={strings.voterList}
      caption={question}
      tabs={options.map((option, i) => [option, counts[i] ?? 0])}
      selected={selected}
      onSelect={select}
      users={useVoters(conversation, message, selected)}
      onClose={onClose}
    />
  );
}

function UserTabs({
  label,
  caption,
  tabs,
  selected,
  onSelect,
  users,
  empty,
  onClose,
}: {
  label: string;
  caption?: string;
  tabs: [name: string, count?: number][];
  selected: number;
  onSelect: (index: number) => void;
  users: Pages<string>;
  empty?: string;
  onClose: () => void;
}): ReactNode {
  const strings = useStrings();
  const heading = useId();
  return (
    <Dialog label={label} className="qr-user-tabs" onClose={onClose}>
      {caption && (
        <b id={heading} dir="auto">
          {caption}
        </b>
      )}
      <div
        className="qr-chips"
        role="group"
        aria-labelledby={caption && heading}
      >
        {tabs.map(([name, count], index) => (
          <button
            key={index}
            type="button"
            className="qr-chip"
            aria-pressed={index === selected}
            onClick={() => onSelect(index)}
          >
            <bdi>{name}</bdi> <span>{count}</span>
          </button>
        ))}
      </div>
      <PagedList
        {...users}
        label={tabs[selected]?.[0] ?? label}
        empty={empty ?? strings.nobodyYet}
        keyOf={(user) => user}
      >
        {(user) => <PersonRow user={user} />}
      </PagedList>
    </Dialog>
  );
}
