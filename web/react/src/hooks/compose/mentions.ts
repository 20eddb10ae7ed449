import { communityOf, type Message } from "@quorate/client";
import {
  useCallback,
  useEffect,
  useMemo,
  useState,
  useSyncExternalStore,
} from "react";
import type { ComposerState } from "../composer.js";
import { useLogEntries } from "../log.js";
import { useSession } from "../provider.js";
import { useResource } from "../resource.js";
import { MemberDirectory } from "./member-directory.js";
import {
  allLabels,
  atSigns,
  findMentions,
  type MentionSpan,
  type Mentionable,
} from "./mention-text.js";

const maxSuggestions = 20;
const lookUpMillis = 150;
/** A client can watch 1,000 people, and a message can mention 100. */
const maxWatched = 20;

/** Keeps the members for a composer's mentions. */
export function useMemberDirectory(
  conversation: string,
): MemberDirectory | undefined {
  const { client } = useSession();
  const directory = useResource(
    useCallback(
      () => new MemberDirectory(client, conversation),
      [client, conversation],
    ),
  );
  // A topic has the members of its community.
  useLogEntries(communityOf(conversation) ?? conversation, ({ what }) => {
    if (/^(members|banned)/.test(what.case ?? "")) void directory?.reload();
  });
  return directory;
}

/** The state of a mention picker. */
export interface MentionSuggestions {
  /** Who matches the name that is being typed, the best first. The user "" stands for all members. Empty: show no picker. */
  suggestions: readonly Mentionable[];
  /** The index of the suggestion that Enter would choose. */
  active: number;
  /** Moves `active` up (-1) or down (1). */
  move: (step: number) => void;
  /** Puts a mention into the text, and returns the new position of the caret. */
  pick: (suggestion: Mentionable) => number;
  /** Hides the suggestions for this "@". */
  dismiss: () => void;
}

const fold = (text = "") =>
  text
    .normalize("NFKD")
    .replace(/[\u0300-\u036f]/g, "")
    .toLowerCase();

/**
 * Suggests members while the caret is in a name that begins with "@". `allLabel` is "all", "everyone" or "所有人".
 * `replace` puts a picked name into the text. Default: `composer.setText`, which a browser cannot undo.
 */
export function useMentionSuggestions(
  composer: ComposerState,
  caret: number,
  allLabel = "all",
  replace = (start: number, end: number, inserted: string) =>
    composer.setText(
      composer.text.slice(0, start) + inserted + composer.text.slice(end),
    ),
): MentionSuggestions {
  const { user: self } = useSession();
  const { text, members, mayMentionAll, lookUpMembers } = composer;
  const start =
    atSigns(text)
      .filter((index) => index < caret)
      .at(-1) ?? -1;
  const typed = text.slice(start + 1, caret);
  const query = start >= 0 && /^(\S.{0,47})?$/.test(typed) ? typed : undefined;
  const [dismissed, setDismissed] = useState<number>();
  if (dismissed !== undefined && dismissed !== start) setDismissed(undefined);
  const [moved, setMoved] = useState<{ query?: string; user?: string }>({});
  useEffect(() => {
    if (!/[@＠]/.test(text)) return;
    // Searches are rate limited, and what follows two words is rarely a name.
    const name = query && query.split(" ").length <= 2 ? query.trim() : "";
    const timer = setTimeout(() => lookUpMembers(text, name), lookUpMillis);
    return () => clearTimeout(timer);
  }, [text, query, lookUpMembers]);
  const suggestions = useMemo(() => {
    if (query === undefined || dismissed === start) return [];
    const wanted = fold(query);
    const rank = ({ user, name, nickname }: Mentionable) =>
      Math.max(
        ...[user, name, nickname]
          .map(fold)
          .map((one) =>
            wanted && one === wanted
              ? 3
              : Number(one.includes(wanted)) +
                Number(` ${one}`.includes(` ${wanted}`)),
          ),
      );
    // A space after a whole name ends the mention, although a longer name may begin like it.
    const isComplete = ({ user, name, nickname }: Mentionable) =>
      [user, name, nickname].some((one) => `${fold(one)} ` === wanted);
    if (members.some(isComplete)) return [];
    const minRank = wanted.includes(" ") ? 2 : 1;
    const found = members
      .filter((one) => one.user !== self && rank(one) >= minRank)
      .sort((a, b) => rank(b) - rank(a))
      .slice(0, maxSuggestions);
    const all =
      mayMentionAll && allLabels.some(({ label }) => label.startsWith(wanted));
    if (!all) return found;
    // It notifies everybody, so it is first only when it is spelled out.
    const everybody = { user: "", name: allLabel };
    return allLabels.some(({ label }) => label === wanted)
      ? [everybody, ...found]
      : [...found, everybody];
  }, [query, dismissed, start, members, self, mayMentionAll, allLabel]);
  const active = Math.max(
    suggestions.findIndex(
      ({ user }) => moved.query === query && user === moved.user,
    ),
    0,
  );
  return {
    suggestions,
    active,
    move: (step) =>
      setMoved({
        query,
        user: suggestions.at((active + step) % suggestions.length)?.user,
      }),
    dismiss: () => setDismissed(start),
    pick({ user, name }) {
      const shared = [...members, ...allLabels.map(asMember)].some(
        (one) => one.user !== user && fold(one.name) === fold(name),
      );
      const label = !name ? user : user && shared ? `${name} (${user})` : name;
      const inserted = `@${label} `;
      replace(start, caret + Number(text[caret] === " "), inserted);
      if (user) composer.mention({ user, label });
      setMoved({});
      return start + inserted.length;
    },
  };
}

function asMember({ label }: { label: string }): Mentionable {
  return { user: "", name: label };
}

/**
 * Returns where a message's text mentions somebody.
 *
 * Only the first 200 `@` of a text are examined.
 */
export function useMentionSpans(
  message: Pick<Message, "mentions" | "mentionAll">,
  text: string,
): MentionSpan[] {
  const { people } = useSession();
  const { mentions, mentionAll } = message;
  useEffect(() => {
    const stops = mentions
      .slice(0, maxWatched)
      .map((user) => people.retain(user));
    return () => stops.forEach((stop) => stop());
  }, [people, mentions]);
  const names = useSyncExternalStore(people.view.subscribe, () =>
    JSON.stringify(
      mentions.map((u) => people.view.get(u)?.profile?.name ?? ""),
    ),
  );
  return useMemo(() => {
    const list = JSON.parse(names) as string[];
    const nameOf = (user: string) => list[mentions.indexOf(user)];
    return findMentions(text, { mentions, mentionAll }, nameOf);
  }, [text, mentions, mentionAll, names]);
}
