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
};

/** Returns the demo's own texts. The kit has the rest. */
export const textsFor = (locale: string) => (locale.startsWith("zh") ? zh : en);
