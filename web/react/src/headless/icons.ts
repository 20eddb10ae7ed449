import { actionsIcons } from "../actions/icons.js";
import { callsIcons } from "../calls/icons.js";
import { composeIcons } from "../compose/icons.js";
import { discoverIcons } from "../discover/icons.js";
import { findIcons } from "../find/icons.js";
import { mediaIcons } from "../media/icons.js";
import { peopleIcons } from "../people/icons.js";

const circle = "M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0";

/** The SVG path of each icon: strokes on a square of 24. */
export const iconPaths = {
  ...actionsIcons,
  ...callsIcons,
  ...composeIcons,
  ...discoverIcons,
  ...findIcons,
  ...mediaIcons,
  ...peopleIcons,
  attach:
    "M19 11.5l-7 7a4.6 4.6 0 0 1-6.5-6.5l7.5-7.5a3.1 3.1 0 0 1 4.4 4.4l-7.4 7.4a1.6 1.6 0 0 1-2.3-2.3l6.8-6.8",
  back: "M15 5l-7 7 7 7",
  bell: "M4 17h16l-2-3v-4a6 6 0 0 0-12 0v4zM10 20.5h4",
  call: "M5 4h4l1.5 5-2 1.5q1.5 3.5 5 5l1.5-2 5 1.5v4l-1 1C11 20 4 13 4 5z",
  chat: "M7 4h10q4 0 4 4v5q0 4-4 4h-6l-4 4v-4q-4 0-4-4V8q0-4 4-4M8 9h8M8 12.5h5",
  check: "M5 12.5l4.5 4.5L19 7",
  checks: "M2 12.5L6.5 17 16 7M12.5 17L22 7",
  clock: `${circle}M12 7v5l3 2`,
  close: "M6 6l12 12M18 6L6 18",
  compose:
    "M11 4H7Q4 4 4 7v10q0 3 3 3h10q3 0 3-3v-4M10 14l.7-3.5L18 3l3 3-7.5 7.3z",
  copy: "M9 9h11v11H9zM5 15H4V4h11v1",
  down: "M6 9.5l6 6 6-6",
  edit: "M4 20l1-5L16 4l4 4L9 19zM14 6l4 4",
  file: "M14 3H7Q5 3 5 5v14q0 2 2 2h10q2 0 2-2V8zM14 3v5h5",
  location:
    "M12 21q-7-6-7-11a7 7 0 0 1 14 0q0 5-7 11M10 10a2 2 0 1 0 4 0a2 2 0 1 0-4 0",
  members:
    "M5.5 8a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0M2.5 20q.5-5 6.5-5t6.5 5M16 4.7a3.5 3.5 0 0 1 0 6.6M18 15.3q3.2 1 3.5 4.7",
  microphone:
    "M9 6a3 3 0 0 1 6 0v5a3 3 0 0 1-6 0zM5.5 11a6.5 6.5 0 0 0 13 0M12 17.5V21",
  more: "M4.5 11.5h1v1h-1zM11.5 11.5h1v1h-1zM18.5 11.5h1v1h-1z",
  muted: "M4 17h13M18 13v-3a6 6 0 0 0-9-5.2M6 9v5l-2 3M10 20.5h4M3 3l18 18",
  pause: "M9 6v12M15 6v12",
  pin: "M8 3h8M9 3v7l-3 5h12l-3-5V3M12 15v6",
  play: "M8.5 6v12l10-6z",
  react: `${circle}M8.5 14.5q3.5 3.5 7 0M9 9.5v.5M15 9.5v.5`,
  recall: "M4 4v5h5M4.5 9a8 8 0 1 1 0 6",
  reply: "M9 6l-5 5 5 5M4 11h10q6 0 6 7",
  search: "M4 10.5a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0-13 0M15.5 15.5L20 20",
  send: "M12 19V5M6 11l6-6 6 6",
  trash: "M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13",
};

export type IconName = keyof typeof iconPaths;
