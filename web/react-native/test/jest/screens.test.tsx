import {
  Role,
  signToken,
  type Client,
  type Conversation,
  type Fetch,
} from "@quorate/client";
import {
  ConversationScreen,
  Messenger,
  ProfileScreen,
  useSignOut,
} from "@quorate/react-native";
import { defineMessageType, useClient, zh } from "@quorate/react/headless";
import { act, fireEvent, screen, waitFor } from "@testing-library/react-native";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { lazy } from "react";
import {
  AccessibilityInfo,
  BackHandler,
  Linking,
  Platform,
  Text,
} from "react-native";
import {
  fireGestureHandler,
  getByGestureTestId,
} from "react-native-gesture-handler/jest-utils";
import { WebSocket } from "ws";
import { Cluster } from "../../../test/lib/cluster.js";
import { place, sample, withPosition } from "../../../test/lib/photos.js";
import { World, fill, textsIn, unlimited } from "../lib/world.js";
import { program } from "./paths.js";
import {
  Phone,
  becomes,
  fileOf,
  fire,
  hold,
  labelled,
  loses,
  press,
  sees,
  send,
  tap,
  type,
} from "./phone.js";

const cluster = Cluster.forTests({
  args: [...unlimited, "--app-setting=pair.blocked=refused"],
});
let world: World;
let phone: Phone;
/** Ann's other device. The phone is hers too. */
let ann: Client;
let bob: Client;
/** Bob's side of the group "Tea", which Ann owns. */
let tea: Conversation;

beforeEach(async () => {
  world = new World(cluster);
  phone = new Phone(world);
  [ann, bob] = await Promise.all([world.user("Ann"), world.user("Bob")]);
  tea = bob.conversation(
    (await ann.createGroup({ name: "Tea", members: [bob.user] })).id,
  );
});
afterEach(() => world.close());

const quorate = (args: string[], input?: string) =>
  execFileSync(program("quorate"), args, {
    input,
    encoding: "utf8",
    env: { ...process.env, QUORATE_PROFILE: `${cluster.dir}/profile.json` },
  });
const newest = async () => (await tea.history({})).messages[0]!;
const annsChat = async () =>
  (await ann.call("listChats", { conversations: [tea.id] })).chats[0]!;
const unread = async () => Number((await annsChat()).unread);

async function reports(): Promise<string> {
  const { id, master_key } = cluster.app;
  const headers = {
    "X-Quorate-App": id,
    Authorization: `Bearer ${master_key}`,
  };
  return (
    await fetch(`${cluster.servers[0]}/v1/app/reports`, { headers })
  ).text();
}

async function openTea(props?: Parameters<Phone["start"]>[0]): Promise<void> {
  await phone.start(props);
  await tap("Tea");
  await labelled(props?.locale ? zh.message : "Message");
}

describe("the chat list", () => {
  test("shows previews, counts and drafts, and finds chats and messages", async () => {
    await tea.send("oolong is ready");
    await ann.createGroup({ name: "Coffee" });
    await phone.start();
    await sees("Bob: oolong is ready");
    await labelled("1 unread");
    await tap("Coffee");
    await type("Message", "half a thought");
    await press("Back");
    await sees("Draft: half a thought");
    await type("Search", "cof");
    await loses("Tea");
    await sees("Coffee");
    await type("Search", "oolong");
    await sees("Messages");
    await tap("Bob: oolong is ready");
    await sees("oolong is ready");
  });

  test("pins, mutes, archives and deletes a chat, also for screen readers", async () => {
    await tea.send("hello");
    await phone.start();
    await hold("Tea");
    await tap("Pin");
    await becomes(async () => (await annsChat()).pinned, true);
    await fire(() => screen.getByText("Tea"), "accessibilityAction", {
      nativeEvent: { actionName: "Mute" },
    });
    await labelled("Muted");
    await hold("Tea");
    await tap("Archive");
    await loses("Tea");
    await tap("Archived");
    await hold("Tea");
    await tap("Delete chat");
    await sees(/will be deleted on all your devices/);
    await tap("Delete chat");
    await sees("No chats yet");
  });
});

