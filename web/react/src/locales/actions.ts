import { duration } from "./duration.js";
import { count } from "./plural.js";

/** The English texts for actions on messages. */
export const actionsEn = {
  // Polls
  pollNew: "New poll",
  pollQuestion: "Question",
  pollOptions: "Options",
  pollOption: (n: number) => `Option ${n}`,
  pollRemoveOption: (n: number) => `Remove option ${n}`,
  pollDeadline: "Closes at (optional)",
  pollSend: "Send poll",
  pollProblems: {
    noQuestion: "Write a question.",
    fewOptions: "Write at least two options.",
    duplicate: "Two options are the same.",
    tooLong: "This text is too long. Shorten it.",
    deadline: "Choose a time in the future, within a year.",
  },
  pollCloses: (when: string) => `Closes ${when}`,
  pollShowVoters: "Show votes",
  pollRetract: "Retract vote",
  pollClose: "Close poll",
  pollConfirmClose: "Nobody can vote after this. It cannot be undone.",

  // The menu of a message
  moreReactions: "More reactions",
  reportMessage: "Report",
  removeMessage: "Remove for everyone",
  confirmRemoveMessage: "Nobody will see this message any more.",

  // Who has voted, reacted and read
  voterList: "Votes",
  reactorList: "Reactions",
  readerList: "Read receipts",
  notSeen: "Not seen",
  seenByAll: "Everyone has seen it",
  nobodyYet: "Nobody yet",

  // Pins
  pinMessage: "Pin message",
  unpinMessage: "Unpin message",
  pinnedList: "Pinned messages",
  pinnedShowAll: "Show all pinned messages",
  pinnedPosition: (n: number, all: number) =>
    all > 1 ? `Pinned message ${n} of ${all}` : "Pinned message",

  // Selecting and forwarding
  selectMessage: "Select",
  selection: "Selected messages",
  selectionEnd: "Cancel selection",
  selectionCount: (n: number, full: boolean) =>
    `${n} selected${full ? " (the limit)" : ""}`,
  confirmDeleteMany: (n: number) =>
    `${count(n, "message")} will be deleted on all your devices, but not for others.`,
  forward: "Forward",
  forwardSeparately: "One by one",
  forwardMerged: "As one chat history",
  forwardTitle: (names: string) => `Messages from ${names}`,
  forwardLeftOut: (n: number) =>
    `${count(n, "message")} cannot be forwarded, and will be left out.`,
  forwarding: "Forwarding…",
  forwardOffline: "Waiting for a connection. Keep this page open.",
  forwardStop: "Stop",
  forwardSent: (sent: number, all: number) =>
    sent === all ? "Forwarded" : `${sent} of ${count(all, "message")} sent`,
  forwardFailed: (n: number, reason: string) =>
    `${count(n, "message")} not forwarded. ${reason}`,

  // Notices
  noticesEarlier: (n: number) => `Show ${count(n, "earlier change")}`,
  noticesCollapse: "Show less",
  /** The user as the object of a sentence. */
  noticeYou: "you",
  noticeAdministrator: "An administrator",
  noticeErased: "Deleted user",
  noticeNames(names: string[], others: number) {
    const all = others > 0 ? [...names, count(others, "other")] : names;
    return [all.slice(0, -1).join(", "), all.at(-1)]
      .filter(Boolean)
      .join(" and ");
  },
  noticeJoined: (users: string) => `${users} joined`,
  noticeAdded: (actor: string, users: string) => `${actor} added ${users}`,
  noticeLeft: (users: string) => `${users} left`,
  noticeRemoved: (actor: string, users: string, reason: string) =>
    `${actor} removed ${users}${reason && `: ${reason}`}`,
  noticeRoles: { owner: "the owner", manager: "a manager", member: "a member" },
  noticeAppointed: (actor: string, user: string, role: string) =>
    `${actor} made ${user} ${role}`,
  noticeBecame: (user: string, role: string) => `${user} became ${role}`,
  noticeRenamed: (actor: string, name: string) =>
    name
      ? `${actor} changed the name to “${name}”`
      : `${actor} removed the name`,
  noticeTimer: (actor: string, seconds: number) =>
    seconds
      ? `${actor} set messages to disappear after ${duration(seconds).en}`
      : `${actor} turned off disappearing messages`,
};

