/** The callbacks of an asynchronous API. Without one, uni-app would return a promise instead of a task. */
export interface Callbacks<Result> {
  success?: (result: Result) => void;
  fail?: (failure: { errMsg: string }) => void;
}

/** What the client uses of a `SocketTask`. */
export interface SocketTask {
  send(options: { data: ArrayBuffer } & Callbacks<unknown>): void;
  close(options: { code?: number } & Callbacks<unknown>): void;
  onOpen(listener: () => void): void;
  onMessage(listener: (event: { data: unknown }) => void): void;
  onError(listener: (event: { errMsg: string }) => void): void;
  onClose(listener: (event: { code: number; reason?: string }) => void): void;
}

/** What the client uses of a `FileSystemManager`. */
export interface FileSystem {
  getFileInfo(
    options: { filePath: string } & Callbacks<{ size: number }>,
  ): void;
  readFile(
    options: {
      filePath: string;
      position: number;
      length: number;
    } & Callbacks<{ data: unknown }>,
  ): void;
  writeFile(
    options: { filePath: string; data: ArrayBuffer } & Callbacks<unknown>,
  ): void;
  appendFile(
    options: { filePath: string; data: ArrayBuffer } & Callbacks<unknown>,
  ): void;
  rename(
    options: { oldPath: string; newPath: string } & Callbacks<unknown>,
  ): void;
  unlink(options: { filePath: string } & Callbacks<unknown>): void;
}

/** What the client uses of `wx` or `uni`. Some of uni-app's targets lack the optional parts. */
export interface MiniProgramApi {
  connectSocket(
    options: {
      url: string;
      protocols: string[];
      timeout: number;
    } & Callbacks<unknown>,
  ): SocketTask;
  request(
    options: {
      url: string;
      method: "GET" | "PUT" | "POST";
      header: Record<string, string>;
      data?: ArrayBuffer;
      responseType: "arraybuffer";
      timeout: number;
    } & Callbacks<{ statusCode: number; header: object; data: unknown }>,
  ): { abort(): void };

  getStorageSync(key: string): unknown;
  setStorageSync(key: string, value: string): void;
  removeStorageSync(key: string): void;
  /** The sizes are in KB. */
  getStorageInfoSync(): {
    keys: string[];
    currentSize: number;
    limitSize: number;
  };

  onNetworkStatusChange(
    listener: (event: { networkType: string }) => void,
  ): void;
  offNetworkStatusChange(listener: (event: unknown) => void): void;
  onAppShow?(listener: () => void): void;
  offAppShow?(listener: () => void): void;
  onAppHide?(listener: () => void): void;
  offAppHide?(listener: () => void): void;

  getFileSystemManager?(): FileSystem;
  getRandomValues?(
    options: { length: number } & Callbacks<{ randomValues: ArrayBuffer }>,
  ): unknown;
}

/** Calls an API with callbacks, and returns its result. A failure becomes an `Error`. */
export function promised<Result>(
  start: (callbacks: Callbacks<Result>) => unknown,
): Promise<Result> {
  return new Promise((success, reject) => {
    start({
      success,
      fail: (failure) => reject(new Error(messageOf(failure))),
    });
  });
}

/** Returns the text of a failure. These APIs throw and report plain objects. */
export function messageOf(failure: unknown): string {
  const { errMsg, message } = (failure ?? {}) as Record<
    string,
    string | undefined
  >;
  return errMsg ?? message ?? String(failure);
}

/** Returns the bytes as an `ArrayBuffer` of their own, since the APIs take no views. */
export function bufferOf(bytes: Uint8Array<ArrayBuffer>): ArrayBuffer {
  return bytes.byteLength === bytes.buffer.byteLength
    ? bytes.buffer
    : bytes.slice().buffer;
}
