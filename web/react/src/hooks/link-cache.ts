import {
  errorOf,
  type Client,
  type FileLink,
  type FileLinks,
} from "@quorate/client";

const idsPerRequest = 100;
const maxLinks = 1000;
/** A link that expires sooner than this is not handed out again. */
const marginMillis = 60_000;

/** Requests file links in batches, and keeps them so that the platform's cache of the content stays useful. */
export class LinkCache {
  readonly #links = new Map<string, FileLink>();
  /** By conversation: the request that has not been sent yet. */
  readonly #batches = new Map<
    string,
    { ids: Set<string>; result: Promise<FileLinks> }
  >();

  constructor(private readonly client: Client) {}

  /** Returns a link that is still valid and points to the client's node. */
  get(conversation: string, fileId: string): FileLink | undefined {
    const link = this.#links.get(`${fileId} ${conversation}`);
    const { httpBase, serverMillis } = this.client;
    return link?.original?.url.startsWith(httpBase) &&
      Number(link.expiresMillis) > serverMillis + marginMillis
      ? link
      : undefined;
  }

  /** Requests a new link. */
  async fetch(conversation: string, fileId: string): Promise<FileLink> {
    let batch = this.#batches.get(conversation);
    if (!batch || batch.ids.size === idsPerRequest) {
      const ids = new Set<string>();
      const result = Promise.resolve().then(() => {
        this.#batches.delete(conversation);
        return this.client.conversation(conversation).fileLinks([...ids]);
      });
      this.#batches.set(conversation, (batch = { ids, result }));
    }
    batch.ids.add(fileId);
    const { links, skipped } = await batch.result;
    const link = links.find((one) => one.fileId === fileId);
    if (!link) {
      const refusal = skipped.find(({ subject }) => subject === fileId)?.error;
      throw refusal
        ? errorOf(refusal)
        : new Error(`no link for the file ${fileId}`);
    }
    this.#links.set(`${fileId} ${conversation}`, link);
    if (this.#links.size > maxLinks)
      this.#links.delete(this.#links.keys().next().value!);
    return link;
  }
}
