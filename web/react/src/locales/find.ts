/** The English texts for finding chats, threads and topics. */
export const findEn = {
  sidebarViews: "Views",
};

/** The same in Simplified Chinese. */
export const findZh: typeof findEn = {
  sidebarViews: "视图",
};
