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
};
