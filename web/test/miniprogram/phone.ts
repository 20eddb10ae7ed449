// `wx` and `uni`, written from their documentation and from the packages miniprogram-api-typings and
// @dcloudio/types. Sockets, requests and files are real. What the documentation does not allow fails.
import { randomBytes } from "node:crypto";
import { EventEmitter } from "node:events";
import * as fs from "node:fs/promises";
import { types } from "node:util";
import { WebSocket } from "ws";
import { DirectoryStorage } from "../drivers/directory-storage.js";
import { Disk } from "../drivers/disk.js";

export interface PhoneOptions {
  name: "wx" | "uni";
  /** The directory of the storage. */
  storage: string;
  /** `wx.env.USER_DATA_PATH` */
  files: string;
  /** The hosts, with their ports, in the program's list of server domains. Default: all. */
  domains?: string[];
}

interface Callbacks {
  success?: (result: object) => void;
  fail?: (result: object) => void;
  complete?: (result: object) => void;
}
type Listener = (event?: object) => void;
type Path = { filePath: string };
type Data = { data: unknown };

const maxSockets = 5;
const maxKeyBytes = 2 ** 20;
const maxStorageBytes = 10 * 2 ** 20;

/** Only an `ArrayBuffer` is sent as bytes. A view is an object like any other. */
const bytesOf = (data: unknown) =>
  types.isArrayBuffer(data)
    ? Buffer.from(data.slice(0))
    : Buffer.from(typeof data === "string" ? data : JSON.stringify(data));

export class Phone {
  readonly api: object;
  /** Emit "AppShow", "AppHide" or "NetworkStatusChange". */
  readonly events = new EventEmitter();
  readonly sockets = new Set<WebSocket>();
  readonly disk = new Disk();
  readonly #storage: DirectoryStorage;

  /** @param toBuffer Copies bytes into an `ArrayBuffer` of the program. */
  constructor(
    private readonly options: PhoneOptions,
    private readonly toBuffer: (bytes: Uint8Array) => ArrayBuffer,
  ) {
    this.#storage = new DirectoryStorage(options.storage, this.disk);
    // Without a callback, uni-app returns a promise instead of the task.
    const withTask =
      <O extends Callbacks>(start: (o: O) => object) =>
      (o: O) => {
        const task = start(o);
        return options.name === "wx" || o.success || o.fail || o.complete
          ? task
          : Promise.resolve();
      };
    const listening = ["AppShow", "AppHide", "NetworkStatusChange"].flatMap(
      (name) => [
        [
          `on${name}`,
          (listener: Listener) => void this.events.on(name, listener),
        ],
        [
          `off${name}`,
          (listener: Listener) => void this.events.off(name, listener),
        ],
      ],
    );
    this.api = {
      ...(Object.fromEntries(listening) as object),
      ...this.#storageApi(),
      connectSocket: withTask(this.#connectSocket),
      request: withTask(this.#request),
      getFileSystemManager: () => this.#fileSystem(),
      // uni-app documents neither of these.
      ...(options.name === "wx" && {
        env: { USER_DATA_PATH: options.files },
        getRandomValues: asynchronous(
          "getRandomValues",
          ({ length }: { length: number }) => ({
            randomValues: toBuffer(randomBytes(length)),
          }),
        ),
      }),
    };
  }

  #requireListed(url: string): void {
    if (this.options.domains?.includes(url.split("/")[2]!) === false)
      throw new Error("url not in domain list");
  }

  readonly #connectSocket = (
    o: Callbacks & { url: string; protocols?: string[]; timeout?: number },
  ) => {
    const events = new EventEmitter();
    let socket: WebSocket | undefined;
    asynchronous("connectSocket", () => {
      this.#requireListed(o.url);
      if (this.sockets.size >= maxSockets)
        throw new Error("exceed max task count");
      const opened = (socket = new WebSocket(o.url, o.protocols, {
        handshakeTimeout: o.timeout ?? 60_000,
      }));
      this.sockets.add(opened);
      let wasOpen = false;
      opened
        .on(
          "open",
          () => ((wasOpen = true), events.emit("Open", { header: {} })),
        )
        .on("message", (data: Buffer, binary) =>
          events.emit("Message", {
            data: binary ? this.toBuffer(data) : String(data),
          }),
        )
        .on("error", ({ message }) => events.emit("Error", { errMsg: message }))
        .on("close", (code, reason) => {
          this.sockets.delete(opened);
          if (wasOpen) events.emit("Close", { code, reason: String(reason) });
        });
    })(o);
    const whileOpen = () => {
      if (socket?.readyState !== WebSocket.OPEN)
        throw new Error("SocketTask.readyState is not OPEN");
      return socket;
    };
    const listening = ["Open", "Message", "Error", "Close"].map((name) => [
      `on${name}`,
      (listener: Listener) => void events.on(name, listener),
    ]);
    return {
      ...(Object.fromEntries(listening) as object),
      send: asynchronous("SocketTask.send", ({ data }: Data) =>
        whileOpen().send(bytesOf(data), { binary: types.isArrayBuffer(data) }),
      ),
      close: asynchronous(
        "SocketTask.close",
        ({ code = 1000 }: { code?: number }) => whileOpen().close(code),
      ),
    };
  };

