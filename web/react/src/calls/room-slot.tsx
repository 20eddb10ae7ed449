import { Kind } from "@quorate/client";
import type { ReactNode } from "react";
import { useConfig } from "../config.js";
import { Guard } from "../guard.js";
import { useRights } from "../hooks/people/rights.js";
import type { LiveRoomBarProps } from "./props.js";

/** Shows the `LiveRoomBar` if the conversation is a room, so that other conversations do not load its code. */
export function RoomSlot({ conversation }: LiveRoomBarProps): ReactNode {
  const { LiveRoomBar } = useConfig();
  return (
    useRights(conversation).info?.kind === Kind.ROOM && (
      <Guard>
        <LiveRoomBar conversation={conversation} />
      </Guard>
    )
  );
}
