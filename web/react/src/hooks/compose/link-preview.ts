// A preview travels in the message's `custom` data, which older clients ignore, as {"linkPreview": {...}}.
import { text as textDraft, textOf, type Message } from "@quorate/client";
import { useEffect } from "react";
import { useDraft } from "./draft.js";
import { useSession } from "../provider.js";
import { useStable } from "../resource.js";

/** Describes a web page. */
export interface LinkPreview {
  url: string;
  title: string;
  description?: string;
  /** The address of a picture. A reader loads it only if the root's `mediaUrl` allows that. */
  image?: string;
}

/** Describes the page at an address, or resolves with undefined. A failure also means no preview. */
export type LoadLinkPreview = (
  url: string,
  signal: AbortSignal,
) => Promise<Omit<LinkPreview, "url"> | undefined>;

/** The cluster's limit for `custom`. */
const maxBytes = 2 << 10;
/** An address that is still being typed is not looked up. */
const settleMillis = 400;

/** Returns a preview with short texts, or undefined if the value is none. Any sender can have written it. */
function checked(value: unknown): LinkPreview | undefined {
  const fields = Object(value) as Record<string, unknown>;
  const cut = (name: string, length: number) => {
    const field = fields[name];
    return typeof field === "string" && field
      ? [...field.slice(0, 2 * length)].slice(0, length).join("")
      : undefined;
  };
  const [url, title] = [cut("url", maxBytes), cut("title", 120)];
  if (!url || !title) return undefined;
  const description = cut("description", 240);
  return { url, title, description, image: cut("image", maxBytes) };
}

/** Returns the `custom` data for a preview. It leaves out what does not fit, or is undefined. */
export function encodePreview(preview: LinkPreview): Uint8Array | undefined {
  const { url, title, description } = preview;
  return (
    [preview, { url, title, description }, { url, title }]
      // With the space, `text` returns bytes.
      .map((linkPreview) => textDraft(` ${JSON.stringify({ linkPreview })}`))
      .map(({ body }) => body!.subarray(1))
      .find(({ length }) => length <= maxBytes)
  );
}

/** Returns the preview that a message carries. Show it only if the text links to its `url`. */
export function linkPreviewOf({
  custom,
}: Pick<Message, "custom">): LinkPreview | undefined {
  if (custom.length === 0) return undefined;
  try {
    const json = textOf({ body: custom })!;
    return checked((JSON.parse(json) as { linkPreview: unknown }).linkPreview);
  } catch {
    return undefined; // the app's own data
  }
}

/** Reports whether a text still has a link's address. A bare domain is there without its scheme. */
export function hasLink(text: string, url: string): boolean {
  return text.includes(url.replace(/^https:\/\//, ""));
}

/** Loads the preview of a link in a draft, which is then sent with the message. `url` is undefined if there is no link. */
export function useLinkPreview(
  conversation: string,
  thread: string,
  url: string | undefined,
  load: LoadLinkPreview | undefined,
): { preview?: LinkPreview; dismiss: () => void } {
  const { drafts } = useSession();
  const { link, edit } = useDraft(conversation, thread);
  const loadLatest = useStable<
    Parameters<LoadLinkPreview>,
    ReturnType<LoadLinkPreview> | undefined
  >((...args) => load?.(...args));
  const wanted = load && url;
  const stale = !edit && link?.url !== wanted;
  useEffect(() => {
    if (!stale) return;
    const request = new AbortController();
    const update = (link?: { url: string; preview?: LinkPreview }) =>
      request.signal.aborted || drafts.update(conversation, thread, { link });
    if (drafts.get(conversation, thread)?.link) update(undefined);
    if (!wanted) return;
    const read = async () => {
      const page = await loadLatest(wanted, request.signal);
      const preview = checked({ ...page, url: wanted });
      if (preview && encodePreview(preview)) update({ url: wanted, preview });
    };
    const timer = setTimeout(() => void read().catch(() => {}), settleMillis);
    return () => {
      clearTimeout(timer);
      request.abort();
    };
  }, [stale, wanted, drafts, conversation, thread, loadLatest]);
  return {
    preview: edit || stale ? undefined : link?.preview,
    dismiss: () =>
      drafts.update(conversation, thread, { link: link && { url: link.url } }),
  };
}
