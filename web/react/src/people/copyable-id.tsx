import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { useSession } from "../hooks/provider.js";
import { IconButton } from "../icon.js";

/** The id by which others find a user or a group. */
export function CopyableId({ id }: { id: string }): ReactNode {
  const strings = useStrings();
  const { report } = useSession();
  const [copied, setCopied] = useState(false);
  return (
    <small className="qr-copyable-id">
      <span>{strings.idLabel}</span>
      <bdi translate="no">{id}</bdi>
      {navigator.clipboard && (
        <IconButton
          icon={copied ? "check" : "copy"}
          label={strings.copyId}
          onClick={() =>
            void navigator.clipboard
              .writeText(id)
              .then(() => setCopied(true), report)
          }
          onBlur={() => setCopied(false)}
        />
      )}
    </small>
  );
}
