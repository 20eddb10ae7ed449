import { addNetworkStateListener } from "expo-network";
import type { NetworkAdapter } from "../adapters.js";

/** The phone's network, from `expo-network`. */
export const network: NetworkAdapter = {
  subscribe(listener) {
    const subscription = addNetworkStateListener(({ isConnected, type }) =>
      listener(isConnected ? (type ?? "unknown") : undefined),
    );
    return () => subscription.remove();
  },
};
