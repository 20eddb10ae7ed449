import { useEffect, useInsertionEffect, useRef } from "react";
import { useConfig } from "./config.js";
import { useStable } from "./hooks/resource.js";

/** Something open that the Back button closes. */
interface Layer {
  close: () => void;
  /** For a chat that the app controls: the URL without it. At any other URL, the app's router has made its entry. */
  home?: string;
  /** Back has taken its entry, and React or a router has yet to close it. */
  closing?: boolean;
}

/** What the kit adds to the state of a history entry. */
interface Mark {
  /** A router may copy the state into an entry for another URL, where the mark does not count. */
  url: string;
  /** How many of the kit's entries lie on the app's entry, including this one. */
  depth: number;
  /** The app's router has made this entry for a chat. */
  routed?: boolean;
  /** The page was loaded with a chat, which Back has closed since. */
  spent?: boolean;
}

/** A traversal to an entry that the browser has dropped never ends. */
const traversalMillis = 2000;
/** A layer that is still open this long after Back has refused to close, and counts again. */
const closingMillis = 2000;
/** No event reports that a navigation was declined or became a download. These show that the page is still in use. */
const signsOfStaying = ["pointerdown", "click", "keydown", "pageshow"];

/** A router that gets "popstate" after the kit would cancel a navigation that has started meanwhile. */
const afterListeners = (action: () => void) => void setTimeout(action);

function readMark(): Mark {
  const url = location.href;
  const mark = (history.state as { quorate?: Mark } | null)?.quorate;
  return mark?.url === url ? mark : { url, depth: 0 };
}

/**
 * Keeps one history entry for each open layer, all with the URL and the router's state of the entry below.
 * One entry that is pushed again after each Back would be simpler, but browsers skip such entries.
 */
class BackStack {
  readonly #layers: Layer[] = [];
  #mark = readMark();
  #length = history.length;
  #timer?: ReturnType<typeof setTimeout>;
  /** Whether a layer has opened or closed since entries were last added. */
  #changed = false;
  /** Set while the kit's own traversal is under way. */
  #traversal?: { timer: ReturnType<typeof setTimeout>; then?: () => void };
  /** The browser is loading another page, which a traversal would cancel. The user's next input overrides that. */
  #leaving = false;

