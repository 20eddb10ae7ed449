import { useCallback, useSyncExternalStore } from "react";
import { useClient } from "./provider.js";

/** The state of the client's connection. */
export interface Connection {
  /** "ended" is final: the user was refused or signed out. */
  status: "connecting" | "connected" | "ended";
  /** The name of the node, while connected. */
  node?: string;
  /** Why the client is not connected, if that is known. */
  error?: Error;
}

const events = ["connected", "disconnected", "connectFailed", "ended"] as const;

/** Follows the client's connection. */
export function useConnection(): Connection {
  const client = useClient();
  const subscribe = useCallback(
    (listener: () => void) => {
      const stops = events.map((event) => client.on(event, listener));
      return () => stops.forEach((stop) => stop());
    },
    [client],
  );
  const node = useSyncExternalStore(subscribe, () => client.node);
  const ended = useSyncExternalStore(subscribe, () => client.error);
  const error = useSyncExternalStore(subscribe, () => client.connectionError);
  if (ended) return { status: "ended", error: ended };
  return { status: node ? "connected" : "connecting", node, error };
}
