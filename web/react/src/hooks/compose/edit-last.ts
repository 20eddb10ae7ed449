import { useFeatures } from "../features.js";
import { useSession } from "../provider.js";
import { sourceOf } from "../text.js";
import { useIsTyped } from "../typed.js";

/**
 * Returns a function that makes the composer edit the user's last text in the open list. It does nothing during
 * a reply or an edit, or if a later message is unsent or may not be loaded.
 */
export function useEditLast(conversation: string, thread: string): () => void {
  const { user, drafts, openLists, rights, unsentWork } = useSession();
  const features = useFeatures(conversation);
  const isTyped = useIsTyped();
  return () => {
    const list = openLists.get(`${thread} ${conversation}`)?.getSnapshot();
    const { edit, replyTo } = drafts.get(conversation, thread) ?? {};
    if (
      !features.edit ||
      !list ||
      list.moreNewer ||
      edit ||
      replyTo ||
      unsentWork.find(conversation, thread)?.state === "waiting"
    )
      return;
    const message = list.messages.findLast(
      (one) =>
        one.from === user &&
        rights.get(conversation).mayEdit(one) &&
        !isTyped(one) &&
        sourceOf(one),
    );
    if (message)
      drafts.update(conversation, thread, {
        edit: { message, text: sourceOf(message)! },
      });
  };
}
