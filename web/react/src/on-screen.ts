import { useEffect, useState, type RefObject } from "react";
import { isAway } from "./attention.js";
import { hasLayout } from "./layout.js";

const checkMillis = 200;

/** Text cannot be read through a cover with at least this opacity. */
const minCoverOpacity = 0.9;

function isOpaque(element: Element): boolean {
  const { backgroundColor, backgroundImage, opacity } =
    getComputedStyle(element);
  const alpha =
    backgroundImage !== "none" || element.matches("img, video, iframe")
      ? 1
      : (/(?:^rgba.*,|\/) (.+)\)/.exec(backgroundColor)?.[1] ?? 1);
  return +alpha * +opacity >= minCoverOpacity;
}

/** Reports whether something opaque lies over the middle of a box. */
function isCovered(element: Element, box: DOMRectReadOnly): boolean {
  const root = element.closest(".qr-root") ?? element;
  const scope = element.getRootNode() as Document | ShadowRoot;
  const point = [box.x + box.width / 2, box.y + box.height / 2] as const;
  const top = scope.elementFromPoint(...point);
  // The usual case, and cheaper. Of the kit's own dialogs, only the gallery hides the messages.
  if (top && root.contains(top)) return !!top.closest(".yarl__portal");
  for (const one of scope.elementsFromPoint(...point)) {
    if (
      root.contains(one) ||
      one.contains((scope as ShadowRoot).host ?? root) ||
      one.contains(root)
    )
      return false;
    if (isOpaque(one)) return true;
  }
  return false;
}

/** The cheap part of `canBeSeen`: the user is at the page, and the element is neither hidden nor fully transparent. */
export function isShown(element: Element): boolean {
  return (
    !isAway() &&
    (element.checkVisibility?.({
      visibilityProperty: true,
      opacityProperty: true,
    }) ??
      getComputedStyle(element).visibility === "visible")
  );
}

/**
 * Reports whether the user can see an element that intersects the viewport. An IntersectionObserver does not
 * notice that it is hidden, faded out, scaled to nothing or covered.
 */
export function canBeSeen(element: Element): boolean {
  if (!isShown(element)) return false;
  if (!hasLayout()) return true;
  const own = element.getBoundingClientRect();
  const view = element.closest(".qr-scroller")?.getBoundingClientRect() ?? own;
  const left = Math.max(own.left, 0);
  const top = Math.max(own.top, view.top, 0);
  const width = Math.min(own.right, innerWidth) - left;
  const height = Math.min(own.bottom, view.bottom, innerHeight) - top;
  return (
    width >= 1 &&
    height >= 1 &&
    !isCovered(element, new DOMRect(left, top, width, height))
  );
}

/** Reports whether the user has been able to see an element since it was mounted. */
export function useWasSeen(ref: RefObject<Element | null>): boolean {
  const [seen, setSeen] = useState(false);
  useEffect(() => {
    if (seen) return;
    if (!hasLayout()) return setSeen(true);
    const element = ref.current!;
    let timer: ReturnType<typeof setTimeout>;
    const check = () => {
      if (canBeSeen(element)) setSeen(true);
      else timer = setTimeout(check, checkMillis);
    };
    const observer = new IntersectionObserver(
      (entries) => {
        clearTimeout(timer);
        if (entries.at(-1)!.intersectionRatio > 0) check();
      },
      { threshold: [0, 0.1] },
    );
    observer.observe(element);
    return () => {
      observer.disconnect();
      clearTimeout(timer);
    };
  }, [ref, seen]);
  return seen;
}
