// The client with the oldest and the newest protobuf runtime that its package accepts. All other tests use the newest.
import { readFileSync } from "node:fs";
import vm from "node:vm";
import type * as Protobuf from "@bufbuild/protobuf";
import { fromBinary } from "@bufbuild/protobuf";
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import * as client from "@quorate/client";
import { beforeAll, describe, expect, test } from "vitest";
import * as frames from "../../client/src/frames.js";
import { bundle } from "../lib/bundle.js";
import { web } from "../lib/paths.js";

/** The directories from which each runtime is imported. The generator depends on the oldest. */
const homes = {
  oldest: `${web}/node_modules/@bufbuild/protoc-gen-es`,
  newest: web,
};

/** Runs a module in a new context with some globals, and returns its exports. */
async function load<Exports>(source: string, home: string, globals: object) {
  const script = await bundle(source, {
    format: "iife",
    globalName: "loaded",
    plugins: [
      {
        name: "protobuf",
        setup(build) {
          build.onResolve(
            { filter: /^@bufbuild\/protobuf/ },
            ({ path, kind, pluginData }) =>
              pluginData
                ? undefined
                : build.resolve(path, {
                    kind,
                    resolveDir: home,
                    pluginData: true,
                  }),
          );
        },
      },
    ],
  });
  return vm.runInNewContext(`${script}; loaded`, {
    Uint8Array,
    ...globals,
  }) as Exports;
}

/** Encodes the parts, in a row, as the field at the end of a path of field numbers. */
function nested(path: number[], ...parts: (string | Uint8Array)[]): Uint8Array {
  return path.reduceRight(
    (inner, number) =>
      new BinaryWriter()
        .tag(number, WireType.LengthDelimited)
        .bytes(inner)
        .finish(),
    new Uint8Array(Buffer.concat(parts.map((part) => Buffer.from(part)))),
  );
}

const withLength = (frame: Uint8Array) =>
  new BinaryWriter().bytes(frame).finish();

/** Makes a change to any part of a value throw. */
function frozen<T>(value: T): T {
  if (typeof value === "object") Object.values(value!).forEach(frozen);
  return Object.freeze(value);
}

test("the oldest runtime here is the oldest that the package accepts", () => {
  const read = (dir: string) =>
    JSON.parse(readFileSync(`${dir}/package.json`, "utf8")) as {
      version: string;
      dependencies: Record<string, string>;
    };
  const { version } = read(`${homes.oldest}/node_modules/@bufbuild/protobuf`);
  expect(read(`${web}/client`).dependencies["@bufbuild/protobuf"]).toBe(
    `^${version}`,
  );
});

describe.for([
  ["oldest", "a browser", { TextEncoder, TextDecoder }],
  ["newest", "a browser", { TextEncoder, TextDecoder }],
  ["oldest", "React Native", { TextEncoder }],
  ["newest", "React Native", { TextEncoder }],
  ["oldest", "jsdom", {}],
  ["newest", "jsdom", {}],
] as const)(
  "the %s runtime, with the text encoding of %s",
  ([version, , globals]) => {
    let app: typeof client &
      typeof frames &
      Pick<typeof Protobuf, "create" | "toJson">;
    beforeAll(async () => {
      app = await load(
        `export * from "@quorate/client";
      export * from "./client/src/frames.ts";
      export { create, toJson } from "@bufbuild/protobuf";`,
        homes[version],
        globals,
      );
    });

    /** Returns a request as a node would read it. */
    const sent = (name: client.Name, value: object) =>
      fromBinary(
        client.RequestSchema,
        app.encodeRequest({ op: { case: name, value } } as never),
      ).op.value;

    test("JSON has the names of enum values", () => {
      const chat = app.create(app.ChatSchema, { notify: app.Notify.MENTIONS });
      expect(app.toJson(app.ChatSchema, chat)).toEqual({
        notify: "NOTIFY_MENTIONS",
      });
    });

    test("a text keeps every character, also a leading U+FEFF", () => {
      const user = "\ufeffé孙😀".repeat(20);
      expect(sent("sendMessage", { clientId: user })).toMatchObject({
        clientId: user,
      });
      const path = [
        client.ServerFrameSchema.field.welcome.number,
        client.WelcomeSchema.field.user.number,
      ];
      const bytes = withLength(nested(path, user));
      expect(app.serverFrames(bytes)).toMatchObject([
        { body: { value: { user } } },
      ]);
    });

    test("a request may hold plain objects in a message, and messages that lack fields", () => {
      const image = { $typeName: "quorate.v1.Media", fileId: "f" };
      const request = frozen({
        $typeName: "quorate.v1.SendMessage",
        conversation: "tea",
        elements: [
          { what: { case: "text", value: "look" } },
          {
            $typeName: "quorate.v1.Element",
            what: { case: "image", value: image },
          },
        ],
      });
      expect(sent("sendMessage", request)).toMatchObject({
        conversation: "tea",
        clientId: "",
        elements: [
          { what: { case: "text", value: "look" } },
          {
            what: { case: "image", value: { fileId: "f", name: "", size: 0n } },
          },
        ],
      });
    });

    test("the key-value store can be imported before the client", async () => {
      expect(
        await load(
          `export * from "./client/src/key-value-store.ts"`,
          homes[version],
          globals,
        ),
      ).toHaveProperty("KeyValueStore");
    });
  },
);

// The oldest runtime does not skip it. No node sends one.
test("an unknown field in a map's entry does not replace the value", () => {
  const path = [
    client.ServerFrameSchema.field.response.number,
    client.ResponseSchema.field.conversation.number,
    client.ConversationSchema.field.properties.number,
  ];
  const entry = [
    nested([1], "key"),
    nested([2], "value"),
    nested([3], "unknown"),
  ];
  const [frame] = frames.serverFrames(withLength(nested(path, ...entry)));
  expect(frame).toMatchObject({
    body: {
      value: {
        result: { value: { properties: { key: client.text("value").body } } },
      },
    },
  });
});
