import { Kind, Preset, type Info } from "@quorate/client";
import type { ReactNode } from "react";
import { useConfig } from "../config.js";
import { groupProperties } from "../hooks/people/group-properties.js";
import type { AllStrings } from "../locales/en.js";

/** Returns a group's kind, if that is special, and its size. */
export function groupSummary(
  { kind, policy, memberCount }: Info,
  strings: AllStrings,
): string {
  if (kind === Kind.ROOM) return strings.kindLive;
  if (kind === Kind.SYSTEM) return strings.officialAccount;
  const size = strings.memberCount(memberCount);
  return policy?.preset === Preset.COMMUNITY
    ? `${strings.kindCommunity} · ${size}`
    : size;
}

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
        {children ?? <small>{groupSummary(info, strings)}</small>}
      </div>
    </div>
  );
}