describe("a conversation", () => {
  test("sends and receives, with typing, ticks and announcements", async () => {
    const pair = await bob.openDirectChat(ann.user);
    await pair.send("anybody there?");
    await phone.start();
    await tap("Bob");
    await send("你好 🍵");
    await becomes(() => textsIn(bob, pair.id), ["anybody there?", "你好 🍵"]);
    await labelled(/^You, .*, (Sent|Delivered)$/);
    const [sent] = (await pair.history({})).messages;
    await pair.call("sendReceipts", { ids: [sent!.id] });
    await labelled(/^You, .*, Seen$/);
    await waitFor(() => {
      pair.typing(); // any one may be dropped
      screen.getByText("Bob is typing…");
    });
    await pair.send("there you are");
    await sees("there you are");
    expect(AccessibilityInfo.announceForAccessibility).toHaveBeenCalledWith(
      "Bob: there you are",
    );
    expect(phone.errors).toEqual([]);
  });

  test("reacts, copies, replies by a swipe, edits and recalls", async () => {
    const { id } = await tea.send("green or black?");
    await openTea();
    await hold("green or black?");
    await press("React 🎉");
    await sees("🎉 1");
    await becomes(async () => (await newest()).reactions[0]?.emoji, "🎉");
    await hold("green or black?");
    await tap("Copy text");
    expect(phone.clipboard).toBe("green or black?");
    const swipe = (translationX: number) =>
      act(() =>
        fireGestureHandler(getByGestureTestId(`swipe ${id}`), [
          { translationX: 0 },
          { translationX },
        ]),
      );
    swipe(-80);
    await sees("Replying to Bob");
    await send("green");
    await becomes(async () => (await newest()).reply?.id, id);
    await labelled(/^You, .*, (Sent|Delivered)$/);
    await hold("green");
    await tap("Edit");
    await type("Message", "white");
    await press("Save");
    await labelled(/^You, .*, Edited/);
    await becomes(async () => (await newest()).text, "white");
    await loses("Editing");
    await hold("white");
    await tap("Recall");
    await sees("Message recalled");
  });

  test("mentions a member, and opens only safe links", async () => {
    await openTea();
    await type("Message", "ask @b");
    await tap("Bob");
    await press("Send");
    await becomes(async () => (await newest())?.mentions, [bob.user]);
    await tea.send({
      body: Buffer.from("[good](https://example.org/a) and [bad](tel:123) <b>"),
      contentType: "text/markdown",
    });
    await tap("good");
    expect(Linking.openURL).toHaveBeenCalledWith("https://example.org/a");
    expect(screen.getAllByRole("link")).toHaveLength(1);
    await sees("good and bad <b>");
  });

  test("answers in a thread, and stops a streamed answer", async () => {
    const { id } = await tea.send("a question");
    await openTea();
    await hold("a question");
    await tap("Reply in thread");
    await send("an answer", "Reply in thread");
    await becomes(
      async () => (await tea.history({ thread: id })).messages[0]?.text,
      "an answer",
    );
    await press("Back");
    await sees("1 reply");
    const stream = await tea.stream();
    await stream.append("Steep it **three**");
    await sees("three");
    await stream.append(" minutes");
    await sees("Steep it three minutes");
    await tap("Stop generating");
    await labelled(/^Bob, .*, Stopped/);
  });

  test("writes a poll and votes", async () => {
    await openTea();
    await press("Attach");
    await tap("Poll");
    await type("Question", "When?");
    await type("Option 1", "Monday");
    await tap("Send poll");
    await sees("Write at least two options.");
    await type("Option 2", "Friday");
    await tap("Send poll");
    await press("Friday, 0 votes");
    await labelled("Friday, 1 vote");
    expect((await newest()).pollResults?.counts).toEqual([0, 1]);
  });

  test("sends a photo without its position, and a file with progress", async () => {
    let release = () => {};
    const held = new Promise<void>((resolve) => (release = resolve));
    const realFetch = fetch;
    const spy = jest
      .spyOn(globalThis, "fetch")
      .mockImplementation(async (url, init) => {
        if (init?.method === "PUT") await held;
        return realFetch(url, init);
      });
    await openTea();
    phone.chosen = [fileOf("notes.txt", "text/plain", Buffer.from("steep"))];
    await press("Attach");
    await tap("File");
    await labelled("Remove notes.txt");
    await press("Send");
    await screen.findByRole("progressbar", { name: "Sending…" });
    release();
    await labelled(/^You, .*, (Sent|Delivered)$/);
    spy.mockRestore();
    await tap("notes.txt");
    const opened = () => jest.mocked(Linking.openURL).mock.lastCall?.[0] ?? "";
    await becomes(
      async () =>
        opened().startsWith(`http://127.0.0.1:`) &&
        (await fetch(opened())).text(),
      "steep",
    );

    const photo = withPosition(sample("restarts.jpg"));
    expect(photo.includes(place)).toBe(true);
    phone.chosen = [fileOf("view.jpg", "image/jpeg", photo)];
    await press("Attach");
    await tap("Photos");
    await labelled("Remove view.jpg");
    await send("the view");
    await screen.findByRole("button", { name: "Photo: view.jpg" });
    const { what } = (await newest()).elements[0]!;
    if (what.case !== "image") throw new Error(`Bob has got ${what.case}`);
    const received = Buffer.from(
      await (await tea.download(what.value.fileId)).arrayBuffer(),
    );
    expect([received.length > 1000, received.includes(place)]).toEqual([
      true,
      false,
    ]);
  });

  test("records and plays a voice message, and keeps one that the background interrupts", async () => {
    await openTea();
    await press("Record a voice message");
    await press("Send");
    await labelled(/^You, .*, (Sent|Delivered)$/);
    expect(phone.recording).toBe(false);
    await press("Play: Voice message");
    await becomes(() => phone.played.length, 1);
    const [sound] = phone.played;
    expect(await (await fetch(sound!.source as string)).text()).toBe("a voice");
    await labelled("Pause: Voice message");
    act(() => sound!.events.onEnd());
    await labelled("Play: Voice message");
    expect(sound!.closed).toBe(true);

    await press("Record a voice message");
    await waitFor(() => expect(screen.getByLabelText("Send")).toBeEnabled());
    phone.setState("background");
    await labelled("Remove Voice message");
    expect(phone.recording).toBe(false);
  });

  test("shows a refused message, which can be sent again", async () => {
    const pair = await bob.openDirectChat(ann.user);
    await pair.send("go away");
    await bob.blockUser(ann.user);
    await phone.start();
    await tap("Bob");
    await send("but why");
    await sees(/^Not sent: One of you has blocked the other/);
    await bob.unblockUser(ann.user);
    await tap("Retry");
    await becomes(() => textsIn(bob, pair.id), ["go away", "but why"]);
    await loses(/^Not sent/);
  });

  test("shows the summary if a message type's view throws or still loads", async () => {
    const summary = (item: string) => `Order: ${item}`;
    const broken = defineMessageType({
      type: "broken",
      parse: String,
      summary,
      View() {
        throw new Error("a bug in the app");
      },
    });
    const slow = defineMessageType({
      type: "slow",
      parse: String,
      summary,
      View: lazy(() => new Promise<never>(() => {})),
    });
    // React logs the error that it has caught.
    const logged = jest.spyOn(console, "error").mockImplementation(() => {});
    await tea.send(broken.draft("teapot"));
    await tea.send(slow.draft("cup"));
    await tea.send("Thanks");
    await phone.start({ messageTypes: [broken, slow] });
    await tap("Tea");
    await sees("Order: teapot");
    await sees("Order: cup");
    expect(logged.mock.calls.flat()).toContainEqual(
      new Error("a bug in the app"),
    );
  });

  test("with 5,000 messages reads one page, mounts few rows, and renders only what changes", async () => {
    const rendered: number[] = [];
    const counted = defineMessageType({
      type: "counted",
      parse: Number,
      summary: String,
      View({ data }) {
        rendered.push(data);
        return <Text>{`number ${data}`}</Text>;
      },
    });
    await fill(bob, tea.id, 5000, (n) => counted.draft(n));
    await ann.call("moveCursor", {
      conversation: tea.id,
      readSeq: (await newest()).seq,
    });
    await becomes(unread, 0);
    await phone.start({ messageTypes: [counted] });
    await sees("Bob: 5000");
    await becomes(() => phone.badge, 0);
    phone.requests.length = 0;
    await tap("Tea");
    await sees("number 5000");
    await becomes(() => phone.requests.includes("moveCursor"), true);
    rendered.length = 0;
    await tea.send(counted.draft(5001));
    await sees("number 5001");
    fireEvent(
      screen.getByTestId("messages"),
      "contentSizeChange",
      400,
      51 * 60,
    );
    await becomes(unread, 0);
    expect(rendered).toEqual([5001]);
    expect(phone.requests.filter((name) => name === "history")).toHaveLength(1);
    expect(screen.getAllByTestId("message").length).toBeLessThan(40);
  });

  test("opens at the first unread message, and reads only what is on screen", async () => {
    await fill(bob, tea.id, 300);
    await ann.call("moveCursor", { conversation: tea.id, readSeq: 100n });
    await becomes(unread, 200);
    await openTea();
    await sees("New messages");
    await sees("message 101");
    await waitFor(async () => expect(await unread()).toBeLessThan(200));
    expect(await unread()).toBeGreaterThan(170);
    await press("Jump to latest");
    await sees("message 300");
    await becomes(unread, 0);
  });
});

