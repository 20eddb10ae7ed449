import { Online, type Presence } from "@quorate/client";
import type { Formats } from "../formats.js";
import type { AllStrings } from "../locales/en.js";

/** Says whether a user is online, or when they were. It is empty if they hide that. */
export function presenceText(
  presence: Presence | undefined,
  strings: AllStrings,
  formats: Formats,
): string {
  if (!presence?.online) return "";
  if (presence.online === Online.YES) return strings.online;
  return presence.seenMillis
    ? strings.lastSeen(formats.recent(presence.seenMillis))
    : strings.offline;
}
