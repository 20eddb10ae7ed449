/** SVG paths in a 24 by 24 box. */
export const findIcons = {
  archive: "M3 4h18v5H3zM5 9v11h14V9M10 13h4",
  clearChat: "M9 20h11M9 20l-5-5L14 4l7 7-8 9M8.5 10l7 7",
  folder: "M3 7q0-2 2-2h4l2 3h8q2 0 2 2v7q0 2-2 2H5q-2 0-2-2z",
  hitUp: "M6 14.5l6-6 6 6",
  markUnread:
    "M12 5H7Q3 5 3 9v5q0 4 4 4v3l4-3h6q4 0 4-4v-2M16 6a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0",
  mentionList:
    "M8 12a4 4 0 1 0 8 0a4 4 0 1 0-8 0M16 8v5a2.5 2.5 0 0 0 5 0v-1a9 9 0 1 0-3.6 7.2",
  resultList: "M9 6h11M9 12h11M9 18h11M4 6h.5M4 12h.5M4 18h.5",
  threads:
    "M5 3h9q2 0 2 2v6q0 2-2 2H7l-4 3V5q0-2 2-2M19 8q2 0 2 2v11l-4-3h-7q-2 0-2-2",
  topic: "M10 4L8 20M16 4l-2 16M4.5 9H20M4 15h15.5",
};
