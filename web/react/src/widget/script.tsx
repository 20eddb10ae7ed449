// The entry point for pages without React. web/scripts/widget.js bundles it with React, the client and the styles.
import { createRoot } from "react-dom/client";
import { SupportWidget, type SupportWidgetProps } from "./widget.js";

/** The text of the kit's style sheet, which the bundler fills in. */
declare const KIT_STYLES: string;

/** A widget on the page. */
export interface MountedWidget {
  open: () => void;
  close: () => void;
  /** Takes it off the page, and disconnects. */
  remove: () => void;
}

// A shadow root keeps out the page's selectors. These rules keep out what is inherited, and the page's rem.
const hostStyles = `:host { all: initial !important; display: contents !important }
:host::before, :host::after { content: none !important }
.qr-root { --qr-font-size: 15px }`;

/** Adds a widget to the page, in a shadow root. */
export function mount({
  open: initiallyOpen = false,
  ...props
}: SupportWidgetProps): MountedWidget {
  if (!props.session)
    throw new TypeError(
      "The support widget needs `session`: the URL of your back end's endpoint",
    );
  const host = document.body.appendChild(
    document.createElement("quorate-support"),
  );
  const shadow = host.attachShadow({ mode: "open" });
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(KIT_STYLES + hostStyles);
  shadow.adoptedStyleSheets = [sheet];
  // The page sees the host as the target, not a text field, and would take typing for its shortcuts.
  for (const type of ["keydown", "keypress", "keyup"])
    host.addEventListener(type, (event) => event.stopPropagation());
  const root = createRoot(shadow);
  const render = (open: boolean) =>
    root.render(
      <SupportWidget {...props} open={open} onOpenChange={setOpen} />,
    );
  function setOpen(open: boolean): void {
    render(open);
    props.onOpenChange?.(open);
  }
  render(initiallyOpen);
  return {
    open: () => setOpen(true),
    close: () => setOpen(false),
    remove() {
      root.unmount();
      host.remove();
    },
  };
}

/** Turns a script tag's data attributes into props. */
function propsOf({
  session = "",
  title,
  greeting,
  locale,
  theme,
  color,
  font,
  radius,
}: DOMStringMap): SupportWidgetProps {
  if (theme !== undefined && theme !== "light" && theme !== "dark")
    throw new TypeError('data-theme must be "light" or "dark"');
  if (color !== undefined && !CSS.supports("color", color))
    throw new TypeError("data-color must be a CSS colour");
  if (radius !== undefined && !/^\d+$/.test(radius))
    throw new TypeError("data-radius must be a number of pixels");
  const brand = { color, font, radius: radius ? Number(radius) : undefined };
  return { session, title, greeting, locale, theme, brand };
}

const tag = [...document.scripts].find(({ src }) => src === import.meta.url);

/** The widget that this module's script tag describes, if there is such a tag. */
export const widget = tag && mount(propsOf(tag.dataset));
