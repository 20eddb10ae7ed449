/** The English texts of the support widget. */
export const widgetEn = {
  support: "Support",
  supportGreeting: "Ask us anything. We will answer here.",
};

/** The same in Simplified Chinese. */
export const widgetZh: typeof widgetEn = {
  support: "在线客服",
  supportGreeting: "有问题请留言，我们会在这里回复。",
};
