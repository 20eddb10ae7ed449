import { useCallback, useState } from "react";
import { useSession } from "../provider.js";
import { useRequest } from "../resource.js";

const maxRecent = 16;

interface Stored {
  /** The emoji that the user has chosen last, newest first. */
  recent: readonly string[];
  /** The skin tone, from 1 (light) to 5 (dark). 0 is yellow. */
  tone: number;
}

/** The user's choices in the emoji picker. The provider's store keeps them. */
export interface EmojiPreferences extends Stored {
  /** Puts an emoji first in `recent`. */
  remember: (emoji: string) => void;
  setTone: (tone: number) => void;
}

const initial: Stored = { recent: [], tone: 0 };

/** Returns the user's recent emoji and skin tone. */
export function useEmojiPreferences(): EmojiPreferences {
  const { records, report } = useSession();
  const read = useCallback(() => records.get<Stored>("emoji"), [records]);
  const { value } = useRequest(read);
  const [changed, setChanged] = useState<Stored>();
  // Another tab may have changed the record.
  const change = (next: (old: Stored) => Partial<Stored>) =>
    void read()
      .then((old = initial) => {
        const stored = { ...old, ...next(old) };
        setChanged(stored);
        return records.set("emoji", stored);
      })
      .catch(report);
  return {
    ...(changed ?? value ?? initial),
    setTone: (tone) => change(() => ({ tone })),
    remember: (emoji) =>
      change(({ recent }) => ({
        recent: [...new Set([emoji, ...recent])].slice(0, maxRecent),
      })),
  };
}
