import { Diagnosis, detailOf } from "./diagnosis.js";
import { QuorateError } from "./errors.js";
import type { Options, Socket, Transport } from "./options.js";
import { WebTransportSocket } from "./webtransport.js";

const protocol = "quorate.v1";

/** How long a server gets only WebSocket after WebTransport was slower there, or did not work. */
const avoidMillis = 5 * 60_000;

/** What a connection reports. It reports nothing after its `close`. */
export interface ConnectionListener {
  open(): void;
  message(data: unknown): void;
  /** The status is that of a WebSocket. There is none after an error. The detail is what the platform says of the cause. */
  ended(status?: number, detail?: string): void;
}

/** The ways to one server. */
interface Route {
  webSocket(): Socket;
  /** Returns undefined if WebTransport is not to be tried. */
  webTransport(): Socket | undefined;
  avoidWebTransport(): void;
  headStartMillis: number;
}

/** Decides which transports to try at a server. */
export class Dialer {
  readonly diagnosis = new Diagnosis();
  readonly #WebSocket: NonNullable<Options["WebSocket"]>;
  readonly #tuning: Exclude<Options["webTransport"], boolean | undefined>;
  readonly #avoidedUntil = new Map<string, number>();

  constructor(private readonly options: Options) {
    this.#tuning =
      typeof options.webTransport === "object"
        ? { ...options.webTransport }
        : {};
    this.#WebSocket = options.WebSocket ?? globalThis.WebSocket;
    if (!this.#WebSocket)
      throw new QuorateError(
        "invalid",
        "this platform has no WebSocket: give one in the options",
      );
  }

  dial(server: string, listener: ConnectionListener): Connection {
    return new Connection(listener, {
      webSocket: () => this.#webSocket(server),
      webTransport: () => this.#webTransport(server),
      avoidWebTransport: () =>
        this.#avoidedUntil.set(server, Date.now() + avoidMillis),
      headStartMillis: this.#tuning.headStartMillis ?? 0,
    });
  }

  #webSocket(server: string): Socket {
    try {
      return new this.#WebSocket(server, protocol);
    } catch (error) {
      if (error instanceof QuorateError) throw error;
      throw this.diagnosis.explain(server, String(error));
    }
  }

  #webTransport(server: string): Socket | undefined {
    // An app's own WebSocket, a path or a query may select a route that UDP would bypass.
    const wanted =
      this.options.webTransport ??
      (!this.options.WebSocket && /^wss:\/\/[^/@]+\/(ws)?$/.test(server));
    if (!wanted || Date.now() < (this.#avoidedUntil.get(server) ?? 0))
      return undefined;
    const { serverCertificateHashes } = this.#tuning;
    try {
      const url = `https://${new URL(server).host}/${protocol}`;
      return new WebTransportSocket(
        new WebTransport(url, { serverCertificateHashes }),
      );
    } catch {
      return undefined; // the platform has none, or the page may not use it
    }
  }
}

/**
 * Races WebTransport and WebSocket, and keeps the one that opens first. Nothing is sent
 * before that, so the node sees one sign-in.
 */
export class Connection {
  /** Undefined until it is open. */
  transport?: Transport;
  readonly #sockets = new Map<Transport, Socket>();
  readonly #racing: boolean;
  #headStart?: ReturnType<typeof setTimeout>;
  #heard = false;

  constructor(
    private readonly listener: ConnectionListener,
    private readonly route: Route,
  ) {
    const quic = route.webTransport();
    this.#racing = !!quic;
    if (!quic) {
      this.#enter("websocket", route.webSocket());
      return;
    }
    this.#enter("webtransport", quic);
    // A timer of 0 ms can take a second in a background tab.
    if (route.headStartMillis > 0)
      this.#headStart = setTimeout(
        () => this.#fallBack(),
        route.headStartMillis,
      );
    else queueMicrotask(() => this.#fallBack());
  }

  send(bytes: Uint8Array<ArrayBuffer>): void {
    if (this.transport) this.#sockets.get(this.transport)?.send(bytes);
  }

  /** @param silent Whether the node has left a ping unanswered. */
  close(silent: boolean): void {
    clearTimeout(this.#headStart);
    // Some networks pass a QUIC handshake and drop what follows.
    if (this.transport === "webtransport" && (silent || !this.#heard))
      this.route.avoidWebTransport();
    for (const transport of this.#sockets.keys()) this.#drop(transport, silent);
  }

  #fallBack(): void {
    if (
      this.transport ||
      this.#sockets.size === 0 ||
      this.#sockets.has("websocket")
    )
      return;
    try {
      this.#enter("websocket", this.route.webSocket());
    } catch {
      this.listener.ended();
    }
  }

  #enter(transport: Transport, socket: Socket): void {
    this.#sockets.set(transport, socket);
    socket.binaryType = "arraybuffer";
    socket.addEventListener("open", () => this.#opened(transport));
    // React Native gives the cause only with the close that follows an error at once.
    let failure: string | undefined;
    socket.addEventListener("error", (event?: unknown) => {
      failure = detailOf(event);
      queueMicrotask(() => this.#ended(transport, undefined, failure));
    });
    socket.addEventListener("close", (event) =>
      this.#ended(
        transport,
        failure === undefined ? event.code : undefined,
        failure || detailOf(event),
      ),
    );
    socket.addEventListener("message", ({ data }) => {
      if (!this.#sockets.has(transport)) return;
      this.#heard = true;
      this.listener.message(data);
    });
  }

  #opened(transport: Transport): void {
    if (!this.#sockets.has(transport)) return;
    clearTimeout(this.#headStart);
    this.transport = transport;
    this.#drop(transport === "websocket" ? "webtransport" : "websocket");
    if (this.#racing && transport === "websocket")
      this.route.avoidWebTransport();
    this.listener.open();
  }

  #ended(transport: Transport, status?: number, detail?: string): void {
    if (!this.#sockets.has(transport)) return;
    // A failed WebSocket ends the race: TCP learns at once that a node is down, and UDP may not.
    if (this.transport || transport === "websocket")
      return this.listener.ended(status, detail);
    this.#fallBack();
    this.#drop(transport);
  }

  #drop(transport: Transport, silent = false): void {
    const socket = this.#sockets.get(transport);
    this.#sockets.delete(transport);
    if (silent && socket?.terminate) socket.terminate();
    else socket?.close(1000);
  }
}
