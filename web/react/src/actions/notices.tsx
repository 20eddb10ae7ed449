import { Role } from "@quorate/client";
import { Fragment, useState, type ReactNode } from "react";
import { useConfig, useStrings } from "../config.js";
import { dayOf } from "../formats.js";
import type { Notice } from "../hooks/actions/notice.js";
import { erased } from "../hooks/people-watcher.js";
import { useName } from "../hooks/people.js";
import { useUser } from "../hooks/provider.js";
import type { AllStrings } from "../locales/en.js";
import { Divider } from "../message-list/divider.js";
import type { NoticesProps } from "./props.js";

/** A longer run shows only its last notice. */
const maxUncollapsed = 3;
/** How many more each click shows. */
const expandStep = 50;

/** The notices between two messages. A long run is collapsed. */
export function Notices({ notices, previousMillis }: NoticesProps): ReactNode {
  const { strings, formats } = useConfig();
  const [wanted, setWanted] = useState(1);
  const long = notices.length > maxUncollapsed;
  const shown = long ? notices.slice(-wanted) : notices;
  const hidden = notices.length - shown.length;
  const startsDay = (i: number) => {
    const before = shown[i - 1]?.millis ?? previousMillis;
    return before === undefined || dayOf(before) !== dayOf(shown[i]!.millis);
  };
  const divider = (i: number) =>
    startsDay(i) && <Divider text={formats.day(shown[i]!.millis)} />;
  return (
    <div className="qr-notices">
      {divider(0)}
      {long && (
        <button
          type="button"
          aria-expanded={hidden === 0}
          onClick={() => setWanted(hidden ? wanted + expandStep : 1)}
        >
          {hidden ? strings.noticesEarlier(hidden) : strings.noticesCollapse}
        </button>
      )}
      {shown.map((notice, i) => (
        <Fragment key={notice.offset}>
          {i > 0 && divider(i)}
          <NoticeLine notice={notice} />
        </Fragment>
      ))}
    </div>
  );
}

function NoticeLine({ notice }: { notice: Notice }): ReactNode {
  const { strings, formats } = useConfig();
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
  return (
    <div className="qr-notice" title={formats.format("full", notice.millis)}>
      {describe(notice, by, list, hasActor, strings)}
    </div>
  );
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
