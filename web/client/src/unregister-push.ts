import { withTimeout } from "./abort.js";
import { QuorateError, asError } from "./errors.js";
import type { Fetch, Options } from "./options.js";
import { Servers, httpBaseOf } from "./servers.js";
import { encodeUtf8 } from "./utf8.js";

const attemptMillis = 10_000;

/** See `Client.unregisterPush`. It tries each server once. */
export async function unregisterPush(
  { servers, app, fetch: given }: Pick<Options, "servers" | "app" | "fetch">,
  token: string,
): Promise<void> {
  const fetch: Fetch = given ?? globalThis.fetch;
  const body = encodeUtf8(JSON.stringify({ app, token }));
  // With this type, a browser sends no preflight request.
  const headers = { "Content-Type": "text/plain" };
  let reason = "";
  for (const server of new Servers(servers).order()) {
    const url = `${httpBaseOf(server)}/v1/push/unregister`;
    try {
      const { ok, status } = await withTimeout(attemptMillis, (signal) =>
        fetch(url, { method: "POST", headers, body, signal }),
      );
      if (ok) return;
      reason = `HTTP status ${status}`;
    } catch (error) {
      reason = asError(error).message;
    }
  }
  throw new QuorateError(
    "unavailable",
    `this device may still get push notifications, so try again (${reason})`,
  );
}
