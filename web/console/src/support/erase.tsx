import { count } from "../format.js";
import { Action } from "../ui/action.js";
import { Notice } from "../ui/notice.js";

/** Erases a user or a conversation, and shows the cluster's proof. */
export function Erase({
  kind,
  id,
}: {
  kind: "user" | "conversation";
  id: string;
}) {
  return (
    <Action
      label="Erase"
      title={`Erase ${kind} ${id}`}
      kind="danger"
      typeToConfirm={id}
      run={async (api) => {
        const proof = await api.call<{
          rows: number;
          purged: string[] | null;
          nothing_found?: boolean;
        }>(
          "POST",
          "/v1/app/erase",
          { [kind]: id },
          { signal: AbortSignal.timeout(24 * 3600_000) },
        );
        return proof.nothing_found ? (
          <Notice tone="warn">
            The app had no data of this {kind}. Check the id.
          </Notice>
        ) : (
          <Notice tone="good">
            Erased {count(proof.rows)} rows, and purged the stores of{" "}
            {proof.purged?.join(", ")}.
          </Notice>
        );
      }}
    >
      <p>
        {kind === "user"
          ? "Their messages, profile, memberships, devices and uploads"
          : "Its messages and memberships"}{" "}
        are removed from all nodes. This cannot be undone. Existing backups keep
        the data.
      </p>
      <p>
        It needs all storage nodes, and can take minutes. Keep this page open.
      </p>
    </Action>
  );
}
