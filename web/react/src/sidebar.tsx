import { useId, useState, type KeyboardEvent, type ReactNode } from "react";
import { useStrings } from "./config.js";
import { Guard } from "./guard.js";
import { Icon, type IconName } from "./icon.js";

/** One of the sidebar's views, such as the chat list. */
export interface SidebarView {
  key: string;
  icon: IconName;
  title: string;
  /** Shown on its tab, for the first view only while another is shown. Give an element that follows its own count, so that a change renders nothing else. */
  badge?: ReactNode;
  /** Shown beside its title. */
  actions?: ReactNode;
  content: ReactNode;
}

/** Shows one of several views, and tabs to switch. The first stays mounted, and so keeps its scroll position. */
export function SidebarViews({
  views,
}: {
  views: readonly SidebarView[];
}): ReactNode {
  const strings = useStrings();
  const id = useId();
  const [chosen, select] = useState<string>();
  const current = views.find(({ key }) => key === chosen) ?? views[0]!;
  return (
    <>
      <div className="qr-sidebar-header">
        <h2>{current.title}</h2>
        <Guard key={current.key}>{current.actions}</Guard>
      </div>
      <div className="qr-column">
        {views.map(
          ({ key, content }, index) =>
            (index === 0 || key === current.key) && (
              <div
                key={key}
                className="qr-column"
                role="tabpanel"
                aria-labelledby={id + key}
                data-covered={key !== current.key || undefined}
              >
                <Guard>{content}</Guard>
              </div>
            ),
        )}
      </div>
      {views.length > 1 && (
        <div
          className="qr-tabs"
          role="tablist"
          aria-label={strings.sidebarViews}
          onKeyDown={moveTab}
        >
          {views.map(({ key, icon, title, badge }, index) => (
            <button
              key={key}
              id={id + key}
              type="button"
              role="tab"
              aria-selected={key === current.key}
              tabIndex={key === current.key ? 0 : -1}
              onClick={() => select(key)}
            >
              <Icon name={icon} />
              <span>{title}</span>
              {(index > 0 || key !== current.key) && badge}
            </button>
          ))}
        </div>
      )}
    </>
  );
}

/** The left and right arrows select the neighbouring tab. */
function moveTab({ key, target, currentTarget }: KeyboardEvent): void {
  if (key !== "ArrowLeft" && key !== "ArrowRight") return;
  const rtl = getComputedStyle(currentTarget).direction === "rtl";
  const tabs = [...currentTarget.children] as HTMLElement[];
  const step = (key === "ArrowLeft") === rtl ? 1 : -1;
  const index = tabs.indexOf(target as HTMLElement) + step;
  const next = tabs.at(index % tabs.length)!;
  next.focus();
  next.click();
}

/** The count on a tab. It is hidden at 0. */
export function TabBadge({ count }: { count: number }): ReactNode {
  const strings = useStrings();
  return (
    count > 0 && (
      <span
        className="qr-tab-badge"
        role="img"
        aria-label={strings.unread(count)}
      >
        {count > 99 ? "99+" : count}
      </span>
    )
  );
}
