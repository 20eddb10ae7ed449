import { codeOf, errorOf, type Topic } from "@quorate/client";
import { useMemo } from "react";
import { followLog } from "../follow-log.js";
import { useClient } from "../provider.js";
import { readPages } from "./read-pages.js";
import { sharedQuery, type Query } from "./shared-query.js";

/** The topics of a community. */
export interface Topics {
  /** The oldest first. */
  topics: readonly Topic[];
  loading: boolean;
  error?: Error;
}

/** Changes the topics of a community. A refusal rejects the promise. */
export interface TopicActions {
  /** Returns the new topic's id. */
  create: (name: string) => Promise<string>;
  rename: (topic: string, name: string) => Promise<void>;
  remove: (topic: string) => Promise<void>;
}

/** A community has at most 200 topics. */
const maxPages = 20;
const noTopics: readonly Topic[] = [];

const lastMillis = ({ last }: Topic) => Number(last?.timestampMillis ?? 0);
const newestFirst = (topics: readonly Topic[]) =>
  [...topics].sort((a, b) => lastMillis(b) - lastMillis(a));

/** Subscribes to the most recently active topics. The others are read again when the community's chat changes. */
const topicsQuery =
  (subscriptions: number): Query<Topic[]> =>
  ({ session: { client, user, report }, reload, signal, keep }, community) => {
    const followed = new Map<string, AbortController>();
    let ids: string[] = [];
    const follow = (wanted: string[]) => {
      for (const [id, following] of followed)
        if (!wanted.includes(id)) {
          following.abort();
          followed.delete(id);
        }
      for (const id of wanted.filter((id) => !followed.has(id))) {
        const following = new AbortController();
        followed.set(id, following);
        followLog(client, id, following.signal, reload, reload).catch(report);
      }
    };
    keep(() => follow([]));
    keep(
      client.on("chats", ({ reset, chats }) => {
        const changed = chats.some((chat) => chat.conversation === community);
        if (ids.length > 0 && (reset || changed)) reload();
      }),
    );
    keep(
      client.on("cursor", (moved) => {
        if (moved.user === user && ids.includes(moved.conversation)) reload();
      }),
    );
    // The first read waits for the subscription, so that opening a group costs one request.
    let started = false;
    const subscribed = new Promise<void>((resolve) => {
      const onStart = () => {
        if (started) reload();
        started = true;
        resolve();
      };
      void followLog(client, community, signal, onStart, ({ what }) => {
        if (what.case === "topicChanged") reload();
      })
        .catch(report)
        .then(resolve);
    });
    return async () => {
      await subscribed;
      const { items } = await readPages(maxPages, async (after) => {
        const { topics, next } = await client.call(
          "listTopics",
          { conversation: community, after },
          { signal },
        );
        return [topics, next];
      });
      ids = newestFirst(items).map(({ conversation }) => conversation!.id);
      if (!signal.aborted) follow(ids.slice(0, subscriptions));
      return items.sort((a, b) =>
        Number(a.conversation!.createdMillis - b.conversation!.createdMillis),
      );
    };
  };

const useAll = /* @__PURE__ */ sharedQuery(/* @__PURE__ */ topicsQuery(30));
const useFew = /* @__PURE__ */ sharedQuery(/* @__PURE__ */ topicsQuery(3));

/**
 * Follows the topics of a community, with their unread counts and last messages. It loads nothing for
 * undefined.
 *
 * Only the 30 most recently active are followed live. A topic's id works as a `conversation`.
 */
export function useTopics(community: string | undefined): Topics {
  const { value, error } = useAll(community);
  return {
    topics: value ?? noTopics,
    loading: community !== undefined && !value && !error,
    error,
  };
}

/** Follows the topic with the newest message, for a preview. It is undefined while loading, and null if no topic has a message. */
export function useLatestTopic(community: string): Topic | null | undefined {
  const { value, error } = useFew(community);
  const latest = value && newestFirst(value)[0];
  return latest?.last ? latest : value || error ? null : undefined;
}

/** Returns the functions that create, rename and delete topics. */
export function useTopicActions(community: string): TopicActions {
  const client = useClient();
  return useMemo(() => {
    const group = client.conversation(community);
    return {
      create: async (name) => (await group.call("createTopic", { name })).id,
      async rename(conversation, name) {
        await client.call("updateConversation", { conversation, name });
      },
      async remove(topic) {
        const { skipped } = await group.call("deleteTopics", {
          topics: [topic],
        });
        const error = skipped[0]?.error && errorOf(skipped[0].error);
        if (error && codeOf(error) !== "not_found") throw error;
      },
    };
  }, [client, community]);
}
