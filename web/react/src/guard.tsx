import { useState, type ReactNode } from "react";
import { useStrings } from "./config.js";
import { MessageBoundary } from "./message/boundary.js";

/** Says that a part is missing, and offers to try again. */
export function Failure({
  text,
  onRetry,
}: {
  text: string;
  onRetry: () => void;
}): ReactNode {
  const strings = useStrings();
  return (
    <div className="qr-failure" role="alert">
      <span>{text}</span>
      <button type="button" className="qr-button" onClick={onRetry}>
        {strings.retry}
      </button>
    </div>
  );
}

/** Keeps a component that throws from blanking the page. It renders again when `version` changes, or when the user asks. */
export function Guard({
  version,
  children,
}: {
  version?: unknown;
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
        />
      }
    >
      {children}
    </MessageBoundary>
  );
}
