import { communityOf } from "@quorate/client";
import { useSyncExternalStore, type ReactNode } from "react";
import { ChatAvatar } from "../chat-row/avatar.js";
import { WorkPreview } from "../chat-row/preview.js";
import { useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import { titleOf } from "../headless/chats.js";
import { useChat } from "../hooks/chats.js";
import { emptyDraft } from "../hooks/compose/content.js";
import { useSession } from "../hooks/provider.js";
import type { UnsentWork } from "../hooks/unsent-work-list.js";
import { IconButton } from "../icon.js";
import { useNavigation, type MessageTarget } from "../navigation.js";
import { TopicName } from "./message-row.js";

type Open = (conversation: string, at?: MessageTarget) => void;

/** Lists the places that have refused messages. */
export function RefusedDialog({
  onSelect,
  onClose,
}: {
  onSelect: (conversation: string) => void;
  onClose: () => void;
}): ReactNode {
  const open: Open = useNavigation().openChat ?? onSelect;
  return (
    <Dialog label={useStrings().refusedMessages} onClose={onClose}>
      <UnsentList
        filter={({ state }) => state === "refused"}
        onSelect={(...place) => {
          onClose();
          open(...place);
        }}
      />
    </Dialog>
  );
}

/** Lists unsent work. Each row leads to its place. */
export function UnsentList({
  filter,
  onSelect,
}: {
  filter: (work: UnsentWork) => boolean;
  onSelect: Open;
}): ReactNode {
  const { unsentWork } = useSession();
  const all = useSyncExternalStore(unsentWork.subscribe, unsentWork.get);
  return (
    <div className="qr-work-list">
      {all.filter(filter).map((work) => (
        <WorkRow
          key={`${work.state} ${work.thread} ${work.conversation}`}
          work={work}
          onSelect={onSelect}
        />
      ))}
    </div>
  );
}

function WorkRow({
  work,
  onSelect,
}: {
  work: UnsentWork;
  onSelect: Open;
}): ReactNode {
  const strings = useStrings();
  const { drafts, pendingFiles } = useSession();
  const { conversation, thread, state } = work;
  const community = communityOf(conversation);
  const chat = useChat(community ?? conversation);
  // Where the user may no longer write, there is no input to empty.
  const discard = () => {
    drafts.update(conversation, thread, emptyDraft);
    for (const { id } of pendingFiles.of(conversation, thread))
      pendingFiles.remove(id);
  };
  return (
    <div>
      <button
        type="button"
        className="qr-row"
        onClick={() =>
          onSelect(conversation, thread ? { id: thread, thread } : undefined)
        }
      >
        {chat && <ChatAvatar chat={chat} />}
        <span className="qr-row-body">
          <b dir="auto">
            <span>
              {chat
                ? titleOf(chat, strings)
                : chat === null && strings.unlistedChat}
            </span>
            {community && <TopicName topic={conversation} />}
          </b>
          <WorkPreview work={work} />
        </span>
      </button>
      {state === "draft" && (
        <IconButton icon="trash" label={strings.discard} onClick={discard} />
      )}
    </div>
  );
}
