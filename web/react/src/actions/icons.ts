/** SVG paths in a 24 by 24 box. */
export const actionsIcons = {
  flag: "M5 21V4h13l-2.5 4.5L18 13H5",
  forward: "M15 6l5 5-5 5M20 11H10q-6 0-6 7",
  select: "M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0M8 12.5l3 3 5-6",
  unpin: "M8 3h8M15 3v7l1.5 2.5M9 9v1l-3 5h9M12 15v6M3 3l18 18",
  poll: "M6 20v-8M12 20V4M18 20v-5",
};
