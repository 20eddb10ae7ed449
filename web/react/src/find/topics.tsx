import type { Topic } from "@quorate/client";
import { useEffect, useRef, useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Confirm, Menu, MenuItem } from "../dialog.js";
import { isQuiet, useBadge } from "../headless/chats.js";
import { usePreview } from "../headless/preview.js";
import { useAuthor } from "../headless/sender.js";
import { useChat } from "../hooks/chats.js";
import { useTopicActions, useTopics } from "../hooks/find/topics.js";
import { useRights } from "../hooks/people/rights.js";
import { useSession } from "../hooks/provider.js";
import { useUnsentWork } from "../hooks/unsent-work.js";
import { Icon, IconButton } from "../icon.js";
import { useNavigation } from "../navigation.js";
import { PagedList } from "../paged-list.js";
import { NameDialog } from "./name-dialog.js";
import type { TopicListProps } from "./props.js";
import { UnreadMarks } from "./unread-marks.js";

/** A community's own messages and its topics, as a row of buttons. */
export function TopicBar(props: TopicListProps): ReactNode {
  const { community, selected, onSelect } = props;
  const { strings, TopicList } = useConfig();
  const { openPanel } = useNavigation();
  const { topics } = useTopics(community);
  const chat = useChat(community);
  const work = useUnsentWork(community, "");
  const strip = useRef<HTMLDivElement>(null);
  const known = topics.some(
    ({ conversation }) => conversation!.id === selected,
  );
  useEffect(() => {
    const element = strip.current!;
    const current = element.querySelector("[aria-current=true]");
    if (!current) return;
    const [view, own] = [element, current].map((one) =>
      one.getBoundingClientRect(),
    ) as [DOMRect, DOMRect];
    element.scrollLeft += own.x - view.x - (view.width - own.width) / 2;
  }, [known, selected]);
  const button = (id: string, name: string, marks: ReactNode) => (
    <button
      key={id}
      type="button"
      className="qr-filter"
      aria-current={id === selected}
      onClick={() => onSelect(id)}
    >
      <bdi>{name}</bdi>
      {marks}
    </button>
  );
  return (
    <div className="qr-topic-bar" role="group" aria-label={strings.topics}>
      <div ref={strip} className="qr-filters">
        {button(
          community,
          strings.generalTopic,
          chat && selected !== community && (
            <UnreadMarks
              unsent={work?.state}
              unread={Number(chat.unread)}
              mentioned={chat.mentions.length > 0}
              muted={isQuiet(chat)}
            />
          ),
        )}
        {topics.map((topic) =>
          button(
            topic.conversation!.id,
            `# ${topic.conversation!.name}`,
            <TopicMarks topic={topic} selected={selected} />,
          ),
        )}
      </div>
      {openPanel && (
        <IconButton
          icon="resultList"
          label={strings.allTopics}
          onClick={() =>
            openPanel({
              key: "topics",
              title: strings.topics,
              content: <TopicList {...props} />,
            })
          }
        />
      )}
    </div>
  );
}

function TopicMarks({
  topic,
  selected,
}: {
  topic: Topic;
  selected?: string;
}): ReactNode {
  const unread = useBadge(topic, topic.conversation!.id === selected);
  const { id } = topic.conversation!;
  const work = useUnsentWork(id);
  return (
    <UnreadMarks
      unsent={id === selected ? undefined : work?.state}
      unread={unread}
      mentioned={(unread > 0 && topic.mentioned) || topic.mentionedThreads > 0}
      threads={topic.unreadThreads}
      muted={isQuiet(topic)}
    />
  );
}

type Editing = { kind: "create" } | { kind: "rename" | "delete"; topic: Topic };

/** A community's topics with their last messages. Those who may can create, rename and delete them. */
export function TopicList({
  community,
  selected,
  onSelect,
}: TopicListProps): ReactNode {
  const { strings } = useConfig();
  const { report } = useSession();
  const { closePanel } = useNavigation();
  const { topics, loading, error } = useTopics(community);
  const { create, rename, remove } = useTopicActions(community);
  const rights = useRights(community);
  const [editing, setEditing] = useState<Editing>();
  const close = () => setEditing(undefined);
  const mayManage = rights.may("topics");
  const edited = editing && "topic" in editing && editing.topic.conversation;
  return (
    <>
      {mayManage && (
        <button
          type="button"
          className="qr-button qr-new-topic"
          onClick={() => setEditing({ kind: "create" })}
        >
          {strings.newTopic}
        </button>
      )}
      <PagedList
        items={topics}
        loading={loading}
        error={error}
        label={strings.topics}
        empty={strings.noTopics}
        keyOf={({ conversation }) => conversation!.id}
      >
        {(topic) => (
          <div className="qr-topic">
            <TopicRow
              topic={topic}
              selected={selected}
              onSelect={(id) =>
                id === selected ? closePanel?.() : onSelect(id)
              }
            />
            {(mayManage || rights.may("change")) && (
              <Menu icon="more" label={strings.topicOptions}>
                {rights.may("change") && (
                  <MenuItem
                    icon="edit"
                    label={strings.renameTopic}
                    onClick={() => setEditing({ kind: "rename", topic })}
                  />
                )}
                {mayManage && (
                  <MenuItem
                    icon="trash"
                    label={strings.deleteTopic}
                    danger
                    onClick={() => setEditing({ kind: "delete", topic })}
                  />
                )}
              </Menu>
            )}
          </div>
        )}
      </PagedList>
      {editing?.kind === "create" && (
        <NameDialog
          label={strings.newTopic}
          onSubmit={(name) => create(name).then(onSelect)}
          onClose={close}
        />
      )}
      {edited && editing.kind === "rename" && (
        <NameDialog
          label={strings.renameTopic}
          initial={edited.name}
          onSubmit={(name) => rename(edited.id, name)}
          onClose={close}
        />
      )}
      {edited && editing.kind === "delete" && (
        <Confirm
          action={strings.deleteTopic}
          question={strings.confirmDeleteTopic(edited.name)}
          onConfirm={() =>
            void remove(edited.id).then(
              () => edited.id === selected && onSelect(community),
              report,
            )
          }
          onClose={close}
        />
      )}
    </>
  );
}

function TopicRow({
  topic,
  selected,
  onSelect,
}: Omit<TopicListProps, "community"> & { topic: Topic }): ReactNode {
  const { formats } = useConfig();
  const { id, name } = topic.conversation!;
  const { last } = topic;
  const { text, dir } = usePreview(last);
  const author = useAuthor(last);
  return (
    <button
      type="button"
      className="qr-row"
      aria-current={id === selected}
      onClick={() => onSelect(id)}
    >
      <Icon name="topic" />
      <span className="qr-row-body">
        <span className="qr-line">
          <b dir="auto">{name}</b>
          {last && <small>{formats.recent(last.timestampMillis)}</small>}
        </span>
        <span className="qr-line">
          <span className="qr-preview" dir={dir}>
            {author && (
              <span>
                <bdi>{author}</bdi>:{" "}
              </span>
            )}
            <span>{text}</span>
          </span>
          <TopicMarks topic={topic} selected={selected} />
        </span>
      </span>
    </button>
  );
}
