import { textOf } from "@quorate/client";
import { errorText } from "../error-text.js";
import type { PendingEdit } from "../hooks/compose/edits.js";
import type { Attachments } from "../hooks/media/attachments.js";
import { isReady } from "../hooks/media/pending-files.js";
import type { AllStrings } from "../locales/en.js";

/** A recording stops after this time, and stays in the draft. */
export const maxVoiceSeconds = 600;

/** Sorts a draft's files for the tray above the input. `captions` are the texts that wait for files. */
export function trayOf({ files, waiting }: Attachments) {
  const shown = files.filter(({ status }) => status !== "recording");
  const preparing = waiting.filter(
    (one) => one.status === "preparing" && !isReady(one),
  );
  const problems = [...waiting, ...files].filter(
    (one) => !isReady(one) && ["unstripped", "lost"].includes(one.status),
  );
  const messages = new Map(
    waiting.map(({ message }) => [message!.id, message!]),
  );
  const captions = [...messages.values()]
    .flatMap(({ draft, later = [] }) => [draft, ...later])
    .flatMap((draft) => textOf(draft) || []);
  return { shown, preparing, problems, captions };
}

/** Says why a saved edit has not taken effect. */
export function pendingEditText(
  { failure }: PendingEdit,
  connected: boolean,
  strings: AllStrings,
): string {
  if (!failure) return strings[connected ? "editSaving" : "editWaiting"];
  return failure.code === "conflict"
    ? strings.editConflict
    : strings.editFailed(errorText(failure, strings));
}
