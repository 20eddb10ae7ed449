import { Role } from "@quorate/client";
import { useState } from "react";
import { dayOf } from "../formats.js";
import type { Notice } from "../hooks/actions/notice.js";
import { erased } from "../hooks/people-watcher.js";
import { useName } from "../hooks/people.js";
import { useUser } from "../hooks/provider.js";
import type { AllStrings } from "../locales/en.js";
import { useKit, useStrings } from "./settings.js";

/** A longer run shows only its last notice. */
const maxUncollapsed = 3;
/** How many more each click shows. */
const expandStep = 50;

/** Returns which of the notices between two messages to show, the date above each that starts a day, and the button of a long run. */
export function useNoticeRun(
  notices: readonly Notice[],
  previousMillis?: number,
) {
  const { strings, formats } = useKit();
  const [wanted, setWanted] = useState(1);
  const long = notices.length > maxUncollapsed;
  const shown = long ? notices.slice(-wanted) : notices;
  const hidden = notices.length - shown.length;
  const days = shown.map(({ millis }, i) => {
    const before = shown[i - 1]?.millis ?? previousMillis;
    return (
      (before === undefined || dayOf(before) !== dayOf(millis)) &&
      formats.day(millis)
    );
  });
  const toggle = long && {
    expanded: hidden === 0,
    label: hidden ? strings.noticesEarlier(hidden) : strings.noticesCollapse,
    run: () => setWanted(hidden ? wanted + expandStep : 1),
  };
  return { shown, days, toggle };
}

/** Returns a notice as a sentence. */
export function useNoticeText(notice: Notice): string {
  const strings = useStrings();
  const user = useUser();
  const { actor, users, kind } = notice;
  const own = users.includes(user);
  const others = users.filter((one) => one !== user);
  const hasActor =
    kind === "added" ||
    kind === "removed" ||
    (kind === "role" && actor !== "" && actor !== users[0]);
  const names = [
    own ? (hasActor ? strings.noticeYou : strings.you) : "",
    useNoticeName(others[0]),
    useNoticeName(others[1]),
    useNoticeName(others[2]),
  ].filter(Boolean);
  const by = useNoticeName(actor) || strings.noticeAdministrator;
  const list = strings.noticeNames(names, users.length - names.length);
  return describe(notice, by, list, hasActor, strings);
}

function useNoticeName(id = ""): string {
  const strings = useStrings();
  const user = useUser();
  const name = useName(id === user ? "" : id);
  if (id === erased) return strings.noticeErased;
  return id === user ? strings.you : isolate(name);
}

/** Keeps right-to-left letters and direction marks in a user's text from reordering the sentence around it. */
function isolate(text: string): string {
  return /[\u0590-\u08ff\u200f\u202a-\u202e\u2066-\u2069\ufb1d-\ufefc]/.test(
    text,
  )
    ? `\u2068${text.replace(/[\u2066-\u2069]/g, "")}\u2069`
    : text;
}

function describe(
  notice: Notice,
  actor: string,
  users: string,
  hasActor: boolean,
  strings: AllStrings,
): string {
  switch (notice.kind) {
    case "joined":
      return strings.noticeJoined(users);
    case "added":
      return strings.noticeAdded(actor, users);
    case "left":
      return strings.noticeLeft(users);
    case "removed":
      return strings.noticeRemoved(actor, users, isolate(notice.reason));
    case "role": {
      const { owner, manager, member } = strings.noticeRoles;
      const role =
        notice.role === Role.OWNER
          ? owner
          : notice.role === Role.MANAGER
            ? manager
            : member;
      return hasActor
        ? strings.noticeAppointed(actor, users, role)
        : strings.noticeBecame(users, role);
    }
    case "renamed":
      return strings.noticeRenamed(actor, isolate(notice.name));
    case "timer":
      return strings.noticeTimer(actor, notice.seconds);
  }
}
