// Apps test their pages in jsdom, which has no layout and no modal dialogs. The kit runs there without a setup file.

let inJsdom: boolean | undefined;

/** Reports whether elements have sizes. A test's stub of ResizeObserver does not give them any. */
export function hasLayout(): boolean {
  return (
    typeof ResizeObserver !== "undefined" &&
    !(inJsdom ??= navigator.userAgent.includes("jsdom"))
  );
}

/** Returns the element that has the focus, also inside a shadow root. */
export function focusedElement(): HTMLElement | null {
  let element = document.activeElement;
  while (element?.shadowRoot?.activeElement)
    element = element.shadowRoot.activeElement;
  return element as HTMLElement | null;
}

/** Scrolls as little as needed to show an element. */
export function scrollIntoView(element: Element | null): void {
  element?.scrollIntoView?.({ block: "nearest" });
}

/** Opens a modal dialog, and returns a function that closes it. */
export function showModal(dialog: HTMLDialogElement): () => void {
  if (typeof dialog.showModal === "function") {
    dialog.showModal();
    return () => dialog.close();
  }
  const opener = focusedElement();
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Escape") return;
    event.stopPropagation();
    dialog.dispatchEvent(new Event("cancel"));
  };
  dialog.open = true;
  dialog.querySelector("button")?.focus();
  dialog.addEventListener("keydown", onKeyDown);
  return () => {
    dialog.removeEventListener("keydown", onKeyDown);
    dialog.open = false;
    opener?.focus();
  };
}

/** On a touch screen Enter begins a new line, and the focus would bring up the keyboard. */
export function isTouchScreen(): boolean {
  return hasLayout() && matchMedia("(pointer: coarse)").matches;
}

/** Reports whether the page can record: browsers allow it only over HTTPS and on localhost. */
export function canRecord(): boolean {
  return typeof MediaRecorder !== "undefined" && !!navigator.mediaDevices;
}
