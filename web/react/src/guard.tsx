import { useState, type ReactNode } from "react";
import { useStrings } from "./config.js";
import { MessageBoundary } from "./message/boundary.js";

/** Says that a part is missing, and offers to try again. */
export function Failure({
  text,
  onRetry,
  children,
}: {
  text: string;
  onRetry: () => void;
  children?: ReactNode;
}): ReactNode {
  const strings = useStrings();
  return (
    <div className="qr-failure" role="alert">
      <span>{text}</span>
      <button type="button" className="qr-button" onClick={onRetry}>
        {strings.retry}
      </button>
      {children}
    </div>
  );
}

/** Keeps a component that throws from blanking the page. It renders again when `version` changes, or when the user asks. */
export function Guard({
  version,
  essential,
  children,
}: {
  version?: unknown;
  /** Shown with the failure: controls that the user must not lose. */
  essential?: ReactNode;
  children: ReactNode;
}): ReactNode {
  const strings = useStrings();
  const [attempt, setAttempt] = useState(0);
  return (
    <MessageBoundary
      key={attempt}
      version={version}
      fallback={
        <Failure
          text={strings.cannotShow}
          onRetry={() => setAttempt(attempt + 1)}
        >
          {essential}
        </Failure>
      }
    >
      {children}
    </MessageBoundary>
  );
}
