import { withTimeout } from "./abort.js";
import { QuorateError } from "./errors.js";
import { httpBaseOf, nameOf } from "./servers.js";

const probeEveryMillis = 30_000;
const probeTimeoutMillis = 5000;

/** What Node.js, Android and iOS report, and what it means. The first match counts. */
const causes: [RegExp, string][] = [
  [
    /ENOTFOUND|EAI_AGAIN|resolve host|nodename/,
    "DNS does not resolve the host name",
  ],
  [
    /ECONNREFUSED|Connection refused/,
    "the connection was refused: check the port, and that the node runs",
  ],
  [
    /CERT_|[Cc]ertificate|CertPath/,
    "the certificate is not trusted: it must be current, name this host, and come from a CA that this device trusts",
  ],
  [/EPROTO|ERR_SSL/, "TLS failed: if the node has plain_clients, use ws://"],
  [/CLEARTEXT/, "the app may not connect without TLS: use wss://"],
  [
    /response.*\b403\b/,
    "a proxy forbids the request: check its rules for the origin",
  ],
  [/response.*\b(429|50\d)\b/, "the node is full, or a proxy cannot reach it"],
  [
    /response.*\b\d{3}\b/,
    "there is no WebSocket at this URL: check the scheme, the path and any proxy",
  ],
];

/** Returns what an error, or an event of a WebSocket, says about the cause. Browsers say nothing. */
export function detailOf(report: unknown): string {
  const { error, code, message, reason } = (report ?? {}) as Record<
    string,
    unknown
  >;
  if (error) return detailOf(error);
  const detail = [code, message, reason]
    .filter((part) => part && typeof part === "string")
    .join(" ");
  return detail.includes("non-101") ? "" : detail; // Node's own WebSocket says this of every failure
}

/** Explains why connections do not open. */
export class Diagnosis {
  /** Whether to ask over HTTP when a WebSocket hides the cause. After a first success, an outage should cause no extra requests. */
  probing = true;
  readonly #probes = new Map<string, { millis: number; found?: string }>();

  /** Returns the error for a failed attempt. It never waits: what a probe finds explains the next failures. */
  explain(server: string, detail: string): QuorateError {
    const cause =
      pageProblem(server) ??
      (detail ? describe(detail) : this.#probe(server)) ??
      `the platform hides whether DNS, the port, the certificate or a Content Security Policy is the cause: open ${httpBaseOf(server)}/healthz to see`;
    return new QuorateError(
      "unavailable",
      `the connection to ${nameOf(server)} has failed: ${cause}`,
    );
  }

  #probe(server: string): string | undefined {
    if (!this.probing) return undefined;
    const probe = this.#probes.get(server) ?? { millis: 0 };
    this.#probes.set(server, probe);
    if (Date.now() - probe.millis >= probeEveryMillis) {
      probe.millis = Date.now();
      void askOverHttp(server).then((found) => (probe.found = found));
    }
    return probe.found;
  }
}

function describe(detail: string): string {
  const cause = causes.find(([pattern]) => pattern.test(detail))?.[1];
  return cause ? `${cause} (${detail})` : detail;
}

function pageProblem(server: string): string | undefined {
  if (/^\w+:\/\/(localhost|127\.[\d.]+|\[::1\])[:/]/.test(server))
    return undefined;
  if (globalThis.location?.protocol === "https:" && server.startsWith("ws:"))
    return "mixed content: a page from https:// needs a wss:// server";
  return globalThis.navigator?.onLine === false
    ? "the device is offline"
    : undefined;
}

async function askOverHttp(server: string): Promise<string | undefined> {
  try {
    await withTimeout(probeTimeoutMillis, (signal) =>
      fetch(`${httpBaseOf(server)}/healthz`, {
        method: "HEAD",
        mode: "no-cors",
        signal,
      }),
    );
    return "the server answers HTTP, but no WebSocket opens: check the path, and that any proxy passes WebSockets from this origin";
  } catch (error) {
    return describe(detailOf((error as Error).cause)) || undefined;
  }
}
