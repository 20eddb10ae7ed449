import { Client, signedIn } from "../client.js";
import type { Conversation } from "../conversation.js";
import { QuorateError } from "../errors.js";
import type { FileSource } from "../file-source.js";
import type { TransferOptions } from "../files.js";
import type { CallOptions } from "../link.js";
import type { Options } from "../options.js";
import type { Store } from "../store.js";
import type { MiniProgramApi } from "./api.js";
import { downloadFile, openFile } from "./files.js";
import { fetchOf, webSocketOf } from "./network.js";
import { randomPool } from "./random.js";
import { MiniProgramStore, Storage, type StoreOptions } from "./storage.js";

/** A client's options, without those that the platform decides. */
export type MiniProgramOptions = Omit<
  Options,
  "WebSocket" | "webTransport" | "fetch"
>;

/** Stores take turns on one `Storage`, so all instances share it. */
const storages = new WeakMap<MiniProgramApi, Storage>();

/** Creates clients, stores and files on top of `wx` or `uni`. */
export class MiniProgram {
  readonly #api: MiniProgramApi;
  readonly #storage: Storage;

  constructor(api: MiniProgramApi) {
    if (typeof api?.connectSocket !== "function")
      throw new QuorateError("invalid", "MiniProgram takes wx or uni");
    this.#api = api;
    storages.set(api, (this.#storage = storages.get(api) ?? new Storage(api)));
    void randomPool.fill(api);
  }

  /** Like `connect`. */
  async connect(
    options: MiniProgramOptions,
    call?: CallOptions,
  ): Promise<Client> {
    await randomPool.fill(this.#api);
    return signedIn(this.createClient(options), call);
  }

  /** Like `new Client`. Until it ends, the client follows the program into the background and back, and reconnects when the network changes. */
  createClient(options: MiniProgramOptions): Client {
    const api = this.#api;
    const client = new Client({
      ...options,
      WebSocket: webSocketOf(api, options.attemptMillis ?? 10_000),
      webTransport: false,
      fetch: fetchOf(api),
    });
    // The next sign-in carries the state, even if this request fails.
    const show = () => void client.setForeground(true).catch(() => {});
    const hide = () => void client.setForeground(false).catch(() => {});
    let network: string | undefined;
    // A connection over the old network falls silent without an error. One survives a change from 4G to 5G.
    const move = (event: unknown) => {
      const now = (event as { networkType: string }).networkType.replace(
        /^\dg$/,
        "cellular",
      );
      if (now !== network) client.reconnect();
      network = now;
    };
    api.onAppShow?.(show);
    api.onAppHide?.(hide);
    api.onNetworkStatusChange(move);
    client.on("ended", () => {
      api.offAppShow?.(show);
      api.offAppHide?.(hide);
      api.offNetworkStatusChange(move);
    });
    return client;
  }

  /** Returns a store in the program's storage. Give each app and user their own name. The options are as in `KeyValueStore`. */
  store(name: string, options: StoreOptions = {}): Store {
    return new MiniProgramStore(this.#storage, name, options);
  }

  /** Opens a local file for `upload` or the outbox, such as a `tempFilePath` of `chooseMedia`. The node guesses a missing type from the name. */
  file(
    path: string,
    options?: { name?: string; type?: string },
  ): Promise<FileSource> {
    return openFile(this.#api, path, options);
  }

  /** Downloads a file to a path below `wx.env.USER_DATA_PATH`. The path changes only when the download is complete. */
  download(
    conversation: Conversation,
    fileId: string,
    path: string,
    options?: TransferOptions,
  ): Promise<void> {
    return downloadFile(this.#api, conversation, fileId, path, options);
  }
}
