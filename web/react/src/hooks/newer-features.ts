import { codeOf } from "@quorate/client";

/**
 * The options of a request that needs format level 22. An upgrade can be held for days. A call that waited
 * for it would block the later ones of its lane, and make the client try one node after another.
 */
export const noWait = { wait: false };

/** Drops the error with which an older cluster refuses such a request, for screens that work without it. */
export function unlessUnsupported(error?: Error): Error | undefined {
  return ["unavailable", "invalid"].includes(codeOf(error) ?? "")
    ? undefined
    : error;
}
