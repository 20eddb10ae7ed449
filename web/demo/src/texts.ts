const en = {
  welcome: "Welcome to Quorate",
  anyName:
    "This cluster is for development, so any name works. Open a second tab to chat as someone else.",
  name: "Your name",
  nameRule: "A name without commas",
  signIn: "Sign in",
  signOut: "Sign out",
  signedOut: "You were signed out.",
  askForLink: "Ask for a new link:",
  linkStillWorks:
    "The server did not confirm the sign-out, so your link may still work. When you are online, open it and sign out again.",
  onNode: "On node",
  theme: "Switch between light and dark",
  otherLanguage: "切换到中文",
  otherLanguageShort: "中",
  otherLocale: "zh-CN",
  kit: {
    callNoMedia:
      "Calls have no sound or video until you connect LiveKit: see docs/guides/calls.md.",
  },

  cluster: "Cluster",
  clusterHint: "Kill a node. The chat goes on.",
  states: {
    leader: "Leads this chat",
    follower: "In sync",
    catchingUp: "Catching up…",
    starting: "Starting…",
    up: "Up",
    down: "Down",
  },
  yourNode: "this tab",
  position: (entry: number, behind: number) =>
    `Log entry ${entry}${behind ? ` · ${behind} behind` : ""}`,
  kill: "Kill",
  restart: "Restart",
  startedByHand: "This node was started by hand, so stop it there.",
  automatic: "After a kill, send test messages here and restart the node",
  testMessage: (n: number, node: string) =>
    `Test message ${n} after killing ${node}`,
  killed: (node: string) => `Killed ${node} with SIGKILL.`,
  sending: "Sending…",
  noneStored: "The test message was refused.",
  stored: (n: number, all: number, millis: number) =>
    `${n} of ${all} messages stored. The slowest took ${millis} ms.`,
  restarting: (node: string) => `Restarting ${node}…`,
  caughtUp: (node: string) => `${node} is back and has caught up.`,
  noQuorum: "No quorum. Messages wait until you restart a node.",
  noAnswer: "No node answers.",
  tryNext: "Try next",
  tryAssistant: "Ask the assistant",
  tryCommunity: "Explore a community",
  tryRoom: "Visit a live room",
  trySecondUser: "Chat as a second user",
};

const zh: typeof en = {
  welcome: "欢迎使用 Quorate",
  anyName:
    "这是开发集群，可用任意名字登录。再打开一个标签页，即可用另一个身份聊天。",
  name: "你的名字",
  nameRule: "名字不能包含逗号",
  signIn: "登录",
  signOut: "退出登录",
  signedOut: "你已退出登录。",
  askForLink: "请索取新的登录链接：",
  linkStillWorks:
    "服务器未确认退出，登录链接可能仍然有效。请联网后打开该链接，再退出一次。",
  onNode: "已连接节点",
  theme: "切换浅色或深色",
  otherLanguage: "Switch to English",
  otherLanguageShort: "EN",
  otherLocale: "en",
  kit: {
    callNoMedia:
      "接入 LiveKit 后通话才有声音和画面，详见 docs/guides/calls.md。",
  },

  cluster: "集群",
  clusterHint: "终止一个节点，聊天照常进行。",
  states: {
    leader: "本会话的主节点",
    follower: "已同步",
    catchingUp: "追赶中…",
    starting: "启动中…",
    up: "运行中",
    down: "已停止",
  },
  yourNode: "本页",
  position: (entry, behind) =>
    `日志位置 ${entry}${behind ? ` · 落后 ${behind}` : ""}`,
  kill: "终止",
  restart: "重启",
  startedByHand: "该节点是手动启动的，请手动停止。",
  automatic: "终止后在此发送测试消息，再重启节点",
  testMessage: (n, node) => `终止 ${node} 后的第 ${n} 条测试消息`,
  killed: (node) => `已用 SIGKILL 终止 ${node}。`,
  sending: "发送中…",
  noneStored: "测试消息被拒绝。",
  stored: (n, all, millis) =>
    `已保存 ${n}/${all} 条消息，最慢用时 ${millis} 毫秒。`,
  restarting: (node) => `正在重启 ${node}…`,
  caughtUp: (node) => `${node} 已恢复并完成同步。`,
  noQuorum: "存活节点未过半数。重启节点后消息会继续发送。",
  noAnswer: "没有节点响应。",
  tryNext: "接着试试",
  tryAssistant: "向助手提问",
  tryCommunity: "逛逛社群",
  tryRoom: "进入直播间",
  trySecondUser: "用另一个身份聊天",
};

/** Returns the demo's own texts. The kit has the rest. */
export const textsFor = (locale: string) => (locale.startsWith("zh") ? zh : en);
