import { useSyncExternalStore } from "react";

/** The location within the console: #/PAGE?PARAMS. */
export interface Route {
  page: string;
  params: Record<string, string | undefined>;
}

function parse(hash: string): Route {
  const [, page, query] = /^#\/([^?]*)\??(.*)/.exec(hash) ?? [];
  return {
    page: page || "overview",
    params: Object.fromEntries(new URLSearchParams(query)),
  };
}

function subscribe(changed: () => void): () => void {
  addEventListener("hashchange", changed);
  return () => removeEventListener("hashchange", changed);
}

/** Returns the current route. */
export function useRoute(): Route {
  return parse(useSyncExternalStore(subscribe, () => location.hash));
}

/** Encodes the parameters that are not empty. */
export function queryString(params: Route["params"]): string {
  return new URLSearchParams(
    Object.entries(params).flatMap(([name, value]) =>
      value ? [[name, value]] : [],
    ),
  ).toString();
}

/** Returns the link to a page, which keeps the selected app. */
export function link(page: string, params: Route["params"] = {}): string {
  const query = queryString({
    app: parse(location.hash).params.app,
    ...params,
  });
  return `#/${page}${query && `?${query}`}`;
}

/** Opens a page. */
export function navigate(page: string, params?: Route["params"]): void {
  location.hash = link(page, params);
}
