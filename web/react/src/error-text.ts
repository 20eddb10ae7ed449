import { EndReason, type Code } from "@quorate/client";
import type { Formats } from "./formats.js";
import type { Denial } from "./hooks/people/rules.js";
import { en, type AllStrings, type Strings } from "./locales/en.js";
import { withDefaults } from "./locales/translation.js";

/** The keys of the texts that take no arguments. */
type Text = {
  [K in keyof AllStrings]: AllStrings[K] extends string ? K : never;
}[keyof AllStrings];

const byCode: Record<Code, Text> = {
  internal: "errorInternal",
  invalid: "errorInvalid",
  not_found: "errorNotFound",
  not_member: "deniedNotMember",
  not_leader: "errorUnavailable",
  unavailable: "errorUnavailable",
  unauthenticated: "errorSignIn",
  forbidden: "deniedNotAllowed",
  exists: "errorExists",
  gone: "errorNotFound",
  limit: "errorLimit",
  storage_full: "errorStorageFull",
  stale_route: "errorUnavailable",
  start_over: "errorConflict",
  too_old: "errorTooOld",
  conflict: "errorConflict",
  muted: "errorMuted",
  closed: "errorUnavailable",
  refused: "errorRefused",
};

const byEndReason: Partial<Record<EndReason, Text>> = {
  [EndReason.KICKED]: "endedByApp",
  [EndReason.SIGNED_OUT]: "endedByUser",
  [EndReason.TAG_TAKEN]: "endedByDevice",
  [EndReason.DEVICE_LIMIT]: "endedByDevice",
  [EndReason.TOKEN_EXPIRED]: "errorSignIn",
};

/** "forbidden" has many causes, which only the cluster's text tells apart. Any other text gets that of the code. */
const forbidden: [RegExp, Text][] = [
  [/^banned$/, "errorBanned"],
  [/^may not speak/, "deniedReadOnly"],
  [/^needs an owner/, "deniedOwnerStays"],
  [/too late to recall/, "errorRecallTooLate"],
  [/^only friends/, "errorFriendsOnly"],
  [/^blocked$|blocks the other|^unblock/, "errorBlocked"],
  [/takes no requests/, "errorNoRequests"],
];

/** The codes that say too little without the cluster's own text. */
const detailed = ["internal", "invalid", "limit", "unauthenticated"];

type TimeFormat = Pick<Formats, "format">;

const systemFormat: TimeFormat = {
  format: (_, millis) => new Date(Number(millis)).toLocaleString(),
};

/** Describes a refusal, or the `failure` of an unsent message, in the user's language. Any other error keeps its message. */
export function errorText(
  error: unknown,
  given: Strings,
  formats = systemFormat,
): string {
  const strings = withDefaults(given, en);
  const {
    code,
    message = String(error),
    ended = EndReason.UNSPECIFIED,
    retryAfterMillis,
    skipped,
    ban,
  } = Object(error) as {
    code?: Code;
    message?: string;
    ended?: EndReason;
    retryAfterMillis?: number;
    ban?: { reason: string; untilMillis: number };
    /** The users for whom a request was refused. */
    skipped?: [string, Error][];
  };
  if (ban)
    return strings.accountBanned(
      ban.untilMillis ? formats.format("full", ban.untilMillis) : "",
      ban.reason,
    );
  if (skipped)
    return skipped
      .map(([user, error]) => `${user}: ${errorText(error, strings)}`)
      .join(" ");
  if (!code || !(code in byCode)) return message;
  if (code === "not_member" && message.includes("invitation only"))
    return strings.errorInvitationOnly;
  const cause =
    byEndReason[ended] ??
    (code === "forbidden"
      ? forbidden.find(([pattern]) => pattern.test(message))?.[1]
      : undefined);
  if (cause) return strings[cause];
  if (code === "limit" && retryAfterMillis)
    return strings.errorTooFast(Math.ceil(retryAfterMillis / 1000));
  const text = strings[byCode[code]];
  // The app's own server has written the reason, presumably in the user's language.
  if (code === "refused")
    return `${text} ${message.replace(/^refused by the app[^:]*: ?/, "")}`.trim();
  return detailed.includes(code) ? strings.errorDetail(text, message) : text;
}

const byReason: Record<Exclude<Denial["reason"], "slowMode">, Text> = {
  signedOut: "errorSignIn",
  gone: "deniedGone",
  notMember: "deniedNotMember",
  banned: "deniedBanned",
  blocked: "deniedBlocked",
  muted: "deniedMuted",
  allMuted: "deniedAllMuted",
  readOnly: "deniedReadOnly",
  ownerStays: "deniedOwnerStays",
  notAllowed: "deniedNotAllowed",
};

/** Says in the user's language why they may not do something. For slow mode it has the seconds that are left now. */
export function denialText(
  { reason, until, peerErased }: Denial,
  given: Strings,
  formats = systemFormat,
): string {
  const strings = withDefaults(given, en);
  if (peerErased) return strings.deniedPeerErased;
  if (reason === "slowMode")
    return strings.deniedSlowMode(
      Math.max(1, Math.ceil((until! - Date.now()) / 1000)),
    );
  return until
    ? strings.deniedMutedUntil(formats.format("full", until))
    : strings[byReason[reason]];
}
