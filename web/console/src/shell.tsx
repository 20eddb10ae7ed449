import {
  Component,
  useEffect,
  useMemo,
  useRef,
  useState,
  type ReactNode,
} from "react";
import { Api } from "./api.js";
import type { Status } from "./cluster/status.js";
import { sections as allSections } from "./pages.js";
import { refresh, useQuery } from "./query.js";
import { link, navigate, queryString, useRoute } from "./route.js";
import {
  ApiContext,
  appLabel,
  useApi,
  useIdentity,
  type App,
} from "./session.js";
import { Dialogs } from "./ui/action.js";
import { Badge, Notice, OutageContext } from "./ui/notice.js";

/** The menu and the current page. `outage` is set while this node does not answer. */
export function Shell({
  outage,
  signOut,
}: {
  outage?: Error;
  signOut: () => void;
}) {
  const me = useIdentity();
  const { key } = useApi();
  const route = useRoute();
  const sections = allSections.filter((s) => s.moderators || !me.moderator);
  // Links and the sign-in lead to the overview.
  const path =
    me.moderator && route.page === "overview" ? "reports" : route.page;
  const section = sections.find((s) => s.pages.some((p) => p.path === path));
  const page = section?.pages.find((p) => p.path === path);
  const title =
    page?.title ?? (me.moderator ? "Not for moderators" : "No such page");
  const app = section?.ofApp ? route.params.app || me.app : "";
  const api = useMemo(() => new Api(key, app), [key, app]);
  const status = useQuery<Status>(me.moderator ? "" : "/v1/cluster/status", {
    every: 300_000,
  }).data;
  const apps =
    useQuery<{ apps: App[] }>(me.moderator ? "" : "/v1/apps").data?.apps ?? [];
  const selected = apps.find((a) => a.id === app);
  const [menu, setMenu] = useState(false);
  const heading = useRef<HTMLHeadingElement>(null);
  const address = `${route.page}?${queryString(route.params)}`;
  useEffect(() => {
    document.title = `${title} · Quorate`;
    heading.current?.focus();
  }, [title, address]);

  return (
    <div className="shell">
      <aside className={menu ? "open" : ""}>
        <div className="brand">
          <img src="icon.svg" alt="" width="32" height="32" />
          <div>
            <strong>Quorate</strong>
            <small>{me.moderator ? "Moderator" : status?.cluster}</small>
          </div>
          <button aria-expanded={menu} onClick={() => setMenu(!menu)}>
            Menu
          </button>
        </div>
        <nav>
          {sections.map((s) => (
            <div key={s.title} role="group" aria-label={s.title}>
              <small aria-hidden>{s.title}</small>
              {s.pages.map((p) => (
                <a
                  key={p.path}
                  href={link(p.path)}
                  aria-current={p === page ? "page" : undefined}
                  onClick={() => setMenu(false)}
                >
                  {p.title}
                </a>
              ))}
            </div>
          ))}
        </nav>
        <div className="account">
          <span>{me.name}</span>
          <button onClick={signOut}>Sign out</button>
        </div>
      </aside>
      <main>
        <header className="row">
          <h1 ref={heading} tabIndex={-1}>
            {title}
          </h1>
          {me.read_only && <Badge tone="warn">Read-only key</Badge>}
          {app && !me.moderator && (
            <select
              aria-label="Selected app"
              value={app}
              onChange={(e) => navigate(route.page, { app: e.target.value })}
            >
              {!selected && <option>{app}</option>}
              {apps.map((a) => (
                <option key={a.id} value={a.id} disabled={!!a.state}>
                  App: {appLabel(a, apps)}
                </option>
              ))}
            </select>
          )}
          <button onClick={refresh}>Refresh</button>
        </header>
        {outage && <Outage cause={outage} status={status} />}
        <ApiContext value={api}>
          <OutageContext value={!!outage}>
            <Dialogs
              app={
                me.moderator ? "" : selected ? appLabel(selected, apps) : app
              }
            >
              <Boundary key={address}>{page && <page.View />}</Boundary>
            </Dialogs>
          </OutageContext>
        </ApiContext>
      </main>
    </div>
  );
}

function Outage({ cause, status }: { cause: Error; status?: Status }) {
  const others =
    status?.nodes
      .filter((n) => n.id !== status.seen_from && /^https?:/.test(n.url ?? ""))
      .slice(0, 5) ?? [];
  return (
    <Notice tone="bad">
      <strong>The console’s node is unavailable:</strong> {cause.message}. This
      page reconnects by itself.
      {others.length > 0 && " You can also sign in at:"}
      {others.map((n) => (
        <span key={n.id}>
          {" "}
          <a href={`${n.url}/console/`}>{n.id}</a>
        </span>
      ))}
    </Notice>
  );
}

/** Keeps the menu usable if a page cannot render a response. */
class Boundary extends Component<{ children: ReactNode }, { error?: Error }> {
  override state: { error?: Error } = {};

  static getDerivedStateFromError(error: Error) {
    return { error };
  }

  override render() {
    const { error } = this.state;
    return error ? (
      <Notice tone="bad">
        This page failed: {error.message}. Reload it, in case the cluster was
        upgraded.
      </Notice>
    ) : (
      this.props.children
    );
  }
}