  constructor() {
    for (const type of signsOfStaying)
      addEventListener(type, () => (this.#leaving = false), true);
    addEventListener("popstate", () => this.#onPopState());
  }

  /** Adds a layer until the returned function is called. */
  add(layer: Layer, position: "top" | "bottom"): () => void {
    this.#layers[position === "top" ? "push" : "unshift"](layer);
    this.update();
    return () => {
      this.#layers.splice(this.#layers.indexOf(layer), 1);
      this.update();
    };
  }

  /** Adjusts the entries after this task, so that a layer that replaces another takes over its entry. */
  update(): void {
    this.#changed = true;
    this.#schedule();
  }

  /** Remembers an entry that a router has pushed, which no event reports. */
  syncEntry(): void {
    this.#current();
  }

  /** Removes the entries above the chat's, and then calls back. */
  unwind(then: () => void): void {
    const kept = this.#active()[0]?.home ? 1 : 0;
    const surplus = this.#current().depth - kept;
    if (!this.#traversal && surplus > 0) this.#goBack(surplus);
    if (this.#traversal) this.#traversal.then = then;
    else then();
  }

  #schedule(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#reconcile());
    addEventListener("beforeunload", this.#onBeforeUnload);
  }

  readonly #onBeforeUnload = (): void => {
    this.#leaving = true;
  };

  /** Returns the current entry's mark. It is remembered, because a router may replace the state. */
  #current(): Mark {
    if (this.#mark.url !== location.href || this.#length !== history.length)
      this.#remember(readMark());
    return this.#mark;
  }

  #remember(mark: Mark): void {
    this.#mark = mark;
    this.#length = history.length;
  }

  #isRouted({ home }: Layer): boolean {
    const { url, routed } = this.#current();
    return !!home && (home !== url || !!routed);
  }

  /** Returns the layers that need an entry. */
  #active(): Layer[] {
    return this.#layers.filter((one) => !one.closing && !this.#isRouted(one));
  }

  #write(method: "pushState" | "replaceState", change: Partial<Mark>): void {
    const quorate = { ...this.#current(), spent: false, ...change };
    try {
      history[method]({ ...(history.state as object), quorate }, "");
      this.#remember(quorate);
    } catch {
      // A sandboxed frame, or Safari's rate limit. The layer still closes by its own button.
    }
  }

  #reconcile(): void {
    if (this.#layers.length === 0)
      removeEventListener("beforeunload", this.#onBeforeUnload);
    if (this.#traversal) return;
    const wanted = this.#active().length;
    const { depth, routed } = this.#current();
    if (depth > wanted && this.#leaving) return;
    if (depth > wanted) return this.#goBack(depth - wanted);
    if (!this.#changed) return;
    this.#changed = false;
    const byRouter = this.#layers.some((layer) => this.#isRouted(layer));
    // Writing it again restores a mark that the router has replaced.
    if (byRouter !== !!routed || (depth > 0 && depth < wanted))
      this.#write("replaceState", { routed: byRouter });
    for (let next = depth + 1; next <= wanted; next++)
      this.#write("pushState", { depth: next });
  }

  #goBack(steps: number): void {
    const timer = setTimeout(() => this.#endTraversal(), traversalMillis);
    this.#traversal = { timer };
    history.go(-steps);
  }

  #endTraversal(): void {
    const { timer, then } = this.#traversal!;
    clearTimeout(timer);
    this.#traversal = undefined;
    if (!then) return;
    this.#changed = false; // the layers that are left close with their chat
    afterListeners(then);
  }

  #onPopState(): void {
    const from = this.#mark;
    this.#remember(readMark());
    const { url, depth, spent } = this.#mark;
    if (!this.#traversal) this.#leaving = false; // the user's Back has cancelled any navigation
    if (this.#traversal) this.#endTraversal();
    else if (url === from.url) {
      const left = this.#active().slice(depth, from.depth).reverse();
      if (left.at(-1)?.home) this.#write("replaceState", { spent: true });
      for (const layer of left) {
        layer.closing = true;
        afterListeners(layer.close);
        setTimeout(() => (layer.closing = false), closingMillis);
      }
    } else if (spent) {
      // The router has put the list on top of the chat's entry. Back from the list must not open the chat again.
      this.#write("replaceState", {});
      history.back();
    }
    this.#schedule();
  }
}

let shared: BackStack | undefined;
const backStack = () => (shared ??= new BackStack());

/**
 * Makes the browser's Back button call `onClose` while the component is mounted. What was opened last closes first.
 * Without `onClose` it does nothing.
 */
export function useCloseOnBack(onClose: (() => void) | undefined): void {
  const enabled = useConfig().backButton && !!onClose;
  const close = useStable(() => onClose?.());
  useEffect(
    () => (enabled ? backStack().add({ close }, "top") : undefined),
    [enabled, close],
  );
}

/**
 * Makes the Back button close the open chat, unless the app's router has an entry for it. Returns a function that
 * runs a change of the chat. If the app controls the chat, that waits until the entries of dialogs and panels are
 * gone: a router would bury them, and their removal would cancel its navigation.
 */
export function useChatHistory(
  open: string,
  controlled: boolean,
  onClose: () => void,
): (change: () => void) => void {
  const { backButton } = useConfig();
  const close = useStable(onClose);
  const home = useRef("");
  // Back can come as soon as the list shows, before effects and timers. A layout effect would warn in React 18's server rendering.
  useInsertionEffect(() => {
    if (!open) shared?.syncEntry();
  }, [open]);
  useEffect(() => {
    if (!open || !home.current) home.current = location.href;
    if (!backButton) return;
    if (!open) return backStack().update(); // a reload leaves the entries of what was open
    return backStack().add(
      { close, home: controlled ? home.current : undefined },
      "bottom",
    );
  }, [open, controlled, backButton, close]);
  return (change) => {
    if (!open) home.current = location.href;
    if (backButton && controlled) backStack().unwind(change);
    else change();
  };
}
