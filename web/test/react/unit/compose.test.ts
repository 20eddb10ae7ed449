// How the kit finds links and mentions in a text.
import { expect, test } from "vitest";
import {
  findLabels,
  findMentions,
  labelsOf,
} from "../../../react/src/hooks/compose/mention-text.js";
import { findLinks } from "../../../react/src/message/links.js";

test.for([
  ["请看https://example.com这个网站很好", "https://example.com"],
  ["看https://example.com/a?b=1,很好", "https://example.com/a?b=1"],
  ["https://example.com.很好", "https://example.com"],
  ["https://example.com/a_(b)很好", "https://example.com/a_(b)"],
  ["https://a.comとhttps://b.com입니다", "https://a.com https://b.com"],
  [
    "https://zh.example.org/wiki/哆啦A梦。",
    "https://zh.example.org/wiki/哆啦A梦",
  ],
  ["https://例子.中国/", "https://例子.中国/"],
  ["https://例子.com很好", "https://例子.com"],
  ["去example.com.cn/茶 看看", "https://example.com.cn/茶"],
  [
    "(example.co.uk:8080), www.example.zip!",
    "https://example.co.uk:8080 https://www.example.zip",
  ],
  ["写信给ann+tea@mail.example.org吧", "mailto:ann+tea@mail.example.org"],
  ["ann.me@example.org.", "mailto:ann.me@example.org"],
  ["https://example.com/a\u202egpj.exe", "https://example.com/a"],
  [
    "main.py README.md v1.2.3 e.g. src/app.io this.app() a.company café.com",
    "",
  ],
  ["javascript:alert(1) @ann.me", ""],
])("the links of %s", ([text, links]) => {
  expect(
    findLinks(text!)
      .map(({ href }) => href)
      .join(" "),
  ).toBe(links);
});

const labels = [
  { user: "bob", name: "Bob" },
  { user: "Bob", name: "Bob Li" },
  { user: "u3", name: "张三" },
].flatMap(labelsOf);

test.for([
  ["@bob, @BOB.", "bob bob"],
  ["@Bob Li and @Bob Lim", "Bob bob"],
  ["`@bob` ``a ` @bob`` @bob/core @u3 ```\n@bob\n``` ```\n@bob", "u3"],
  ["it`s @bob\nand it`s @u3", "bob u3"],
  ["你好＠张三你好@u3", "u3 u3"],
  ["ann@bob example.com/@bob @bobby @bob.smith @bob-2 @bob@host", ""],
])("the mentions of %s", ([text, users]) => {
  expect(
    findLabels(text!, labels)
      .map(({ user }) => user)
      .join(" "),
  ).toBe(users);
});

test("a mention by an earlier name is found by its order, and only listed users count", () => {
  const spans = (text: string, mentions: string[]) =>
    findMentions(text, { mentions, mentionAll: false }, () => "New").map(
      ({ label, user }) => `${label}=${user}`,
    );
  expect(spans("@Old, @ann!", ["u1", "ann"])).toEqual(["Old=u1", "ann=ann"]);
  expect(spans("@all @Old @ann", ["u1", "ann"])).toEqual(["ann=ann"]);
});

test("only the first 200 at signs of a received text are matched", () => {
  const message = { mentions: ["ann"], mentionAll: false };
  expect(findMentions("@ann ".repeat(1000), message, () => "Ann")).toHaveLength(
    200,
  );
});
