import { count } from "./plural.js";

const units = [
  [604_800, "week", "周"],
  [86_400, "day", "天"],
  [3600, "hour", "小时"],
  [60, "minute", "分钟"],
  [1, "second", "秒"],
] as const;

/** Returns the largest unit of which a time is a whole number. */
const unitOf = (seconds: number) =>
  units.find(([length]) => seconds % length === 0) ?? units[4];

/** The English texts for writing a message. */
export const composeEn = {
  attachMenu: "Attach",
  suggestedMentions: "People to mention",
  mentionAllLabel: "all",
  mentionAllHint: "Notify everyone in this chat",
  removeLinkPreview: "Remove link preview",
  editSaving: "Saving the edit…",
  editWaiting: "No connection. The edit will be saved later.",
  editFailed: (reason: string) => `Edit not saved: ${reason}`,
  editConflict: "The message was edited meanwhile. Save again to replace that.",
  draftKept: "Your draft is kept.",

  sendLater: "Send later",
  sendAt: "Date and time",
  inAnHour: "In an hour",
  tomorrowMorning: "Tomorrow morning",
  schedule: "Schedule",
  scheduleRange: "Choose a time within the next year.",
  scheduleFiles: "A file is not ready to be sent. Wait for it, or remove it.",
  needsConnection: "This needs a connection.",
  scheduledMessages: "Scheduled messages",
  scheduledCount: (n: number) => count(n, "scheduled message"),
  scheduledFailed: (n: number) => `${n} not sent`,
  noScheduled: "No scheduled messages",
  sendNow: "Send now",
  changeScheduled: "Change",
  cancelScheduled: "Delete",
  confirmCancelScheduled: "The message will not be sent.",

  disappearingMessages: "Disappearing messages",
  lifetimeHint:
    "A message is deleted for everyone this long after it is sent, whether it was read or not.",
  lifetimeOfChat: "All new messages in this chat",
  lifetimeOfNext: "My next message",
  lifetimeOff: "Off",
  lifetimeLikeChat: "Like the others",
  lifetime(seconds: number): string {
    const [length, unit] = unitOf(seconds);
    return count(seconds / length, unit);
  },
  chatDisappears: (time: string) => `Messages disappear after ${time}`,
  nextDisappears: (time: string) => `This message disappears after ${time}`,

  emoji: "Emoji",
  searchEmoji: "Search emoji",
  noEmoji: "No emoji found",
  recentEmoji: "Recently used",
  emojiGroups: [
    "Smileys",
    "People",
    "Animals and nature",
    "Food and drink",
    "Travel and places",
    "Activities",
    "Objects",
    "Symbols",
    "Flags",
  ],
  skinTone: "Skin tone",
  skinTones: [
    "Default",
    "Light",
    "Medium-light",
    "Medium",
    "Medium-dark",
    "Dark",
  ],
};

/** The same in Simplified Chinese. */
export const composeZh: typeof composeEn = {
  attachMenu: "添加附件",
  suggestedMentions: "选择要提醒的人",
  mentionAllLabel: "所有人",
  mentionAllHint: "提醒此聊天中的所有人",
  removeLinkPreview: "移除链接预览",
  editSaving: "正在保存修改…",
  editWaiting: "没有网络连接，修改将稍后保存。",
  editFailed: (reason) => `修改未保存：${reason}`,
  editConflict: "这条消息已被修改。再次保存将覆盖该修改。",
  draftKept: "草稿已保留。",

  sendLater: "定时发送",
  sendAt: "日期和时间",
  inAnHour: "一小时后",
  tomorrowMorning: "明天早上",
  schedule: "定时",
  scheduleRange: "请选择未来一年内的时间。",
  scheduleFiles: "有文件尚未就绪，请稍候或将其移除。",
  needsConnection: "此操作需要网络连接。",
  scheduledMessages: "定时消息",
  scheduledCount: (n) => `${n} 条定时消息`,
  scheduledFailed: (n) => `${n} 条发送失败`,
  noScheduled: "没有定时消息",
  sendNow: "立即发送",
  changeScheduled: "修改",
  cancelScheduled: "删除",
  confirmCancelScheduled: "这条消息将不会发送。",

  disappearingMessages: "限时消息",
  lifetimeHint: "消息发出后，无论是否已读，到时都会为所有人删除。",
  lifetimeOfChat: "此聊天的所有新消息",
  lifetimeOfNext: "我的下一条消息",
  lifetimeOff: "关闭",
  lifetimeLikeChat: "与其他消息相同",
  lifetime(seconds) {
    const [length, , unit] = unitOf(seconds);
    return `${seconds / length} ${unit}`;
  },
  chatDisappears: (time) => `消息将在 ${time}后消失`,
  nextDisappears: (time) => `这条消息将在 ${time}后消失`,

  emoji: "表情",
  searchEmoji: "搜索表情",
  noEmoji: "没有找到表情",
  recentEmoji: "最近使用",
  emojiGroups: [
    "笑脸",
    "人物",
    "动物与自然",
    "食物与饮料",
    "旅行与地点",
    "活动",
    "物品",
    "符号",
    "旗帜",
  ],
  skinTone: "肤色",
  skinTones: ["默认", "较浅", "中等偏浅", "中等", "中等偏深", "较深"],
};
