// A JavaScript context with no more than React Native offers. Where its versions 0.76 and 0.89 differ,
// this has the weaker behaviour. It has no TextDecoder, crypto, structuredClone, streams, document or indexedDB.
import vm from "node:vm";
import { WebSocket } from "ws";

type Listener = (event?: object) => void;

class Events {
  readonly #listeners: Record<string, Set<Listener>> = {};

  addEventListener(type: string, listener: Listener): void {
    (this.#listeners[type] ??= new Set()).add(listener);
  }

  removeEventListener(type: string, listener: Listener): void {
    this.#listeners[type]?.delete(listener);
  }

  fire(type: string, event = {}): void {
    for (const listener of [...(this.#listeners[type] ?? [])]) listener(event);
  }
}

/** It drops the reason. */
class NativeAbortController {
  readonly signal = Object.assign(new Events(), { aborted: false });

  abort(): void {
    if (this.signal.aborted) return;
    this.signal.aborted = true;
    this.signal.fire("abort");
  }
}

/** It parses nothing, and appends a slash. */
class NativeURL {
  readonly href: string;

  constructor(text: string) {
    this.href = text.replace(/\/?$/, "/");
  }
}

/** It cannot be made from bytes, and only a FileReader reads it. */
class NativeBlob {
  readonly host: Blob;
  readonly size: number;
  readonly type: string;

  constructor(parts: (string | Blob | NativeBlob)[], { type = "" } = {}) {
    if (
      parts.some(
        (part) => ArrayBuffer.isView(part) || part instanceof ArrayBuffer,
      )
    )
      throw new Error(
        "Creating blobs from 'ArrayBuffer' and 'ArrayBufferView' are not supported",
      );
    this.host = new Blob(
      parts.map((part) => (part instanceof NativeBlob ? part.host : part)),
    );
    this.size = this.host.size;
    this.type = type;
  }

  slice(start: number, end: number): NativeBlob {
    return new NativeBlob([this.host.slice(start, end)]);
  }
}

class NativeFileReader {
  result?: ArrayBuffer;
  onload?: () => void;

  readAsArrayBuffer({ host }: NativeBlob): void {
    void host.arrayBuffer().then((result) => {
      this.result = result;
      this.onload?.();
    });
  }
}

/** A failure is an empty error event, followed by a close that has the cause. */
class NativeWebSocket extends Events {
  readonly #socket: WebSocket;

  constructor(url: string, protocol: string) {
    super();
    this.#socket = new WebSocket(url, protocol)
      .on("open", () => this.fire("open"))
      .on("message", (data: Buffer) =>
        this.fire("message", { data: new Uint8Array(data).buffer }),
      )
      .on("close", (code) => this.fire("close", { code }))
      .on("error", ({ message }) => {
        this.fire("error");
        this.fire("close", { code: 1006, reason: message });
      });
  }

  send(data: Uint8Array): void {
    this.#socket.send(data);
  }

  close(code: number): void {
    this.#socket.close(code);
  }
}

/** Its response has no stream. On Android, a body needs a content type. */
async function nativeFetch(url: string, init: RequestInit = {}) {
  if (init.body && !new Headers(init.headers).has("Content-Type"))
    throw new TypeError("Network request failed");
  const response = await fetch(url, { ...init, signal: undefined });
  const { ok, status, headers } = response;
  return {
    ok,
    status,
    headers,
    json: () => response.json(),
    arrayBuffer: () => response.arrayBuffer(),
    blob: async () => new NativeBlob([await response.blob()]),
  };
}

/** `expo/fetch` of Expo's SDK 54. It takes a view as the body, and passes the response's bytes to React Native's `Blob`. */
export async function expoFetch(url: string, init: RequestInit = {}) {
  if (init.body && !ArrayBuffer.isView(init.body))
    throw new TypeError("Unsupported BodyInit type");
  const response = await fetch(url, { ...init, signal: undefined });
  const { ok, status, headers } = response;
  return {
    ok,
    status,
    headers,
    json: () => response.json(),
    arrayBuffer: () => response.arrayBuffer(),
    blob: async () =>
      new NativeBlob([
        (await response.arrayBuffer()) as never,
      ]) as unknown as Blob,
  };
}

/** Runs a script in a new context, like a start of the app. Returns its global `app`, and what it writes to the console. */
export function startApp<App>(script: string): { app: App; logged: string[] } {
  const logged: string[] = [];
  const log = (line: unknown) => logged.push(String(line));
  const context = vm.createContext({
    ...{
      setTimeout,
      clearTimeout,
      setInterval,
      clearInterval,
      setImmediate,
      queueMicrotask,
    },
    ...{ TextEncoder, Uint8Array, ArrayBuffer, btoa, atob },
    console: { warn: log, error: log },
    navigator: { product: "ReactNative" },
    AbortController: NativeAbortController,
    URL: NativeURL,
    Blob: NativeBlob,
    FileReader: NativeFileReader,
    WebSocket: NativeWebSocket,
    fetch: nativeFetch,
  });
  vm.runInContext(
    `globalThis.window = globalThis.global = globalThis;
    delete Array.prototype.toSorted;
    for (const name of ["Segmenter", "PluralRules", "RelativeTimeFormat", "ListFormat", "Locale"]) delete Intl[name];`,
    context,
  );
  vm.runInContext(script, context);
  return { app: context.app as App, logged };
}
