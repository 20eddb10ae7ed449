import { QuorateError } from "../errors.js";
import type { Fetch, Socket } from "../options.js";
import { decodeUtf8 } from "../utf8.js";
import {
  bufferOf,
  messageOf,
  promised,
  type MiniProgramApi,
  type SocketTask,
} from "./api.js";

/** Longer than the client's own limit for a part of a file, so that the client's decides. */
const requestTimeoutMillis = 600_000;

const notListed = /not in domain list/;
const listIt = "add the node to the mini program's server domains";

/** WeChat matches a URL against its domain list as text, and refuses an explicit default port. */
const withoutDefaultPort = (url: string) =>
  url.replace(/^((?:https|wss):\/\/[^/]+):443(?=\/|$)/, "$1");

/** Returns the class for the client's option `WebSocket`. */
export function webSocketOf(
  api: MiniProgramApi,
  timeout: number,
): new (url: string, protocol: string) => Socket {
  return class extends TaskSocket {
    constructor(url: string, protocol: string) {
      super(api, {
        url: withoutDefaultPort(url),
        protocols: [protocol],
        timeout,
      });
    }
  };
}

/** A `SocketTask` that behaves like a WebSocket. */
class TaskSocket implements Socket {
  binaryType = "arraybuffer";
  readonly #listeners = new Map<string, (event: never) => void>();
  readonly #task?: SocketTask;
  #open = false;
  #wanted = true;

  constructor(
    api: MiniProgramApi,
    options: { url: string; protocols: string[]; timeout: number },
  ) {
    // A refusal may come before the client listens, and without a task.
    const task = api.connectSocket({
      ...options,
      fail: (failure) => queueMicrotask(() => this.fail(messageOf(failure))),
    }) as SocketTask | undefined;
    this.#task = task;
    task?.onOpen(() => {
      this.#open = true;
      if (this.#wanted) this.#emit("open", {});
      else this.close();
    });
    task?.onMessage((event) => this.#emit("message", event));
    task?.onError((failure) => this.fail(messageOf(failure)));
    task?.onClose((event) => {
      this.#open = false;
      this.#emit("close", event);
    });
  }

  addEventListener(type: string, listener: (event: never) => void): void {
    this.#listeners.set(type, listener);
  }

  send(data: Uint8Array<ArrayBuffer>): void {
    this.#task?.send({
      data: bufferOf(data),
      fail: (failure) => this.fail(messageOf(failure)),
    });
  }

  /** A task that is still connecting cannot be closed. It is closed when it opens, or it would hold one of the five sockets. */
  close(): void {
    this.#wanted = false;
    if (this.#open) this.#task?.close({ code: 1000, fail: () => {} });
    this.#open = false;
  }

  fail(cause: string): void {
    this.#emit("error", {
      message: notListed.test(cause) ? `${listIt} (${cause})` : cause,
    });
  }

  #emit(type: string, event: object): void {
    if (this.#wanted) this.#listeners.get(type)?.(event as never);
  }
}

/** Returns a `fetch` on top of `request`. `uploadFile` would not do: it sends a whole file as a form, and cannot resume. */
export function fetchOf(api: MiniProgramApi): Fetch {
  return async (url, { method, headers, body, signal }) => {
    let task: { abort(): void } | undefined;
    const abort = () => task?.abort();
    if (signal?.aborted) throw new Error("the request was aborted");
    signal?.addEventListener("abort", abort);
    const { statusCode, header, data } = await promised<{
      statusCode: number;
      header: object;
      data: unknown;
    }>(
      (callbacks) =>
        (task = api.request({
          url: withoutDefaultPort(url),
          method: method ?? "GET",
          header: headers,
          data: body && bufferOf(body),
          responseType: "arraybuffer",
          timeout: requestTimeoutMillis,
          ...callbacks,
        })),
    )
      .catch((error: Error) => {
        throw notListed.test(error.message)
          ? new QuorateError("invalid", `${listIt} (${error.message})`)
          : error;
      })
      .finally(() => signal?.removeEventListener("abort", abort));
    const buffer = Promise.resolve(data as ArrayBuffer);
    const fields = Object.entries(header as Record<string, string>);
    return {
      ok: statusCode >= 200 && statusCode < 300,
      status: statusCode,
      headers: {
        get: (name) =>
          fields.find(
            ([key]) => key.toLowerCase() === name.toLowerCase(),
          )?.[1] ?? null,
      },
      arrayBuffer: () => buffer,
      json: async () =>
        JSON.parse(decodeUtf8(new Uint8Array(await buffer))) as unknown,
      blob: () =>
        Promise.reject(
          new QuorateError(
            "invalid",
            "a mini program has no Blob: use MiniProgram.download",
          ),
        ),
    };
  };
}
