import type { LoadLinkPreview } from "@quorate/react";

/**
 * Describes a page of this site by its title. A browser may not read other sites' pages, so they get no preview.
 * A real app asks its own server here, which fetches the page.
 */
export const linkPreview: LoadLinkPreview = async (url, signal) => {
  if (new URL(url).origin !== location.origin) return undefined;
  const response = await fetch(url, { signal });
  if (
    !response.ok ||
    !response.headers.get("Content-Type")?.startsWith("text/html")
  )
    return void response.body?.cancel();
  const page = new DOMParser().parseFromString(
    await response.text(),
    "text/html",
  );
  const meta = page.querySelector<HTMLMetaElement>("meta[name=description]");
  return { title: page.title, description: meta?.content };
};