describe("people", () => {
  test("a new group gets members, a name and a manager, and its owner dissolves it", async () => {
    const eve = await world.user("Eve");
    await phone.start();
    await press("New chat");
    await type("Name or ID", bob.user);
    await tap("Bob");
    await type("Group name", "Walks");
    await tap("Start");
    await sees("No messages yet");
    await tap("Walks");
    await tap("Add people");
    await type("Name or ID", eve.user);
    await tap("Eve");
    await tap("Add");
    await tap("Group settings");
    await type("Group name", "Long walks");
    await tap("Slow mode");
    await tap(/^30 s/);
    await tap("Save");
    await sees("Long walks");
    await tap("Eve");
    await tap("Make manager");
    await sees("Manager");
    const [{ conversation } = { conversation: "" }] = (
      await eve.call("listChats", {})
    ).chats;
    expect(
      (await eve.conversation(conversation).info()).policy?.slowSeconds,
    ).toBe(30);
    const { members } = await eve.call("listMembers", { conversation });
    expect(members.map(({ role }) => role)).toEqual([
      Role.OWNER,
      Role.MEMBER,
      Role.MANAGER,
    ]);
    await tap("Dissolve group");
    await sees(/deleted for everyone/);
    await tap("Dissolve group");
    await sees("Chats");
    await loses("Long walks");
  });

  test("a profile, used alone, blocks and reports", async () => {
    await phone.start({}, <ProfileScreen user={bob.user} />);
    await tap("Block");
    await sees(/This ends your friendship/);
    await tap("Block");
    await sees("You have blocked this user.");
    await expect(
      bob.openDirectChat(ann.user).then((chat) => chat.send("hi")),
    ).rejects.toMatchObject({ code: "forbidden" });
    await tap("Report user");
    await tap("Harassment");
    await type("Details", "rude at tea");
    await tap("Send report");
    await sees(/The moderators have your report/);
    expect(await reports()).toContain("harassment: rude at tea");
    await tap("OK");
    await tap("Unblock");
    await sees("Block");
  });
});

