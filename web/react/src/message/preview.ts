import { CallState, type Call, type Message } from "@quorate/client";
import { isMarkdown, sourceOf } from "../hooks/text.js";
import type { Strings } from "../locales/en.js";

/** Describes a call and its outcome. */
export function callSummary(
  { video, invitees }: Call,
  strings: Strings,
): string {
  const any = (state: CallState) => invitees.some((one) => one.state === state);
  const outcome = any(CallState.ACCEPTED)
    ? strings.answered
    : any(CallState.REJECTED)
      ? strings.declined
      : any(CallState.CANCELLED)
        ? strings.cancelled
        : strings.missed;
  return `${video ? strings.videoCall : strings.voiceCall} · ${outcome}`;
}

/** Describes any message in plain text, for lists and screen readers. */
export function previewOf(
  message: Message,
  strings: Strings,
  maxLength = 300,
): string {
  if (message.recalled) return strings.recalled;
  if (message.call) return callSummary(message.call, strings);
  if (message.poll) return `${strings.poll}: ${message.poll.question}`;
  const text = sourceOf(message)?.slice(0, maxLength);
  if (text)
    return isMarkdown(message) ? text.replace(/^#+ |\*\*|`/gm, "") : text;
  if (isMarkdown(message)) return "…";
  const what = message.elements.find(({ what }) => what.case !== "text")?.what;
  if (!what?.case || what.case === "custom" || what.case === "text")
    return strings.unsupported;
  return (what.case === "file" && what.value.name) || strings[what.case];
}
