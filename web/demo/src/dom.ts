// All that the page has instead of a framework. Strings become text nodes, never markup.

type Child = Node | string | false | undefined;

/** Returns an element of index.html. */
export function $<E extends HTMLElement = HTMLElement>(id: string): E {
  return document.getElementById(id) as E;
}

/** Makes an element. */
export function h<T extends keyof HTMLElementTagNameMap>(
  tag: T,
  properties: Partial<HTMLElementTagNameMap[T]>,
  ...children: Child[]
) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(
    ...children.filter((child) => child !== false && child !== undefined),
  );
  return element;
}

/** Gives a list these rows, which have ids. Rows that have not changed stay, and so does the focus. */
export function fill(list: HTMLElement, rows: HTMLElement[]): void {
  const focused = document.activeElement;
  const old = new Map([...list.children].map((row) => [row.id, row]));
  const wanted = new Set(
    rows.map((row) =>
      old.get(row.id)?.isEqualNode(row) ? old.get(row.id)! : row,
    ),
  );
  for (const row of old.values()) if (!wanted.has(row)) row.remove();
  [...wanted].forEach((row, i) => {
    if (list.children[i] !== row)
      list.insertBefore(row, list.children[i] ?? null);
  });
  if (focused?.id && focused !== document.activeElement)
    document.getElementById(focused.id)?.focus({ preventScroll: true });
}

/** Returns a function that has `draw` called before the next frame, once. Hidden tabs have no frames. */
export function onNextFrame(draw: () => void): () => void {
  let frame = 0;
  return () => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(draw);
  };
}

let clearing: number | undefined;

/** Shows what has gone wrong, for a while. */
export function report(error: unknown): void {
  $("problem").textContent =
    error instanceof Error ? error.message : String(error);
  clearTimeout(clearing);
  clearing = setTimeout(() => ($("problem").textContent = ""), 8000);
}

/** Shows the time of today, and the date of other days. */
export function time(millis: bigint): HTMLElement {
  const date = new Date(Number(millis));
  const today = date.toDateString() === new Date().toDateString();
  const shown = date.toLocaleString(
    [],
    today ? { timeStyle: "short" } : { month: "short", day: "numeric" },
  );
  return h("time", { dateTime: date.toISOString() }, shown);
}

/** Returns a class that gives a name its colour. */
export function hue(name: string): string {
  return `hue-${[...name].reduce((sum, letter) => (sum * 31 + letter.codePointAt(0)!) % 997, 0) % 5}`;
}
