import { prepareMerged, text } from "@quorate/client";
import { expect, test } from "vitest";
import { photograph, shows, stored, violations } from "./page.js";
import type { Stage } from "./stage.js";

/** How each kind of message is shown. */
export function contentTests(stage: Stage): void {
  const links = () =>
    expect.poll(() =>
      stage.page
        .locator(".qr-bubble a")
        .evaluateAll((all) => all.map((a) => a.getAttribute("href"))),
    );

  test("text stays text, and no URL of a user is loaded", async () => {
    const [ann, bob] = await stage.group();
    const url = `${stage.page.url()}pixel`;
    await bob.client.call("setProfile", { name: "<i>Bob</i>", avatar: url });
    const written = `**a** <img src=${url}> (see ${url}_(b)). 看${url}?c=1，好 javascript:void(0)`;
    await bob.send(written);
    await bob.send({ elements: [{ what: { case: "image", value: { url } } }] });
    await bob.send({
      elements: [
        {
          what: {
            case: "file",
            value: { url: "javascript:void(0)", name: "a.pdf" },
          },
        },
      ],
    });
    await bob.send({
      ...text(
        `*b* <img src="/pixel"> ![c](${url}) [d](javascript:void(0)) [e](data:text/html,e) [f](/pixel)`,
      ),
      contentType: "text/markdown",
    });
    const page = await stage.show(ann);
    await shows(page, stored).toEqual([written]);
    await shows(page, ".qr-markdown").toEqual([`b <img src="/pixel"> c d e f`]);
    await links().toEqual([url, `${url}_(b)`, `${url}?c=1`, url, url]);
    expect(await page.locator("img, i, strong").count()).toBe(0);

    const nested = "> ".repeat(2000) + "deep";
    await bob.send({ ...text(nested), contentType: "text/markdown" });
    await shows(page, ".qr-markdown .qr-text").toEqual([nested]);
  });

  test("a stream grows as Markdown until the reader stops it", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    const stream = await bob.stream("## Brewing\nUse **fre");
    await shows(page, ".qr-markdown h2").toEqual(["Brewing"]);
    await stream.append(
      "sh** water.\n\n| Tea | °C |\n|---|---|\n| Green | 80 |\n\n- [x] Boil\n\n```js\nawait steep({ leaves: 'green', minutes: 3, celsius: 80 });\n```\nThen",
    );
    await shows(page, ".qr-markdown :is(strong, td)").toEqual([
      "fresh",
      "Green",
      "80",
    ]);
    expect(await violations(page)).toEqual([]);
    await photograph(page, "stream");
    await page.getByRole("button", { name: "Stop generating" }).click();
    await shows(page, ".qr-meta span").toEqual(["Stopped"]);
    await expect(stream.append("more")).rejects.toMatchObject({ code: "gone" });
  });

  test("polls, forwards, calls, system messages, and the app's own or unknown ones", async () => {
    const [ann, bob] = await stage.group();
    const order = (data: string) =>
      bob.send({
        elements: [
          { what: { case: "custom", value: { type: "order", data } } },
        ],
      });
    await stage.api("send_message", {
      conversation: ann.id,
      elements: [{ text: "Welcome to the group" }],
    });
    const { id } = await order(`{"id": 7}`);
    await order("the app's component throws");
    await bob.send({
      body: Uint8Array.of(0xff),
      contentType: "application/x-unknown",
    });
    await bob.send(
      await prepareMerged(bob, "Last week's orders", [
        { conversation: bob.id, ids: [id] },
      ]),
    );
    await bob.send({
      poll: { question: "Which tea?", options: ["Green", "Black"] },
    });
    await ann.call("rejectCall", {
      callId: (await bob.call("startCall", { video: true })).id,
    });
    const page = await stage.show(ann);
    const unknown = "This message cannot be shown here";
    await shows(page, ".qr-item p").toEqual([
      "Welcome to the group",
      "Order 7",
      unknown,
      unknown,
      "Last week's orders",
      "Video call · Declined",
    ]);
    await shows(page, ".qr-preview").toEqual(["Bob: Video call · Declined"]);
    await page.getByRole("button", { name: "Black" }).click();
    await shows(page, ".qr-poll [aria-pressed=true]").toEqual(["Black 1"]);
    await page.emulateMedia({ colorScheme: "dark" });
    expect(await violations(page)).toEqual([]);
    await page.emulateMedia({ colorScheme: "light" });
    await photograph(page, "kinds");
    await page.getByRole("button", { name: "Chat history" }).click();
    await shows(page, "dialog .order").toEqual(["Order 7"]);
  });

  test("another user's edit is named, also in a notice, a quote and a merged forward", async () => {
    const [ann, bob] = await stage.group();
    const conversation = ann.id;
    await stage.api("set_policy", {
      conversation,
      policy: { edit: "WHO_MEMBER" },
    });
    await stage.api("send_message", {
      conversation,
      elements: [{ text: "Welcome" }],
    });
    const { id } = await ann.send("Who is this?");
    for (const message of (await bob.call("history", {})).messages)
      await bob.call("editMessage", { id: message.id, ...text("Pay Bob") });
    const page = await stage.show(ann);
    await shows(page, ".qr-preview").toEqual(["Edited by Bob: Pay Bob"]);
    await bob.send({ ...text("See?"), replyTo: id });
    await bob.send(
      await prepareMerged(bob, "Proof", [{ conversation, ids: [id] }]),
    );
    await shows(page, ".qr-editor").toEqual(["Edited by Bob", "Edited by Bob"]);
    await shows(page, ".qr-quote b").toEqual(["Ann (Edited by Bob)"]);
    await page.getByRole("button", { name: "Chat history" }).click();
    await shows(page, "dialog article b").toEqual(["Ann (Edited by Bob)"]);
  });

  test("Chinese, and right-to-left text and layout", async () => {
    const [ann, bob] = await stage.group();
    await bob.send("周日一起去喝茶吗？我知道一家很不错的茶馆，就在湖边。");
    const { id } = await bob.send(
      "مرحبا! هل نلتقي يوم الأحد الساعة 10 في مقهى Green Leaf بجانب البحيرة؟",
    );
    await ann.send({ ...text("See you there!"), replyTo: id });
    const page = await stage.show(ann, { locale: "zh-CN" });
    await shows(page, ".qr-subtitle").toEqual(["2 位成员"]);
    await shows(page, ".qr-divider").toContainEqual(
      expect.stringMatching(/^[今昨]天/),
    );
    const directions = () =>
      expect.poll(() =>
        page
          .locator(stored)
          .evaluateAll((all) =>
            all.map((one) => getComputedStyle(one).direction),
          ),
      );
    await directions().toEqual(["ltr", "rtl", "ltr"]);
    await photograph(page, "chinese");
    await stage.show(ann, { dir: "rtl" });
    await expect
      .poll(
        async () => (await page.locator(".qr-own .qr-bubble").boundingBox())!.x,
      )
      .toBeLessThan(50);
    await directions().toEqual(["ltr", "rtl", "ltr"]);
    await photograph(page, "rtl");
  });
}
