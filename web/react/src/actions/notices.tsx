import { Fragment, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { useNoticeRun, useNoticeText } from "../headless/notices.js";
import type { Notice } from "../hooks/actions/notice.js";
import { Divider } from "../message-list/divider.js";
import type { NoticesProps } from "./props.js";

/** The notices between two messages. A long run is collapsed. */
export function Notices({ notices, previousMillis }: NoticesProps): ReactNode {
  const { shown, days, toggle } = useNoticeRun(notices, previousMillis);
  const divider = (i: number) => days[i] && <Divider text={days[i]} />;
  return (
    <div className="qr-notices">
      {divider(0)}
      {toggle && (
        <button
          type="button"
          aria-expanded={toggle.expanded}
          onClick={toggle.run}
        >
          {toggle.label}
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
  const { formats } = useConfig();
  return (
    <div className="qr-notice" title={formats.format("full", notice.millis)}>
      {useNoticeText(notice)}
    </div>
  );
}
