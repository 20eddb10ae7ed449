import { typingType } from "@quorate/client";
import { useEffect, useState } from "react";
import { useLogEntries } from "./log.js";
import { useSession } from "./provider.js";

/** How often a composer says that the user is typing. */
export const typingEveryMillis = 2000;
const typingForMillis = 5000;

const without = (user: string) => (users: readonly string[]) =>
  users.includes(user) ? users.filter((one) => one !== user) : users;

/** Returns the ids of the others who are typing in a conversation. */
export function useTyping(conversation: string): readonly string[] {
  const { client, user } = useSession();
  const [typists, setTypists] = useState<readonly string[]>([]);
  useLogEntries(conversation, ({ what }) => {
    if (what.case === "message") setTypists(without(what.value.from));
  });
  useEffect(() => {
    const timers = new Map<string, ReturnType<typeof setTimeout>>();
    const stop = client.on(
      "transient",
      ({ conversation: where, contentType, from }) => {
        if (
          where !== conversation ||
          contentType !== typingType ||
          from === user
        )
          return;
        setTypists((users) =>
          users.includes(from) ? users : [...users, from],
        );
        clearTimeout(timers.get(from));
        timers.set(
          from,
          setTimeout(() => {
            timers.delete(from);
            setTypists(without(from));
          }, typingForMillis),
        );
      },
    );
    return () => {
      stop();
      for (const timer of timers.values()) clearTimeout(timer);
      setTypists([]);
    };
  }, [client, user, conversation]);
  return typists;
}
