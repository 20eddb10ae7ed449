import { create } from "@bufbuild/protobuf";
import { Kind, MessageSchema, Who, type Info } from "@quorate/client";
import { expect, test } from "vitest";
import {
  defineMessageType,
  en,
  featuresOf,
  previewOf,
  themeOf,
  type FeatureSwitches,
} from "../../../react/src/headless/index.js";
import { checkMessageTypes } from "../../../react/src/headless/message-types.js";
import {
  findLabels,
  otherWords,
} from "../../../react/src/hooks/compose/mention-text.js";

const price = defineMessageType({
  type: "price",
  parse(value) {
    if (typeof value !== "number") throw new Error("not a price");
    return value;
  },
  summary: (value, locale) => `€ ${value.toLocaleString(locale)}`,
});

test("a message type's draft has its data and its summary", () => {
  const { elements } = price.draft(1.5);
  const message = create(MessageSchema, { elements });
  expect(price.dataOf(message)).toBe(1.5);
  expect(previewOf(message, { strings: en })).toBe("€ 1.5");
  expect(
    previewOf(message, { strings: en, messageTypes: [price], locale: "de" }),
  ).toBe("€ 1,5");
  expect(() => price.draft(NaN)).toThrow("not a price");
  expect(() => checkMessageTypes([price, price])).toThrow('"price" twice');
});

test("a message type keeps the digits of a long integer", () => {
  const order = defineMessageType({
    type: "order",
    parse: (value) => value,
    summary: String,
  });
  const { elements } = order.draft(9007199254740993n);
  const message = create(MessageSchema, { elements });
  expect(order.dataOf(message)).toBe(9007199254740993n);
});

test("features follow the policy, unless the app has chosen", () => {
  const info = {
    kind: Kind.BASIC,
    policy: { pin: Who.APP, receipts: true },
  } as Info;
  expect(featuresOf({ polls: false }, info)).toMatchObject({
    pins: false,
    receipts: true,
    polls: false,
    files: true,
  });
  expect(featuresOf({ default: false, pins: true }, info)).toMatchObject({
    pins: true,
    files: false,
  });
  expect(featuresOf((one) => ({ calls: !!one })).calls).toBe(false);
  expect(() => featuresOf({ poll: false } as FeatureSwitches)).toThrow(
    'no feature "poll"',
  );
});

test("a theme refuses a colour that it cannot read", () => {
  expect(() => themeOf("light", { color: "green" })).toThrow("#rrggbb");
});

test("a mention begins and ends at the punctuation of every script", () => {
  const marks = Array.from({ length: 0xff80 }, (_, i) =>
    String.fromCharCode(0x80 + i),
  ).filter((one) => /\p{P}/u.test(one) && one !== "＠");
  expect(marks).toEqual(expect.arrayContaining([..."،؟؛։׃።"]));
  const bob = [{ user: "bob", label: "bob" }];
  expect(
    marks.filter((mark) => {
      const text = `مرحبا${mark}@bob${mark}كيف`;
      return (
        findLabels(text, bob).length !== 1 ||
        otherWords(text, [])[0]?.user !== "bob"
      );
    }),
  ).toEqual([]);
  expect(findLabels("@bobك", bob)).toEqual([]);
});
