/** What the app's back end gives a visitor. */
export interface SupportSession {
  /** The nodes' URLs. */
  servers: readonly string[];
  app: string;
  user: string;
  /** A new access token for `user`. */
  token: string;
  /** The visitor's support conversation, which must exist. */
  conversation: string;
}

/** A URL that answers a POST with a session as JSON, or a function that returns one. */
export type SessionSource = string | (() => Promise<SupportSession>);

const timeoutMillis = 20_000;

async function post(url: string): Promise<unknown> {
  const response = await fetch(url, {
    method: "POST",
    credentials: "include",
    signal: AbortSignal.timeout(timeoutMillis),
  });
  if (!response.ok)
    throw new Error(`support session: HTTP ${response.status} from ${url}`);
  return response.json();
}

/** Asks the back end for a session, and checks its fields. */
export async function loadSession(
  source: SessionSource,
): Promise<SupportSession> {
  const answer = await (typeof source === "string" ? post(source) : source());
  const session = (answer ?? {}) as SupportSession;
  if (!Array.isArray(session.servers) || session.servers.length === 0)
    throw new TypeError("support session: `servers` must be a list of URLs");
  for (const field of ["app", "user", "token", "conversation"] as const)
    if (typeof session[field] !== "string" || !session[field])
      throw new TypeError(`support session: \`${field}\` must be a string`);
  return session;
}
