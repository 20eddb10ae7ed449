import {
  ScalarType,
  create,
  equals,
  fromBinary,
  toBinary,
  type DescField,
  type DescMessage,
} from "@bufbuild/protobuf";
import {
  MessageSchema,
  file_quorate,
  fromPlain,
  toPlain,
} from "@quorate/client";
import { expect, onTestFinished, test, vi } from "vitest";
import { completeMessage } from "../../client/src/complete-message.js";
import { decodeUtf8, encodeUtf8 } from "../../client/src/utf8.js";

const samples: Partial<Record<ScalarType, unknown>> = {
  [ScalarType.STRING]: "12",
  [ScalarType.BOOL]: true,
  [ScalarType.BYTES]: Uint8Array.of(0, 255),
  [ScalarType.UINT64]: 2n ** 64n - 1n,
  [ScalarType.INT64]: -(2n ** 63n),
  [ScalarType.SINT64]: -1n,
  [ScalarType.FIXED64]: 1n,
};

/** Returns a message in which every field is set, down to some depth. */
function filled(schema: DescMessage, depth: number) {
  const fields: Record<string, unknown> = {};
  const sample = (field: DescField): unknown =>
    field.message
      ? filled(field.message, depth - 1)
      : (samples[field.scalar!] ?? 1);
  for (const field of depth > 0 ? schema.fields : []) {
    const { localName, oneof, fieldKind } = field;
    const value = sample(field);
    if (oneof) fields[oneof.localName] = { case: localName, value };
    else
      fields[localName] =
        fieldKind === "list"
          ? [value]
          : fieldKind === "map"
            ? { key: value }
            : value;
  }
  return create(schema, fields);
}

test("completing a message loses nothing, not even an unknown field", () => {
  for (const schema of file_quorate.messages)
    for (const depth of [0, 1, 2]) {
      const bytes = toBinary(schema, filled(schema, depth));
      const message = fromBinary(
        schema,
        Uint8Array.of(...bytes, 0xf8, 0x7f, 1),
      );
      expect(completeMessage(schema, message), schema.name).toStrictEqual(
        message,
      );
    }
});

test("every message of the protocol comes back from plain JSON", () => {
  for (const schema of file_quorate.messages)
    for (const message of [create(schema), filled(schema, 2)]) {
      const back = fromPlain(
        schema,
        JSON.parse(JSON.stringify(toPlain(message))),
      );
      expect(equals(schema, back, message), schema.name).toBe(true);
    }
  expect(
    toPlain({ all: [{ $typeName: "x", seq: 1n, body: Uint8Array.of(255) }] }),
  ).toEqual({ all: [{ seq: "1", body: "/w==" }] });
});

test.for([null, "{}", { seq: "one" }, { body: "%" }, { elements: {} }])(
  "%j is not a message",
  (json) => {
    expect(() => fromPlain(MessageSchema, json)).toThrow(
      expect.objectContaining({ code: "invalid" }),
    );
  },
);

test("the fallback decodes UTF-8 as TextDecoder does", () => {
  const edges = [
    0x41, 0x80, 0x8f, 0x90, 0x9f, 0xa0, 0xbb, 0xbf, 0xc1, 0xc2, 0xe0, 0xed,
    0xef, 0xf0, 0xf4, 0xf5,
  ];
  const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
  const wrong = [];
  for (let n = 0; n < 16 ** 4; n++) {
    const bytes = Uint8Array.from(
      [0, 4, 8, 12],
      (shift) => edges[(n >> shift) & 15]!,
    );
    if (decodeUtf8(bytes) !== decoder.decode(bytes)) wrong.push(bytes);
  }
  expect(wrong).toEqual([]);
  expect(() => decodeUtf8(Uint8Array.of(0xc2), true)).toThrow(TypeError);
});

test("the fallback encodes UTF-8 as TextEncoder does", () => {
  const text = "\0a%é孙😀\ud800 \udc00\ufeff";
  const wanted = new TextEncoder().encode(text);
  vi.stubGlobal("TextEncoder", undefined);
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(encodeUtf8(text)).toEqual(wanted);
});
