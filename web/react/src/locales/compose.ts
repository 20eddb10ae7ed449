/** The English texts for writing a message. */
export const composeEn = {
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
