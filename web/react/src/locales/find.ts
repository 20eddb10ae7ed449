import { count } from "./plural.js";

/** The English texts for finding chats, threads and topics. */
export const findEn = {
  sidebarViews: "Views",
  listOptions: "List options",
  filterAll: "All",
  itemName: "Name",
  createItem: "Create",

  // Search
  searchEverything: "Search",
  searchChatsAndPeople: "Search chats and people",
  foundPeople: "People",
  directChat: "Direct chat",
  nothingFound: "Nothing found",
  showMoreMatches: (n: number) => `Show ${n} more`,
  moreMatches: "More chats or people may match. Type more of the name.",
  hitCount: (n: number, more: boolean) =>
    more ? `${n}+ results` : count(n, "result"),
  hitPosition: (n: number, loaded: number, more: boolean) =>
    `${n} of ${loaded}${more ? "+" : ""}`,
  olderHit: "Older result",
  newerHit: "Newer result",
  showResults: "Show all results",
  chosenLimit: (n: number) => `You can choose up to ${n}.`,

  // Threads and mentions
  threads: "Threads",
  onlyUnread: "Unread",
  noThreads: "Threads that you start, answer or follow appear here.",
  noUnreadThreads: "No unread threads",
  unreadThreads: (n: number) => count(n, "unread thread"),
  rootUnavailable: "The first message is not available.",
  followThread: "Follow",
  unfollowThread: "Unfollow",
  mentionList: "Mentions",
  noMentions: "No unread mentions",
  markAllRead: "Mark all chats as read",
  markThreadsRead: "Mark all threads as read",

  // Topics
  topics: "Topics",
  allTopics: "All topics",
  generalTopic: "General",
  emptyCommunity: "Choose a topic, or write to everyone here.",
  noTopics: "No topics yet",
  unreadTopics: (n: number) => count(n, "unread topic"),
  newTopic: "New topic",
  topicOptions: "Topic options",
  renameTopic: "Rename topic",
  deleteTopic: "Delete topic",
  confirmDeleteTopic: (name: string) =>
    `“${name}” and its messages will be deleted for everyone.`,

  // The chat list
  chatMenu: "Chat menu",
  markRead: "Mark as read",
  markUnread: "Mark as unread",
  markedUnread: "Marked as unread",
  clearChat: "Clear history",
  confirmClearChat: (name: string) =>
    `The messages of “${name}” will be deleted on all your devices. Others will still see them.`,
  deleteChat: "Delete chat",
  confirmDeleteChat: (name: string, group: boolean) =>
    `“${name}” and its messages will be deleted on all your devices. ${group ? "You stay a member, and the" : "The"} chat returns with its next message.`,
  folders: "Folders",
  foldersHint: "Folders filter your chat list. A chat can be in several.",
  emptyFolder: "This folder is empty. Add a chat from its menu.",
  newFolder: "New folder",
  renameFolder: "Rename folder",
  deleteFolder: "Delete folder",
  confirmDeleteFolder: (name: string) =>
    `The folder “${name}” will be deleted. Its chats stay.`,
};

/** The same in Simplified Chinese. */
export const findZh: typeof findEn = {
  sidebarViews: "视图",
  listOptions: "列表选项",
  filterAll: "全部",
  itemName: "名称",
  createItem: "创建",

  searchEverything: "搜索",
  searchChatsAndPeople: "搜索聊天和联系人",
  foundPeople: "联系人",
  directChat: "单聊",
  nothingFound: "没有找到结果",
  showMoreMatches: (n) => `显示其余 ${n} 项`,
  moreMatches: "可能还有更多聊天或联系人，请输入更完整的名称。",
  hitCount: (n, more) => `${n}${more ? "+" : ""} 条结果`,
  hitPosition: (n, loaded, more) =>
    `第 ${n} 条，共 ${loaded}${more ? "+" : ""} 条`,
  olderHit: "更早的结果",
  newerHit: "更新的结果",
  showResults: "显示全部结果",
  chosenLimit: (n) => `最多可选 ${n} 个。`,

  threads: "话题",
  onlyUnread: "未读",
  noThreads: "你发起、回复或关注的话题会显示在这里。",
  noUnreadThreads: "没有未读的话题",
  unreadThreads: (n) => `${n} 个话题有新回复`,
  rootUnavailable: "原消息不可用。",
  followThread: "关注",
  unfollowThread: "取消关注",
  mentionList: "@我",
  noMentions: "没有未读的@消息",
  markAllRead: "将所有聊天标为已读",
  markThreadsRead: "将所有话题标为已读",

  topics: "频道",
  allTopics: "全部频道",
  generalTopic: "大厅",
  emptyCommunity: "选择一个频道，或在这里对所有人发言。",
  noTopics: "暂无频道",
  unreadTopics: (n) => `${n} 个频道有新消息`,
  newTopic: "新建频道",
  topicOptions: "频道选项",
  renameTopic: "重命名频道",
  deleteTopic: "删除频道",
  confirmDeleteTopic: (name) => `将为所有人删除“${name}”及其消息。`,

  chatMenu: "聊天菜单",
  markRead: "标为已读",
  markUnread: "标为未读",
  markedUnread: "已标为未读",
  clearChat: "清空聊天记录",
  confirmClearChat: (name) =>
    `将在你的所有设备上删除“${name}”的消息，其他人仍可看到。`,
  deleteChat: "删除聊天",
  confirmDeleteChat: (name, group) =>
    `将在你的所有设备上删除“${name}”及其消息。${group ? "你仍是群成员，" : ""}有新消息时聊天会重新出现。`,
  folders: "分组",
  foldersHint: "分组用于筛选聊天列表，一个聊天可以属于多个分组。",
  emptyFolder: "此分组为空。可通过聊天菜单添加聊天。",
  newFolder: "新建分组",
  renameFolder: "重命名分组",
  deleteFolder: "删除分组",
  confirmDeleteFolder: (name) => `将删除分组“${name}”，其中的聊天会保留。`,
};
