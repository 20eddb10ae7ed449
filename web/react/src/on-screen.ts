import { useEffect, useState, type RefObject } from "react";
import { isAway } from "./attention.js";
import { hasLayout } from "./layout.js";

/** Below this opacity, text cannot be read. */
const minOpacity = 0.1;
const checkMillis = 200;

/** Returns an element and its ancestors, also those around a shadow root. */
function ancestorsOf(element: Element): Element[] {
  const all: Element[] = [];
  for (
    let one: Element | undefined = element;
    one;
    one = one.parentElement ?? (one.parentNode as ShadowRoot | null)?.host
  )
    all.push(one);
  return all;
}

/** Reports whether something opaque of the page around the kit lies over the middle of a box. */
function isCovered(element: Element, box: DOMRectReadOnly): boolean {
  const root = element.closest(".qr-root") ?? element;
  const scope = element.getRootNode() as Document | ShadowRoot;
  const around = ancestorsOf(root);
  for (const one of scope.elementsFromPoint(
    box.x + box.width / 2,
    box.y + box.height / 2,
  )) {
    if (root.contains(one) || around.includes(one)) return false;
    const { backgroundColor, opacity } = getComputedStyle(one);
    if (opacity === "1" && !/rgba|\//.test(backgroundColor)) return true;
  }
  return false;
}

/**
 * Reports whether the user can see an element that intersects the viewport. An IntersectionObserver does not
 * notice that it is hidden, faded out, scaled to nothing or covered.
 */
export function canBeSeen(element: Element): boolean {
  if (isAway() || getComputedStyle(element).visibility !== "visible")
    return false;
  if (!hasLayout()) return true;
  const opacity = ancestorsOf(element).reduce(
    (all, one) => all * Number(getComputedStyle(one).opacity),
    1,
  );
  const own = element.getBoundingClientRect();
  const view = element.closest(".qr-scroller")?.getBoundingClientRect() ?? own;
  const left = Math.max(own.left, 0);
  const top = Math.max(own.top, view.top, 0);
  const width = Math.min(own.right, innerWidth) - left;
  const height = Math.min(own.bottom, view.bottom, innerHeight) - top;
  return (
    opacity >= minOpacity &&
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
