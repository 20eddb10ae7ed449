import type { Conversation } from "./conversation.js";
import {
  QuorateError,
  codeNamed,
  errorOf,
  hasCode,
  retryable,
} from "./errors.js";
import { readPart, requireFile, type FileContent } from "./file-source.js";
import type { Element, FileLinks } from "./gen/quorate_pb.js";
import { randomHex } from "./ids.js";
import type { CallOptions } from "./link.js";
import type { Fetch, FetchResponse } from "./options.js";
import { backoff, sleep } from "./pause.js";

/** How often in a row a transfer may fail without progress, although the session works. */
const maxFailures = 30;
/** A request is repeated if it takes longer than this, and its bytes at the slowest rate that nodes accept. */
const stallMillis = 60_000;
const slowestBytesPerMilli = 4;
/** How much of a download is requested at a time. */
const rangeBytes = 2 ** 20;

/** What uploads and downloads take. */
export interface TransferOptions extends CallOptions {
  /** Called at the start and after each part, which is usually 1 MiB. */
  onProgress?: (bytes: number, total: number) => void;
}

/** What an upload takes. */
export interface UploadOptions extends TransferOptions {
  /** Default: the name of the `File`. */
  name?: string;
  /** Lets a later call resume this upload within a day, also after a reload. Use it for one content and one message only. */
  key?: string;
}

/** See `Conversation.upload`. */
export async function upload(
  conversation: Conversation,
  file: FileContent,
  { name, key, onProgress, signal }: UploadOptions = {},
): Promise<Element> {
  requireFile(file);
  const header = {
    key: key || randomHex(16),
    name: name ?? file.name,
    size: BigInt(file.size),
    contentType: file.type,
  };
  for (const retry = new Retry(conversation, signal); ;) {
    const to = await conversation.call("beginUpload", header, { signal });
    let stored = Number(to.received);
    onProgress?.(stored, file.size);
    while (stored < file.size) {
      // Reading first tells a file that is gone from a lost connection.
      const body = await readPart(file, stored, Number(to.partSize));
      const url = `${conversation.client.httpBase}${to.url}?offset=${stored}`;
      // React Native on Android sends no body without a type.
      const headers = { "Content-Type": "application/octet-stream" };
      const init = { method: "PUT" as const, headers, body };
      if (!(await retry.fetch(url, init, body.byteLength, bytesOf))) break;
      stored += body.byteLength;
      onProgress?.(stored, file.size);
    }
    if (stored >= file.size)
      return conversation.call(
        "finishUpload",
        { fileId: to.fileId },
        { signal },
      );
  }
}

/** See `Conversation.fileLinks`. */
export async function fileLinks(
  conversation: Conversation,
  fileIds: string[],
  options?: CallOptions,
): Promise<FileLinks> {
  const found = await conversation.call("getFileLinks", { fileIds }, options);
  for (const { original, thumbnail, large } of found.links)
    for (const variant of [original, thumbnail, large])
      if (variant) variant.url = conversation.client.httpBase + variant.url;
  return found;
}

/** See `Conversation.download`. */
export async function download(
  conversation: Conversation,
  fileId: string,
  options?: TransferOptions,
): Promise<Blob> {
  const parts: Blob[] = [];
  await downloadParts(
    conversation,
    fileId,
    blobOf,
    (part, skip) => {
      if (skip > 0) parts.length = 0;
      parts.push(part);
    },
    options,
  );
  // The type is the node's, not the uploader's: an object URL of HTML or SVG would run as the app's page.
  return new Blob(parts, {
    type: parts[0]?.type.replace("image/svg+xml", "application/octet-stream"),
  });
}

/** See `Conversation.downloadTo`. */
export function downloadTo(
  conversation: Conversation,
  fileId: string,
  write: (bytes: Uint8Array<ArrayBuffer>) => unknown,
  options?: TransferOptions,
): Promise<void> {
  return downloadParts(
    conversation,
    fileId,
    bytesOf,
    ({ buffer }, skip) => write(new Uint8Array(buffer, skip)),
    options,
  );
}

