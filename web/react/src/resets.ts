import { hasLayout } from "./layout.js";

/** What strong resets change, beyond the properties that isolation.css always restores. */
const probed = ["background", "display", "position", "height", "min-width"];

/**
 * Marks the root if the page has a reset that needs the optional rules of isolation.css. Those have a price, so a
 * temporary element tells whether they make a difference. A sheet that loads later is not noticed.
 */
export function detectResets(root: HTMLElement | null): void {
  if (!root || !hasLayout()) return;
  const mark = (
    flag: string,
    tag: string,
    change: (probe: Element) => void,
  ) => {
    if (root.hasAttribute(flag)) return;
    const probe = root.appendChild(document.createElement(tag));
    probe.className = "qr-icon-button qr-primary";
    const look = () =>
      probed
        .map((name) => getComputedStyle(probe).getPropertyValue(name))
        .join();
    const before = look();
    change(probe);
    root.toggleAttribute(flag, look() !== before);
    probe.remove();
  };
  for (const tag of ["div", "button"])
    mark("data-reset", tag, () => root.toggleAttribute("data-reset"));
  mark("data-button-reset", "button", (probe) =>
    probe.setAttribute("type", "button"),
  );
}
