import type { Message } from "@quorate/client";
import {
  memo,
  useEffect,
  useRef,
  type ReactElement,
  type ReactNode,
} from "react";
import { useConfig } from "../config.js";
import { groupingOf } from "../headless/grouping.js";
import { usePreview } from "../headless/preview.js";
import { unsentMessage } from "../headless/unsent.js";
import { useUser, type Notice } from "../hooks/index.js";
import { useStable } from "../hooks/resource.js";
import type { MessageViewProps } from "../props.js";
import { Divider } from "./divider.js";
import { RowView, UnsentRowView } from "./row-view.js";
import { isUnsent, keyOf, millisOf, type Row } from "./rows.js";
import type { VisibilityTracker } from "./visibility.js";

interface ListRowProps extends Omit<MessageViewProps, "message" | "continued"> {
  row: Row;
  previous?: Row;
  /** The notices since the previous row. That row shows them, so that they stay in place when a message follows. */
  before?: readonly Notice[];
  /** The notices up to the next row. */
  after?: readonly Notice[];
  /** Undefined while the user is not selecting messages. */
  selected?: boolean;
  firstUnread: boolean;
  highlighted: boolean;
  tracker?: VisibilityTracker;
  onFocus: (seq?: bigint) => void;
}

const maxElements = 500;

/** Reuses a row's element while its props are the same. The virtualiser renders several times for a new message, and skips such rows. */
export class RowElements {
  readonly #elements = new Map<string, ReactElement<ListRowProps>>();

  get(props: ListRowProps): ReactElement {
    const key = keyOf(props.row);
    const old = this.#elements.get(key);
    const names = Object.keys(props) as (keyof ListRowProps)[];
    if (old && names.every((name) => old.props[name] === props[name]))
      return old;
    if (this.#elements.size >= maxElements) this.#elements.clear();
    const element = <ListRow key={key} {...props} />;
    this.#elements.set(key, element);
    return element;
  }
}

/** A message in the list, with the dividers above it and the notices below it. */
const ListRow = memo(function ListRow({
  row,
  previous,
  before,
  after,
  selected,
  firstUnread,
  highlighted,
  tracker,
  onFocus,
  ...view
}: ListRowProps): ReactNode {
  const { strings, formats, MessageView, Notices } = useConfig();
  const user = useUser();
  const ref = useRef<HTMLElement>(null);
  const seq = isUnsent(row) ? undefined : row.seq;
  const message = useStable(() => row as Message);
  useEffect(
    () => (seq ? tracker?.observe(ref.current!, message) : undefined),
    [tracker, seq, message],
  );
  const { newDay, continued } = groupingOf(row, {
    user,
    previous,
    before,
    firstUnread,
  });
  const divider = [
    newDay && formats.day(millisOf(row)),
    firstUnread && strings.newMessages,
  ]
    .filter(Boolean)
    .join(" · ");
  return (
    <>
      {before && !previous && <Notices notices={before} />}
      {divider && <Divider text={divider} unread={firstUnread} />}
      <article
        ref={ref}
        className="qr-item"
        tabIndex={-1}
        data-seq={seq}
        data-highlighted={highlighted || undefined}
        data-selected={selected}
        onFocus={() => onFocus(seq)}
      >
        {selected !== undefined && !isUnsent(row) && !row.recalled && (
          <Checkbox
            message={row}
            checked={selected}
            autoFocus={view.focused}
            onToggle={view.onSelect}
          />
        )}
        {isUnsent(row) ? (
          <UnsentRowView
            {...view}
            message={unsentMessage(row, user)}
            unsent={row}
            continued={continued}
          />
        ) : (
          <RowView
            {...view}
            message={row}
            continued={continued}
            View={MessageView}
          />
        )}
      </article>
      {after && <Notices notices={after} previousMillis={millisOf(row)} />}
    </>
  );
});

/** Covers its row, so that a click anywhere on the message selects it. */
function Checkbox({
  message,
  checked,
  autoFocus,
  onToggle,
}: {
  message: Message;
  checked: boolean;
  /** Takes the focus from the toolbar, which is hidden meanwhile. */
  autoFocus?: boolean;
  onToggle?: (message: Message) => void;
}): ReactNode {
  const { text } = usePreview(message, 80);
  return (
    <label className="qr-select">
      <input
        type="checkbox"
        aria-label={text}
        checked={checked}
        autoFocus={autoFocus}
        onChange={() => onToggle?.(message)}
      />
    </label>
  );
}
