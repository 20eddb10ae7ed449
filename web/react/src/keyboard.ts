import type { KeyboardEvent } from "react";
import { scrollIntoView } from "./layout.js";

/** Reports whether a key belongs to an input method. Safari ends the composition before its Enter, and marks the key only by code 229. */
export function isComposing({ nativeEvent }: KeyboardEvent): boolean {
  return nativeEvent.isComposing || nativeEvent.keyCode === 229;
}

/** Returns a key handler that calls `action` for Escape, and keeps that key from outer handlers. */
export function onEscape(action?: () => void): (event: KeyboardEvent) => void {
  return (event) => {
    if (!action || event.key !== "Escape" || isComposing(event)) return;
    event.stopPropagation();
    action();
  };
}

/** Moves the focus among the elements that match a selector, for the up and down arrows. */
export function moveFocus(event: KeyboardEvent, selector: string): void {
  const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  const all = step
    ? [...event.currentTarget.querySelectorAll<HTMLElement>(selector)]
    : [];
  const index = all.findIndex((one) => one.contains(event.target as Node));
  const next = step && index >= 0 ? all[index + step] : undefined;
  if (!next) return;
  event.preventDefault();
  next.focus({ preventScroll: true });
  scrollIntoView(next);
}

/** Reports whether a key begins a text. A space does not: it presses buttons and scrolls. Windows reports AltGr as Ctrl+Alt. */
export function isCharacter({
  key,
  ctrlKey,
  altKey,
  metaKey,
}: Pick<KeyboardEvent, "key" | "ctrlKey" | "altKey" | "metaKey">): boolean {
  return /^(\S|Dead|Process)$/u.test(key) && !metaKey && ctrlKey === altKey;
}
