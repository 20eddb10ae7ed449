import { Kind, type Info } from "@quorate/client";
import type { ReactNode } from "react";
import { useConfig } from "../config.js";
import { groupProperties } from "../hooks/people/group-properties.js";

/** A group's photo and name, with a line below it. Default: its size. */
export function GroupCard({
  info,
  children,
}: {
  info: Info;
  children?: ReactNode;
}): ReactNode {
  const { strings, Avatar } = useConfig();
  const name = info.name || strings.unnamedGroup;
  return (
    <div className="qr-row qr-identity">
      <Avatar
        id={info.id}
        name={name}
        url={groupProperties(info).avatar}
        group
      />
      <div className="qr-row-body">
        <b dir="auto">{name}</b>
        {children ?? (
          <small>
            {info.kind === Kind.ROOM
              ? strings.kindLive
              : strings.memberCount(info.memberCount)}
          </small>
        )}
      </div>
    </div>
  );
}
