import type { Unsent } from "@quorate/client";
import {
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type ComponentType,
  type ReactNode,
} from "react";
import { useConfig, useStrings } from "../config.js";
import { MessageBoundary } from "../message/boundary.js";
import { UnsentContext } from "../message/frame.js";
import { UnsentActions } from "../message/unsent.js";
import { MessageView } from "../message/view.js";
import type { MessageViewProps } from "../props.js";

/** A message in a view, or a note if the view throws. */
export function RowView({
  View,
  ...props
}: MessageViewProps & { View: ComponentType<MessageViewProps> }): ReactNode {
  const strings = useStrings();
  return (
    <MessageBoundary
      version={props.message}
      fallback={<p className="qr-system">{strings.unsupported}</p>}
    >
      <View {...props} />
    </MessageBoundary>
  );
}

/**
 * An unsent message. The app's view shows it if it gives `unsent` to a `MessageFrame`. Any other view would make it
 * look sent and offer actions on an empty id, so the default view replaces it before the browser paints.
 * If the view lacks `MessageUnsentActions`, they follow it, so that no refusal goes unseen.
 */
export function UnsentRowView(
  props: MessageViewProps & { unsent: Unsent },
): ReactNode {
  const { MessageView: AppView } = useConfig();
  const frame = useRef<HTMLDivElement>(null);
  const [framed, setFramed] = useState(true);
  const [hasActions, setHasActions] = useState(false);
  const row = useMemo(() => ({ frame, setHasActions }), []);
  useLayoutEffect(() => {
    if (!frame.current) setFramed(false);
  }, []);
  return (
    <UnsentContext.Provider value={row}>
      <RowView
        key={`${framed}`}
        {...props}
        View={framed ? AppView : MessageView}
      />
      {!hasActions && <UnsentActions unsent={props.unsent} />}
    </UnsentContext.Provider>
  );
}