  readonly #request = (
    o: Callbacks & {
      url: string;
      method?: string;
      header?: Record<string, string>;
      data?: unknown;
      responseType?: string;
    },
  ) => {
    const task = new AbortController();
    asynchronous("request", async () => {
      this.#requireListed(o.url);
      const headers = new Headers(o.header);
      if (!headers.has("content-type"))
        headers.set("content-type", "application/json");
      const body = o.data === undefined ? undefined : bytesOf(o.data);
      const response = await fetch(o.url, {
        method: o.method,
        headers,
        body,
        signal: task.signal,
      });
      const bytes = Buffer.from(await response.arrayBuffer());
      return {
        statusCode: response.status,
        header: Object.fromEntries(response.headers),
        data:
          o.responseType === "arraybuffer"
            ? this.toBuffer(bytes)
            : String(bytes),
      };
    })(o);
    return { abort: () => task.abort() };
  };

  #storageApi() {
    const storage = this.#storage;
    const sizeOf = (key: string) => storage.sizeOf(key);
    const used = () =>
      storage.getAllKeys().reduce((sum, key) => sum + sizeOf(key), 0);
    return {
      getStorageSync: (key: string) => storage.getItem(key) ?? "",
      removeStorageSync: (key: string) => storage.removeItem(key),
      setStorageSync(key: string, value: string) {
        const bytes = Buffer.byteLength(value);
        if (bytes > maxKeyBytes)
          throw new Error("setStorageSync:fail entry size limit reached");
        if (used() - sizeOf(key) + bytes > maxStorageBytes)
          throw new Error("setStorageSync:fail exceed storage max size 10Mb");
        storage.setItem(key, value);
      },
      getStorageInfoSync: () => ({
        keys: storage.getAllKeys(),
        currentSize: Math.ceil(used() / 1024),
        limitSize: maxStorageBytes / 1024,
      }),
    };
  }

  #fileSystem() {
    const writable = (path: string) => {
      if (!path.startsWith(`${this.options.files}/`))
        throw new Error(`permission denied, open ${path}`);
      return path;
    };
    return {
      getFileInfo: asynchronous("getFileInfo", async ({ filePath }: Path) => ({
        size: (await fs.stat(filePath)).size,
      })),
      readFile: asynchronous(
        "readFile",
        async ({
          filePath,
          position,
          length,
        }: Path & { position: number; length: number }) => {
          const bytes = await fs.readFile(filePath);
          if (length < 1 || position + length > bytes.length)
            throw new Error("the value of length is out of range");
          return {
            data: this.toBuffer(bytes.subarray(position, position + length)),
          };
        },
      ),
      writeFile: asynchronous("writeFile", ({ filePath, data }: Path & Data) =>
        fs.writeFile(writable(filePath), bytesOf(data)),
      ),
      appendFile: asynchronous(
        "appendFile",
        async ({ filePath, data }: Path & Data) => {
          await fs.access(filePath); // it creates no file
          await fs.appendFile(writable(filePath), bytesOf(data));
        },
      ),
      rename: asynchronous(
        "rename",
        (o: { oldPath: string; newPath: string }) =>
          fs.rename(writable(o.oldPath), writable(o.newPath)),
      ),
      unlink: asynchronous("unlink", ({ filePath }: Path) =>
        fs.unlink(writable(filePath)),
      ),
    };
  }
}

/** Makes an API that starts its work at once, and reports to callbacks. */
function asynchronous<Options>(
  name: string,
  work: (options: Options) => object | void | Promise<object | void>,
) {
  return (options: Options & Callbacks): void => {
    const report = (callback: Callbacks["success"], result: object) => {
      callback?.(result);
      options.complete?.(result);
    };
    new Promise<object | void>((resolve) => resolve(work(options))).then(
      (result) => report(options.success, { ...result, errMsg: `${name}:ok` }),
      (error: Error) =>
        report(options.fail, { errMsg: `${name}:fail ${error.message}` }),
    );
  };
}
