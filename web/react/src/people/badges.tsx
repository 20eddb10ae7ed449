import type { ReactNode } from "react";
import { useStrings } from "../config.js";
import { useInvitations } from "../hooks/discover/invitations.js";
import {
  useJoinRequests,
  useRequestCount,
  useUserLog,
} from "../hooks/people/requests.js";
import { useSession } from "../hooks/provider.js";
import { TabBadge } from "../sidebar.js";

/** Counts the requests and invitations that wait for the user, and tells them when one of their own to join a group is declined. */
export function RequestBadge(): ReactNode {
  const strings = useStrings();
  const { client, error } = useSession();
  useUserLog((what) => {
    if (what?.case !== "joinDecided" || what.value.accepted) return;
    const { conversation, reason } = what.value;
    void client
      .conversation(conversation)
      .info()
      .catch(() => undefined) // the user may be banned from it
      .then((info) =>
        error.set(
          new Error(
            `${strings.joinDeclined(info?.name || conversation)} ${reason}`.trim(),
          ),
        ),
      );
  });
  return <TabBadge count={useRequestCount() + useInvitations().items.length} />;
}

/** Counts the requests to join one group. The user must be allowed to decide on them. */
export function JoinRequestCount({
  conversation,
}: {
  conversation: string;
}): ReactNode {
  const { items } = useJoinRequests(conversation);
  return <TabBadge count={items.length} />;
}
