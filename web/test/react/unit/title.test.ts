import { expect, test } from "vitest";
import { titleOf } from "../../../react/src/headless/chats.js";
import { zh } from "../../../react/src/locales/zh.js";

test("the chat with an erased user has a translated title", () => {
  const chat = { conversation: "~3a74", title: "Deleted user" };
  expect(titleOf({ ...chat, peerErased: true }, zh)).toBe("已注销用户");
  expect(titleOf({ ...chat, peerErased: false }, zh)).toBe("Deleted user");
});
