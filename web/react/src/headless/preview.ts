import { CallState, type Call, type Message } from "@quorate/client";
import type { MentionSpan } from "../hooks/compose/mention-text.js";
import { useMentionSpans } from "../hooks/compose/mentions.js";
import { useUser } from "../hooks/provider.js";
import { isMarkdown, sourceOf } from "../hooks/text.js";
import type { AllStrings } from "../locales/en.js";
import { summaryOf } from "./content.js";
import { useKit, type Kit } from "./settings.js";

/** Reports whether a call has ended before a user who was invited answered it. */
export function hasMissed({ invitees }: Call, user: string): boolean {
  const state = invitees.find((one) => one.user === user)?.state;
  return state === CallState.TIMED_OUT || state === CallState.CANCELLED;
}

/** Describes a call and its outcome for a user. */
export function callSummary(
  call: Call,
  strings: AllStrings,
  user: string,
): string {
  const { video, invitees } = call;
  const own = invitees.find((one) => one.user === user);
  const any = (state: CallState) =>
    (own ? [own] : invitees).some((one) => one.state === state);
  const outcome = hasMissed(call, user)
    ? strings.callMissed
    : any(CallState.ACCEPTED)
      ? strings.answered
      : any(CallState.REJECTED)
        ? strings.declined
        : any(CallState.CANCELLED)
          ? strings.cancelled
          : strings.missed;
  return `${video ? strings.videoCall : strings.voiceCall} · ${outcome}`;
}

/** What a preview depends on. The result of `useKit` has the first three. */
export interface PreviewOptions
  extends Pick<Kit, "strings">, Partial<Pick<Kit, "messageTypes" | "locale">> {
  /** The reader, for whom a call may be a missed one. */
  user?: string;
  /** Default: 300. */
  maxLength?: number;
}

/** Describes any message in plain text, for lists and screen readers. */
export function previewOf(
  message: Message,
  { strings, messageTypes, locale, user = "", maxLength = 300 }: PreviewOptions,
): string {
  if (message.recalled) return strings.recalled;
  if (message.call) return callSummary(message.call, strings, user);
  if (message.poll) return `${strings.poll}: ${message.poll.question}`;
  const summary = summaryOf(message, { messageTypes, locale });
  if (summary) return summary.slice(0, maxLength);
  const text = sourceOf(message)?.slice(0, maxLength);
  if (text)
    return isMarkdown(message) ? text.replace(/^#+ |\*\*|`/gm, "") : text;
  if (isMarkdown(message)) return "…";
  const what = message.elements.find(({ what }) => what.case !== "text")?.what;
  if (!what?.case || what.case === "custom" || what.case === "text")
    return strings.unsupported;
  return (what.case === "file" && what.value.name) || strings[what.case];
}

/** Returns a text's direction. Unlike with "auto", a name that it begins by mentioning does not decide that. */
export function directionOf(
  text: string,
  mentions: readonly MentionSpan[] = [],
): "auto" | "ltr" | "rtl" {
  if (!/^\P{L}*[@＠]/u.test(text)) return "auto";
  const rest = mentions.reduceRight(
    (left, { start, end }) => left.slice(0, start) + left.slice(end),
    text,
  );
  return scriptDirectionOf(rest.replace(/[@＠]\S+/g, ""));
}

/** Returns the direction of a text's first letter. */
export function scriptDirectionOf(text: string): "auto" | "ltr" | "rtl" {
  const letter = /\p{L}/u.exec(text)?.[0];
  if (!letter) return "auto";
  return /[\u0590-\u08ff\ufb1d-\ufefc]/.test(letter) ? "rtl" : "ltr";
}

const nobody = { mentions: [], mentionAll: false };

/** Returns `previewOf` a message for the signed-in user, with its direction. */
export function usePreview(
  message: Message | undefined,
  maxLength?: number,
): { text: string; dir: string } {
  const kit = useKit();
  const user = useUser();
  const text = message
    ? previewOf(message, { ...kit, user, maxLength })
    : kit.strings.noMessages;
  return {
    text,
    dir: directionOf(text, useMentionSpans(message ?? nobody, text)),
  };
}
