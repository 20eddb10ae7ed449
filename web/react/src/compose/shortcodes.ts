import { useCallback, useRef } from "react";
import { withoutCode } from "../hooks/compose/mention-text.js";
import type { ComposerState } from "../hooks/composer.js";
import { useSession } from "../hooks/provider.js";
import { useRequest, useStable } from "../hooks/resource.js";
import type { EmojiFinder } from "./emoji-search.js";

/** One or several complete shortcodes. A colon after a letter or a digit begins none, as in a time or an address. */
const shortcodes = /(?<=^|[\s(\u2e80-\uffef])(?::[\w+-]{1,40}:)+(?!\w)/g;

/** Replaces the shortcodes outside of code, such as ":tada:". Unknown ones stay. */
export function expandShortcodes(
  text: string,
  emojiOf: (code: string) => string | undefined,
): string {
  const outside = withoutCode(text);
  return text.replace(shortcodes, (run, index: number) =>
    outside[index] === ":"
      ? run.replace(/:([^:]+):/g, (all, code: string) => emojiOf(code) ?? all)
      : run,
  );
}

/** Loads the names of the emoji while `wanted`. */
export function useEmojiFinder(wanted: boolean): {
  finder?: EmojiFinder;
  load: () => Promise<EmojiFinder>;
} {
  const { records } = useSession();
  const load = useCallback(
    () =>
      import("./emoji-search.js").then(({ emojiFinder }) =>
        emojiFinder(records),
      ),
    [records],
  );
  const { value: finder } = useRequest(
    useCallback(() => (wanted ? load() : undefined), [wanted, load]),
  );
  return { finder, load };
}

/** Returns a function that expands the draft's shortcodes, and then calls back. If the names cannot be loaded, the text stays as it was typed. */
export function useShortcodes(
  composer: ComposerState,
  enabled: boolean,
): (then: () => void) => void {
  const wanted = enabled && composer.text.search(shortcodes) >= 0;
  const { finder, load } = useEmojiFinder(wanted);
  const loading = useRef(false);
  const expand = useStable(({ byCode }: EmojiFinder) =>
    composer.setText(expandShortcodes(composer.text, byCode)),
  );
  return (then) => {
    if (wanted && finder) expand(finder);
    if (!wanted || finder) return then();
    if (loading.current) return;
    loading.current = true;
    void load()
      .then(expand, () => {})
      .then(() => {
        loading.current = false;
        then();
      });
  };
}
