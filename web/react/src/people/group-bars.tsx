import { Join, Kind } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { groupProperties } from "../hooks/people/group-properties.js";
import { useRights } from "../hooks/people/rights.js";
import { Icon } from "../icon.js";

/** Shows a group's announcement below the header, and offers a stranger to join. */
export function GroupBars({
  conversation,
}: {
  conversation: string;
}): ReactNode {
  const { strings, JoinDialog } = useConfig();
  const rights = useRights(conversation);
  const [joining, setJoining] = useState(false);
  const [expanded, setExpanded] = useState(false);
  const { announcement } = groupProperties(rights.info);
  const join = rights.info?.policy?.join;
  const joinable =
    rights.denial("speak")?.reason === "notMember" &&
    (join === Join.ANYONE || join === Join.APPROVAL);
  return (
    <>
      {announcement && (
        <button
          type="button"
          className="qr-announcement"
          aria-expanded={expanded}
          onClick={() => setExpanded(!expanded)}
        >
          <Icon name="announcement" label={strings.announcement} />
          <span dir="auto">{announcement}</span>
        </button>
      )}
      {joinable && (
        <button
          type="button"
          className="qr-button qr-primary qr-join-group"
          onClick={() => setJoining(true)}
        >
          {rights.info?.kind === Kind.SYSTEM
            ? strings.subscribe
            : join === Join.ANYONE
              ? strings.joinGroup
              : strings.askToJoin}
        </button>
      )}
      {joining && (
        <JoinDialog
          conversation={conversation}
          onClose={() => setJoining(false)}
        />
      )}
    </>
  );
}