describe("an app's choices", () => {
  test("what is off, or has no adapter, is not offered", async () => {
    await tea.send("plain");
    const features = { reactions: false, polls: false };
    const actions = {
      message: () => [
        {
          label: "Translate",
          run: () => Promise.reject(new Error("no dictionary")),
        },
      ],
    };
    await phone.start(
      { adapters: {}, features, actions },
      <ConversationScreen conversation={tea.id} />,
    );
    await sees("plain");
    expect(
      screen.queryAllByLabelText(/^(Attach|Back|Record a voice message)$/),
    ).toHaveLength(0);
    await hold("plain");
    await sees("Reply");
    expect(screen.queryAllByLabelText(/^React /)).toHaveLength(0);
    expect(screen.queryAllByText(/Copy text|Reply in thread/)).toHaveLength(0);
    await tap("Translate");
    await sees("no dictionary");
  });

  test("speaks Chinese", async () => {
    phone.denied.add("microphone");
    await openTea({ locale: "zh-CN" });
    await press(/^录/);
    await sees("要录制语音，请允许此应用使用麦克风。");
  });
});

describe("the phone", () => {
  test("gets a push in the background, reads nothing there, and a tap opens the chat", async () => {
    type Push = {
      devices: { token: string }[];
      data: Record<string, unknown>;
    };
    const pushes: Push[] = [];
    const service = createServer((request, response) => {
      void json(request).then((body) => {
        pushes.push((body as { data: Push }).data);
        response.end();
      });
    });
    await once(service.listen(0, "127.0.0.1").unref(), "listening");
    const url = `http://127.0.0.1:${(service.address() as AddressInfo).port}`;
    quorate(
      ["push", "set", "webhook", "-"],
      JSON.stringify({
        url,
        secret: `whsec_${Buffer.alloc(32, 1).toString("base64")}`,
      }),
    );
    quorate([
      "app",
      "set",
      'push.notice={"alert":"${preview}","conversation":"${convId}"}',
    ]);
    await openTea();
    await becomes(() => phone.requests.includes("setDevice"), true);
    phone.changeToken({ service: "webhook", token: "second" });
    await becomes(
      () => phone.requests.filter((name) => name === "setDevice").length,
      2,
    );
    phone.setState("background");
    const device = async () =>
      (await ann.devices()).find(({ platform }) => platform === Platform.OS);
    await becomes(async () => (await device())?.foreground, false);
    await tea.send("wake up");
    await becomes(
      () => pushes[0]?.devices.map(({ token }) => token),
      ["second"],
    );
    await sees("wake up");
    await becomes(() => phone.badge, 1);
    const { name } = (await device())!;

    phone.crash();
    expect(await unread()).toBe(1);
    phone.network.restore();
    phone.notifications = [pushes[0]!.data, { conversation: "another" }];
    phone.tapNotification(pushes[0]!.data);
    phone.setState("active");
    await phone.start();
    await sees("wake up");
    await becomes(() => phone.badge, 0);
    expect(phone.notifications).toEqual([{ conversation: "another" }]);
    expect(await device()).toMatchObject({ name, foreground: true });
    quorate(["push", "drop", "webhook", "--yes"]);
    service.close().closeAllConnections();
  });

  test("reads nothing under a sheet or the notification centre", async () => {
    // A second chat stays uncovered. Once that has been read, the first would have been too.
    const pair = await bob.openDirectChat(ann.user);
    await pair.send("a witness");
    await tea.send("first");
    const unreadInPair = async () =>
      (await ann.call("listChats", { conversations: [pair.id] })).chats[0]!
        .unread;
    await phone.start(
      {},
      <>
        <ConversationScreen conversation={tea.id} />
        <ConversationScreen conversation={pair.id} />
      </>,
    );
    await becomes(unread, 0);
    await hold("first");
    await tea.send("under the sheet");
    const hidden = { includeHiddenElements: true };
    await screen.findByText("under the sheet", hidden);
    await pair.send("beside it");
    await screen.findByText("beside it", hidden);
    await becomes(unreadInPair, 0n);
    expect(await unread()).toBe(1);

    phone.setState("inactive");
    await press("Close");
    const inPair = (await screen.findAllByLabelText("Message"))[1]!;
    fireEvent.changeText(inPair, "a later request");
    await press("Send");
    await becomes(async () => (await textsIn(bob, pair.id)).length, 3);
    expect(await unread()).toBe(1);
    phone.setState("active");
    await becomes(unread, 0);
  });

  test.each(["here", "on another device"])(
    "keeps nothing of a user who signs it out %s",
    async (where) => {
      let signOut = () => Promise.resolve();
      const Spy = () => void (signOut = useSignOut());
      await tea.send("a secret");
      await phone.start(
        {},
        <>
          <Spy />
          <Messenger actions={<Text>Leave</Text>} />
        </>,
      );
      await phone.stores("a secret");
      await becomes(() => phone.badge, 1);
      phone.notifications = [{ conversation: tea.id }, { order: "shipped" }];
      const left = () => [
        [...phone.disk.keys()],
        phone.badge,
        phone.notifications,
      ];
      const nothing = [["quorate-device"], 0, [{ order: "shipped" }]];
      if (where === "here") {
        await signOut();
        expect(left()).toEqual(nothing);
      } else {
        await ann.signOut({ device: phone.disk.get("quorate-device")! });
        await becomes(left, nothing);
        await loses("Tea");
        await sees("Leave");
      }
      phone.setState("background");
      screen.unmount();
      const devices = await ann.devices();
      expect(devices.map(({ platform }) => platform)).not.toContain(
        Platform.OS,
      );
      expect(left()).toEqual(nothing);
    },
  );

  test("stops notifications when it signs out with a refused token, or says that it cannot", async () => {
    let signOut = () => Promise.resolve();
    const Spy = () => {
      signOut = useSignOut();
      return <Text>Leave</Text>;
    };
    const unregistered: string[] = [];
    let ok = false;
    const fetch: Fetch = (url, { body }) => {
      if (ok) unregistered.push(url, Buffer.from(body!).toString());
      return Promise.resolve({ ok, status: ok ? 200 : 503 } as Response);
    };
    const { id: app, key } = cluster.app;
    const options = await world.options("Ann");
    const token = await signToken({ app, key: `${key}?`, user: options.user });
    phone.disk.set("quorate-push-token", "earlier");
    phone.denied.add("notifications");
    await phone.start(
      { options: { ...options, token, fetch, WebSocket } },
      <Spy />,
    );
    await sees("Leave");
    await expect(signOut()).rejects.toThrow("may still get push");
    ok = true;
    await signOut();
    expect(unregistered).toEqual([
      expect.stringContaining("/v1/push/unregister"),
      JSON.stringify({ app, token: "earlier" }),
    ]);
    expect([...phone.disk.keys()]).toEqual(["quorate-device"]);
  });

  test("explains denied permissions, and notices a later consent", async () => {
    phone.denied.add("notifications").add("camera");
    await phone.start();
    await sees(/^Notifications are off/);
    expect(phone.requests).not.toContain("setDevice");
    phone.setState("background");
    phone.denied.delete("notifications");
    phone.setState("active");
    await loses(/^Notifications are off/);
    await becomes(() => phone.requests.includes("setDevice"), true);
    await tap("Tea");
    await press("Attach");
    await tap("Camera");
    await sees("To take photos, allow this app to use the camera.");
    await tap("Open settings");
    expect(Linking.openSettings).toHaveBeenCalled();
  });

  test("goes back by the platform's means", async () => {
    const listeners = new Set<() => unknown>();
    jest
      .spyOn(BackHandler, "addEventListener")
      .mockImplementation((_, listener) => {
        listeners.add(listener as () => unknown);
        return { remove: () => listeners.delete(listener as () => unknown) };
      });
    await openTea();
    if (Platform.OS === "android") {
      const back = () => act(() => void [...listeners].at(-1)!());
      await press("Attach");
      back();
      await labelled("Message");
      back();
    } else
      await fire(() => screen.getByLabelText("Message"), "dismissed", {
        nativeEvent: { dismissCount: 1 },
      });
    await sees("Chats");
    expect(listeners.size).toBe(0);
  });

  test("replaces its connection when the network changes, and only then", async () => {
    await tea.send("first");
    await openTea();
    await becomes(unread, 0);
    const before = phone.connections;
    phone.setNetwork("wifi");
    phone.setNetwork("wifi");
    await send("on wifi");
    await becomes(async () => (await newest()).text, "on wifi");
    expect(phone.connections).toBe(before);
    phone.setNetwork("cellular");
    await becomes(() => phone.connections, before + 1);
  });

  test("restarts offline with its chats, draft and unsent message, and sends that once", async () => {
    await tea.send("before the tunnel");
    await openTea();
    await becomes(unread, 0);
    await phone.stores("before the tunnel");
    phone.setNetwork(undefined);
    await send("from the tunnel");
    await type("Message", "an unfinished thought");
    await phone.stores("from the tunnel");
    await phone.stores("an unfinished thought");
    phone.crash();

    await openTea();
    await sees("before the tunnel");
    await sees("from the tunnel");
    await labelled(/^You, .*, Sending…$/);
    await screen.findByDisplayValue("an unfinished thought");
    await sees("No connection. Messages will be sent later.");
    phone.setNetwork("wifi");
    await labelled(/^You, .*, (Sent|Delivered)$/);
    await becomes(
      () => textsIn(bob, tea.id),
      ["before the tunnel", "from the tunnel"],
    );
  });

  // It comes last, because the node stays dead.
  test("loses and repeats nothing when its node is killed", async () => {
    let client: Client | undefined;
    const Spy = () => void (client = useClient());
    await phone.start(
      {},
      <>
        <Spy />
        <ConversationScreen conversation={tea.id} />
      </>,
    );
    await send("one");
    await becomes(() => textsIn(bob, tea.id), ["one"]);
    const { node } = client!;
    await cluster.kill(node!);
    await send("two");
    await becomes(() => textsIn(bob, tea.id), ["one", "two"]);
    await tea.send("three");
    await sees("three");
    expect(screen.getAllByText(/^(one|two|three)$/)).toHaveLength(3);
    expect(client!.node).not.toBe(node);
  });
});
