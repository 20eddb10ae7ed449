import { QuorateError } from "./errors.js";
import type { NodeInfo } from "./gen/quorate_pb.js";

/** Returns the URL of a server's WebSocket, or undefined if the text is none. */
function socketUrl(text: string): URL | undefined {
  if (!/^(ws|http)s?:\/\//i.test(text)) return undefined;
  try {
    return new URL(text.replace(/^http/i, "ws"));
  } catch {
    return undefined;
  }
}

/** Returns how to reach a node in the same way as another server. A client that came over TLS never goes on without. */
function reach(from: string, node: NodeInfo): string | undefined {
  const { protocol, pathname } = new URL(from);
  const url = socketUrl(node.http);
  if (!url || (protocol === "wss:" && url.protocol !== "wss:"))
    return undefined;
  if (url.pathname === "/") url.pathname = pathname;
  return url.href;
}

/** Returns where the node behind a WebSocket's URL serves HTTP. */
export function httpBaseOf(server: string): string {
  const { origin, pathname } = new URL(server.replace(/^ws/, "http"));
  return origin + pathname.replace(/(\/ws)?\/?$/, "");
}

/** Where the client can connect to. */
export class Servers {
  readonly #preferred: string[];
  #learned: string[] = [];

  constructor(servers: readonly string[]) {
    if (servers.length === 0)
      throw new QuorateError("invalid", "name at least one server");
    this.#preferred = servers.map((text) => {
      const url = socketUrl(text);
      if (!url)
        throw new QuorateError(
          "invalid",
          `server "${text}": want ws://, wss://, http:// or https:// and a host`,
        );
      return url.href;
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
