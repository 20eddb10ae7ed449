import type { Draft } from "@quorate/client";
import { useCallback } from "react";
import { messageOf } from "./compose/content.js";
import { useFeatures } from "./features.js";
import { useRights } from "./people/rights.js";
import { useSession } from "./provider.js";

/**
 * Returns a function that sends content which the composer does not make, such as a message type's `draft`.
 * It goes through the outbox, asks for receipts where the policy allows them, and answers the message that the
 * composer is replying to. The composer's text stays.
 */
export function useSend(
  conversation: string,
  thread = "",
): (content: Draft) => void {
  const { drafts, pendingFiles } = useSession();
  const rights = useRights(conversation);
  const features = useFeatures(conversation);
  return useCallback(
    (content) => {
      const { replyTo, disappearSeconds } =
        drafts.get(conversation, thread) ?? {};
      const fields = { text: "", replyTo, disappearSeconds };
      pendingFiles.sendText(conversation, thread, {
        ...messageOf(fields, thread, rights, features),
        body: undefined,
        ...content,
      });
      if (replyTo ?? disappearSeconds)
        drafts.update(conversation, thread, {
          replyTo: undefined,
          disappearSeconds: undefined,
        });
    },
    [drafts, pendingFiles, rights, features, conversation, thread],
  );
}
