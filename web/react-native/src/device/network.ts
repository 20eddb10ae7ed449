import { useClient } from "@quorate/react/internal";
import { useEffect } from "react";
import type { NetworkAdapter } from "../adapters.js";

/** Replaces the connection when the network changes. The old socket would seem open until it times out. */
export function useReconnect(adapter?: NetworkAdapter): void {
  const client = useClient();
  useEffect(() => {
    let known: { network?: string } | undefined;
    return adapter?.subscribe((network) => {
      // The first report may only describe the network that the client uses.
      const changed = known
        ? known.network !== network
        : !network || !!client.connectionError;
      known = { network };
      if (changed) client.reconnect();
    });
  }, [adapter, client]);
}
