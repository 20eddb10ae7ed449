import type { ComponentType } from "react";
import { Audit } from "./access/audit.js";
import { Operators } from "./access/operators.js";
import { Announcements } from "./app/announcements.js";
import { Keys } from "./app/keys.js";
import { Push } from "./app/push.js";
import { AppSettings } from "./app/settings.js";
import { Usage } from "./app/usage.js";
import { Webhooks } from "./app/webhooks.js";
import { Words } from "./app/words.js";
import { Apps } from "./cluster/apps.js";
import { Backups } from "./cluster/backups.js";
import { Doctor } from "./cluster/doctor.js";
import { Metrics } from "./cluster/metrics.js";
import { Overview } from "./cluster/overview.js";
import { Shards } from "./cluster/shards.js";
import { Reports } from "./moderation/reports.js";
import { Bans } from "./moderation/user-list.js";
import { Classes } from "./support/classes.js";
import { Conversations } from "./support/conversations.js";
import { Users } from "./support/users.js";

interface Section {
  title: string;
  /** Whether its pages concern the selected app. */
  ofApp?: boolean;
  /** Whether a moderator's key can use its pages. */
  moderators?: boolean;
  pages: { path: string; title: string; View: ComponentType }[];
}

/** All pages, in the order of the menu. */
export const sections: Section[] = [
  {
    title: "Cluster",
    pages: [
      { path: "overview", title: "Overview", View: Overview },
      { path: "metrics", title: "Metrics", View: Metrics },
      { path: "shards", title: "Shards", View: Shards },
      { path: "doctor", title: "Doctor", View: Doctor },
      { path: "backups", title: "Backups", View: Backups },
      { path: "apps", title: "Apps", View: Apps },
    ],
  },
  {
    title: "App",
    ofApp: true,
    pages: [
      { path: "usage", title: "Usage and limits", View: Usage },
      { path: "keys", title: "Keys", View: Keys },
      { path: "settings", title: "Settings", View: AppSettings },
      { path: "push", title: "Push", View: Push },
      { path: "webhooks", title: "Webhooks", View: Webhooks },
      { path: "words", title: "Word lists", View: Words },
      { path: "announcements", title: "Announcements", View: Announcements },
    ],
  },
  {
    title: "Moderation",
    ofApp: true,
    moderators: true,
    pages: [
      { path: "reports", title: "Reports", View: Reports },
      { path: "users", title: "Users", View: Users },
      { path: "bans", title: "Bans", View: Bans },
    ],
  },
  {
    title: "Support",
    ofApp: true,
    pages: [
      { path: "conversations", title: "Conversations", View: Conversations },
      { path: "classes", title: "Classes", View: Classes },
    ],
  },
  {
    title: "Access",
    pages: [
      { path: "operators", title: "Operator keys", View: Operators },
      { path: "audit", title: "Audit log", View: Audit },
    ],
  },
];