/** The same in Simplified Chinese. */
export const actionsZh: typeof actionsEn = {
  pollNew: "发起投票",
  pollQuestion: "问题",
  pollOptions: "选项",
  pollOption: (n) => `选项 ${n}`,
  pollRemoveOption: (n) => `删除选项 ${n}`,
  pollDeadline: "截止时间（可选）",
  pollSend: "发送投票",
  pollProblems: {
    noQuestion: "请填写问题。",
    fewOptions: "请至少填写两个选项。",
    duplicate: "有两个选项相同。",
    tooLong: "内容过长，请缩短。",
    deadline: "请选择一年以内的未来时间。",
  },
  pollCloses: (when) => `${when} 截止`,
  pollShowVoters: "查看投票人",
  pollRetract: "撤销投票",
  pollClose: "结束投票",
  pollConfirmClose: "结束后任何人都无法再投票，且不能撤销。",

  moreReactions: "更多表情",
  reportMessage: "举报",
  removeMessage: "为所有人删除",
  confirmRemoveMessage: "所有人都将无法再看到这条消息。",

  voterList: "投票详情",
  reactorList: "回应详情",
  readerList: "已读详情",
  notSeen: "未读",
  seenByAll: "所有人都已读",
  nobodyYet: "暂时没有人",

  pinMessage: "置顶消息",
  unpinMessage: "取消置顶消息",
  pinnedList: "置顶消息",
  pinnedShowAll: "查看所有置顶消息",
  pinnedPosition: (n, all) => (all > 1 ? `置顶消息 ${n}/${all}` : "置顶消息"),

  selectMessage: "多选",
  selection: "已选消息",
  selectionEnd: "取消多选",
  selectionCount: (n, full) => `已选 ${n} 条${full ? "（已达上限）" : ""}`,
  confirmDeleteMany: (n) =>
    `将从你的所有设备上删除 ${n} 条消息，其他人仍可看到。`,
  forward: "转发",
  forwardSeparately: "逐条转发",
  forwardMerged: "合并转发",
  forwardTitle: (names) => `${names} 的消息`,
  forwardLeftOut: (n) => `有 ${n} 条消息无法转发，将被略过。`,
  forwarding: "正在转发…",
  forwardOffline: "正在等待连接，请勿关闭此页面。",
  forwardStop: "停止",
  forwardSent: (sent, all) =>
    sent === all ? "已转发" : `已发送 ${sent} 条，共 ${all} 条`,
  forwardFailed: (n, reason) => `${n} 条消息未能转发。${reason}`,

  noticesEarlier: (n) => `查看之前的 ${n} 条变更`,
  noticesCollapse: "收起",
  noticeYou: "你",
  noticeAdministrator: "系统管理员",
  noticeErased: "已注销用户",
  noticeNames: (names, others) =>
    names.join("、") + (others > 0 ? ` 等 ${names.length + others} 人` : ""),
  noticeJoined: (users) => `${users} 加入了群聊`,
  noticeAdded: (actor, users) => `${actor} 邀请 ${users} 加入了群聊`,
  noticeLeft: (users) => `${users} 退出了群聊`,
  noticeRemoved: (actor, users, reason) =>
    `${actor} 将 ${users} 移出了群聊${reason && `：${reason}`}`,
  noticeRoles: { owner: "群主", manager: "管理员", member: "普通成员" },
  noticeAppointed: (actor, user, role) => `${actor} 将 ${user} 设为${role}`,
  noticeBecame: (user, role) => `${user} 成为了${role}`,
  noticeRenamed: (actor, name) =>
    name ? `${actor} 将名称改为“${name}”` : `${actor} 清除了名称`,
  noticeTimer: (actor, seconds) =>
    seconds
      ? `${actor} 设置了消息在 ${duration(seconds).zh}后自动删除`
      : `${actor} 关闭了消息自动删除`,
};
