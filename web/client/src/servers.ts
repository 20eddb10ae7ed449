import { QuorateError } from "./errors.js";
import type { NodeInfo } from "./gen/quorate_pb.js";

/** Splits a WebSocket's URL. React Native's `URL` cannot. */
function partsOf(url: string) {
  const [, scheme = "", user = "", host = "", path, rest = ""] =
    /^(wss?:\/\/)([^/?#]*@)?([^/?#\s]+)(\/[^?#]*)?([?#].*)?$/i.exec(url) ?? [];
  return { scheme: scheme.toLowerCase(), user, host, path: path ?? "/", rest };
}

/** Returns the URL of a server's WebSocket, or undefined if the text is none. */
function socketUrl(text: string, defaultPath = "/"): string | undefined {
  let url = String(text).replace(/^http/i, "ws");
  if (!/^wss?:\/\//i.test(url)) return undefined;
  try {
    // Only a URL class that follows the standard may normalize: React Native's can append a slash to the path.
    if (globalThis.URL && new URL("ws://A").href === "ws://a/")
      url = new URL(url).href;
  } catch {
    return undefined;
  }
  const { scheme, user, host, path, rest } = partsOf(url);
  return host
    ? scheme + user + host + (path === "/" ? defaultPath : path) + rest
    : undefined;
}

/** Returns how to reach a node in the same way as another server. A client that came over TLS never goes on without. */
function reach(from: string, node: NodeInfo): string | undefined {
  const url = socketUrl(node.http, partsOf(from).path);
  return from.startsWith("wss:") && !url?.startsWith("wss:") ? undefined : url;
}

/** Returns where the node behind a WebSocket's URL serves HTTP. */
export function httpBaseOf(server: string): string {
  const { scheme, host, path } = partsOf(server);
  return scheme.replace("ws", "http") + host + path.replace(/(\/ws)?\/?$/, "");
}

/** Returns a server's URL for an error message, without the parts that may hold credentials. */
export function nameOf(server: string): string {
  const { scheme, host, path } = partsOf(server);
  return scheme + host + path;
}

/** Where the client can connect to. */
export class Servers {
  readonly #preferred: string[];
  #learned: string[] = [];

  constructor(servers: readonly string[]) {
    if (typeof servers === "string" || !servers?.length)
      throw new QuorateError(
        "invalid",
        "name at least one server, in an array",
      );
    this.#preferred = servers.map((text) => {
      const url = socketUrl(text);
      if (!url)
        throw new QuorateError(
          "invalid",
          `server "${text}": want ws://, wss://, http:// or https:// and a host`,
        );
      return url;
    });
  }

  /**
   * Remembers the nodes of a welcome. They are shuffled, so that the clients of a dead node
   * spread over the others.
   */
  learn(from: string, nodes: readonly NodeInfo[]): void {
    this.#learned = [];
    for (const node of nodes) {
      const url = reach(from, node);
      if (!url) continue;
      this.#learned.splice(
        Math.floor(Math.random() * (this.#learned.length + 1)),
        0,
        url,
      );
    }
  }

  /** Returns the servers in the order in which to try them: one of them last, and the node that it has recommended first. */
  order(last?: string, recommended?: NodeInfo): string[] {
    const first = last && recommended && reach(last, recommended);
    const known = [...this.#preferred, ...this.#learned];
    const all = [...new Set(first ? [first, ...known] : known)];
    return all.sort((a, b) => Number(a === last) - Number(b === last));
  }
}