/** Reads the body of a response. */
type Read<Body> = (response: FetchResponse) => Promise<Body>;

async function bytesOf(response: FetchResponse) {
  const buffer = await response.arrayBuffer();
  return { buffer, size: buffer.byteLength };
}

/** Up to its SDK 55, Expo's `fetch` makes a `Blob` from bytes, which React Native's refuses. */
function blobOf(response: FetchResponse): Promise<Blob> {
  return response.blob().catch((error: unknown) => {
    throw /Creating blobs from/.test(String(error))
      ? new QuorateError("invalid", "this fetch has no Blob: use downloadTo")
      : error;
  });
}

/** Passes each part to `take`, with the number of its first bytes that were passed before. */
async function downloadParts<Body extends { size: number }>(
  conversation: Conversation,
  fileId: string,
  read: Read<Body>,
  take: (part: Body, skip: number) => unknown,
  { onProgress, signal }: TransferOptions = {},
): Promise<void> {
  let received = 0;
  for (const retry = new Retry(conversation, signal); ;) {
    const { links, skipped } = await fileLinks(conversation, [fileId], {
      signal,
    });
    if (skipped[0]?.error) throw errorOf(skipped[0].error);
    const file = links[0]?.original;
    if (!file) throw new QuorateError("internal", "the response has no link");
    const size = Number(file.size);
    onProgress?.(received, size);
    while (received < size) {
      const headers = {
        Range: `bytes=${received}-${received + rangeBytes - 1}`,
      };
      const part = await retry.fetch(file.url, { headers }, rangeBytes, read);
      if (!part) break;
      const skip = part.size === size ? received : 0; // a proxy may ignore the range
      await take(part, skip);
      received += part.size - skip;
      onProgress?.(received, size);
    }
    if (received >= size) return;
  }
}

/** Makes the HTTP requests of one transfer, and counts their failures. */
class Retry {
  #failures = 0;

  constructor(
    readonly conversation: Conversation,
    readonly signal?: AbortSignal,
  ) {}

  /** Returns the response's body. If a new link or another node may help, it pauses and returns undefined. */
  async fetch<Body extends { size: number }>(
    url: string,
    init: Parameters<Fetch>[1],
    bytes: number,
    read: Read<Body>,
  ): Promise<Body | undefined> {
    const fetch: Fetch = this.conversation.client.fetch ?? globalThis.fetch;
    const request = new AbortController();
    const abort = () => request.abort();
    const timer = setTimeout(abort, stallMillis + bytes / slowestBytesPerMilli);
    this.signal?.addEventListener("abort", abort);
    if (this.signal?.aborted) abort();
    let error: QuorateError;
    try {
      const response = await fetch(url, { ...init, signal: request.signal });
      if (response.ok) {
        const body = await read(response);
        if (body.size === 0) throw new Error("the response is empty");
        this.#failures = 0;
        return body;
      }
      error = await refusalOf(response);
    } catch (cause) {
      error =
        cause instanceof QuorateError
          ? cause
          : new QuorateError(
              "unavailable",
              `transfer a file: ${String(cause)}`,
            );
    } finally {
      clearTimeout(timer);
      this.signal?.removeEventListener("abort", abort);
    }
    const passing =
      retryable(error) || hasCode(error, "conflict", "unauthenticated");
    if (!passing || ++this.#failures > maxFailures) throw error;
    await sleep(backoff(this.#failures), this.signal); // the next call reports an abort
    return undefined;
  }
}

/** Converts the refusal of a node, or of a proxy before it. */
async function refusalOf(response: FetchResponse): Promise<QuorateError> {
  const body = (await response.json().catch(() => null)) as {
    code?: string;
    error?: string;
  } | null;
  const error = new QuorateError(
    codeNamed(body?.code) ??
      (response.status >= 500 ? "unavailable" : "invalid"),
    body?.error ?? `HTTP status ${response.status}`,
  );
  error.retryAfterMillis =
    1000 * Number(response.headers.get("Retry-After")) || 0;
  return error;
}
