// The address says which chat is open, so reloading and going back work.
import { useSyncExternalStore } from "react";

function onHashChange(listener: () => void): () => void {
  addEventListener("hashchange", listener);
  return () => removeEventListener("hashchange", listener);
}

/** Follows the open chat, and the code of an invite link. */
export function useRoute(): { chat?: string; invite?: string } {
  const hash = useSyncExternalStore(onHashChange, () => location.hash);
  return Object.fromEntries(new URLSearchParams(hash.slice(1)));
}

/** Returns the fragment that opens a chat. */
export const chatHash = (id: string) => id && `#chat=${encodeURIComponent(id)}`;

/** Returns the address of an invite link. */
export const inviteUrl = (code: string) =>
  `${location.origin}${location.pathname}#invite=${code}`;
