import { createContext, useContext, type ReactNode } from "react";
import { names, time } from "../format.js";
import type { Query } from "../query.js";

/** The colour of a state. Text always says the same. */
export type Tone = "good" | "warn" | "bad" | "plain";

/** A short state within a line. */
export function Badge({
  tone = "plain",
  children,
}: {
  tone?: Tone;
  children: ReactNode;
}) {
  return <span className={`badge ${tone}`}>{children}</span>;
}

/** A message across the page or card. */
export function Notice({
  tone,
  children,
}: {
  tone: Tone;
  children: ReactNode;
}) {
  return (
    <div
      className={`notice ${tone}`}
      role={tone === "bad" ? "alert" : "status"}
    >
      {children}
    </div>
  );
}

/** Says which nodes a response lacks. */
export function Missing({ nodes }: { nodes?: string[] }) {
  return (
    nodes && (
      <Notice tone="warn">Incomplete: no answer from {names(nodes)}.</Notice>
    )
  );
}

/** True while the page's banner says that the console's node is unavailable. */
export const OutageContext = createContext(false);

/** Renders the data of a query, and says if it is loading, failed or out of date. */
export function Loaded<T>({
  query: { data, error, at },
  children,
}: {
  query: Query<T>;
  children: (data: T) => ReactNode;
}) {
  const announced = useContext(OutageContext) && error?.transient;
  return (
    <>
      {announced && (
        <p className={at ? "stale muted" : "empty"}>
          {at ? `Showing data from ${time(at)}.` : "Retrying…"}
        </p>
      )}
      {error && !announced && (
        <Notice tone={data ? "warn" : "bad"}>
          {error.transient
            ? `Unavailable: ${error.message}. Retrying.`
            : error.message}
          {at && ` Showing data from ${time(at)}.`}
        </Notice>
      )}
      {data
        ? children(data)
        : !error && (
            <p className="empty" aria-busy>
              Loading…
            </p>
          )}
    </>
  );
}
