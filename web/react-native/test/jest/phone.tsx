import { fromBinary } from "@bufbuild/protobuf";
import { sizeDelimitedPeek } from "@bufbuild/protobuf/wire";
import { ClientFrameSchema, type Attachment } from "@quorate/client";
import {
  ChatProvider,
  Messenger,
  PermissionError,
  type Adapters,
  type ChatProviderProps,
  type Permission,
  type PlayerEvents,
  type PushToken,
} from "@quorate/react-native";
import {
  act,
  fireEvent,
  render,
  screen,
  waitFor,
} from "@testing-library/react-native";
import { EventEmitter } from "node:events";
import type { ReactNode } from "react";
import { AppState } from "react-native";
import { Network } from "../../../test/lib/network.js";
import type { World } from "../lib/world.js";

/** Returns a file with these bytes. */
export const fileOf = (name: string, type: string, bytes: Uint8Array) => ({
  ...{ name, type, size: bytes.length },
  read: (at: number, length: number) =>
    Promise.resolve(bytes.subarray(at, at + length)),
});

function requestsIn(bytes: Uint8Array): string[] {
  const { size, offset, eof } = sizeDelimitedPeek(bytes);
  if (eof) return [];
  const { body } = fromBinary(
    ClientFrameSchema,
    bytes.subarray(offset, offset + size),
  );
  const rest = requestsIn(bytes.subarray(offset + size));
  return body.case === "request" ? [body.value.op.case!, ...rest] : rest;
}

/** A phone's hardware and system, which outlive a run of the app. */
export class Phone {
  readonly network = new Network();
  readonly disk = new Map<string, string>();
  readonly denied = new Set<Permission>();
  /** The names of the requests that the app has sent. */
  readonly requests: string[] = [];
  readonly errors: Error[] = [];
  readonly played: {
    source: unknown;
    events: PlayerEvents;
    closed: boolean;
  }[] = [];
  /** What the user chooses in the next picker. */
  chosen: Attachment[] = [];
  /** The payloads of the shown notifications. */
  notifications: Record<string, unknown>[] = [];
  badge?: number;
  clipboard = "";
  recording = false;
  connections = 0;
  readonly #events = new EventEmitter().setMaxListeners(0);
  #launchedBy?: Record<string, unknown>;

  readonly adapters: Adapters = {
    storage: {
      getItem: (key) => Promise.resolve(this.disk.get(key)),
      setItem: (key, value) => this.disk.set(key, value),
      removeItem: (key) => this.disk.delete(key),
      getAllKeys: () => [...this.disk.keys()],
    },
    network: { subscribe: (listener) => this.#on("network", listener) },
    photos: {
      pick: () => this.#ask("photos", this.chosen),
      take: () => this.#ask("camera", this.chosen),
    },
    files: { pick: () => Promise.resolve(this.chosen) },
    clipboard: { copy: (text) => (this.clipboard = text) },
    audio: {
      record: async () => {
        this.recording = await this.#ask("microphone", true);
        return {
          stop: () => {
            this.recording = false;
            return Promise.resolve(
              fileOf("voice.m4a", "audio/mp4", Buffer.from("a voice")),
            );
          },
        };
      },
      play: (source, events) => {
        const sound = { source, events, closed: false };
        this.played.push(sound);
        return { pause() {}, resume() {}, close: () => (sound.closed = true) };
      },
    },
    push: {
      token: () =>
        this.#ask("notifications", { service: "webhook", token: "first" }),
      onToken: (listener) => this.#on("token", listener),
      onTap: (listener) => {
        if (this.#launchedBy) listener(this.#launchedBy);
        this.#launchedBy = undefined;
        return this.#on("tap", listener);
      },
      setBadge: (count) => (this.badge = count),
      dismiss: (matches) =>
        (this.notifications = this.notifications.filter(
          (one) => !matches(one),
        )),
    },
  };

  constructor(private readonly world: World) {
    AppState.currentState = "active";
    AppState.addEventListener = (_, listener) => ({
      remove: this.#on("state", listener),
    });
  }

  /** Starts the app as Ann. */
  async start(
    props: Partial<ChatProviderProps> = {},
    content: ReactNode = <Messenger />,
  ): Promise<void> {
    const options = await this.world.options("Ann");
    const { requests } = this;
    const count = () => this.connections++;
    class Socket extends this.network.WebSocket {
      override send(data: Uint8Array): void {
        if (this.fresh) count();
        this.fresh = false;
        requests.push(...requestsIn(data));
        super.send(data);
      }
      fresh = true;
    }
    render(
      <ChatProvider
        user={options.user}
        options={{ ...options, WebSocket: Socket }}
        adapters={this.adapters}
        locale="en"
        onError={(error) => this.errors.push(error)}
        {...props}
      >
        {content}
      </ChatProvider>,
    );
  }

  /** Ends the app without warning: nothing more reaches the disk or the network. */
  crash(): void {
    const left = [...this.disk];
    this.network.cut();
    screen.unmount();
    const disk = new Map(left);
    const dead = this.adapters.storage!;
    dead.setItem = dead.removeItem = () => {};
    this.adapters.storage = {
      getItem: (key) => disk.get(key),
      setItem: (key, value) => disk.set(key, value),
      removeItem: (key) => disk.delete(key),
      getAllKeys: () => [...disk.keys()],
    };
  }

  /** Waits until the disk has a text. */
  async stores(text: string): Promise<void> {
    const base64 = [0, 1, 2].map((shift) =>
      Buffer.from(text.slice(shift)).toString("base64").slice(0, -4),
    );
    await waitFor(() => {
      const all = [...this.disk.values()].join();
      expect([text, ...base64].some((one) => all.includes(one))).toBe(true);
    });
  }

  setState(state: "active" | "inactive" | "background"): void {
    AppState.currentState = state;
    act(() => void this.#events.emit("state", state));
  }

  setNetwork(network: string | undefined): void {
    this.network[network ? "restore" : "cut"]();
    act(() => void this.#events.emit("network", network));
  }

  changeToken(token: PushToken): void {
    this.#events.emit("token", token);
  }

  /** Taps a notification. If the app is not running, its next start gets it. */
  tapNotification(payload: Record<string, unknown>): void {
    act(() => {
      if (!this.#events.emit("tap", payload)) this.#launchedBy = payload;
    });
  }

  #on<T>(event: string, listener: (value: T) => void): () => void {
    this.#events.on(event, listener);
    return () => this.#events.off(event, listener);
  }

  #ask<T>(permission: Permission, value: T): Promise<T> {
    return this.denied.has(permission)
      ? Promise.reject(new PermissionError(permission))
      : Promise.resolve(value);
  }
}

type Match = string | RegExp;

export const sees = (text: Match) => screen.findByText(text);
export const labelled = (label: Match) => screen.findByLabelText(label);
export const loses = (text: Match) =>
  waitFor(() => expect(screen.queryAllByText(text)).toHaveLength(0));

/**
 * Sends an event to an element once it exists. `findBy` will not do: a render can replace the element before its
 * promise resolves, and `fireEvent` ignores an unmounted one.
 */
export async function fire(
  get: () => Parameters<typeof fireEvent>[0],
  event: string,
  ...data: unknown[]
): Promise<void> {
  for (;;) {
    await waitFor(get);
    let element;
    try {
      element = get();
    } catch {
      continue; // it is gone again
    }
    return fireEvent(element, event, ...data);
  }
}

export const tap = (text: Match) => fire(() => screen.getByText(text), "press");
export const hold = (text: Match) =>
  fire(() => screen.getByText(text), "longPress");
export const type = (label: string, text: string) =>
  fire(() => screen.getByLabelText(label), "changeText", text);

/** Taps the button with this label, once it is enabled. */
export const press = (label: Match) =>
  fire(() => {
    const button = screen.getByLabelText(label);
    expect(button).toBeEnabled();
    return button;
  }, "press");

export async function send(text: string, label = "Message"): Promise<void> {
  await type(label, text);
  await press("Send");
}

/** Waits until a request to the cluster gives a value. */
export const becomes = <T,>(read: () => T | Promise<T>, value: unknown) =>
  waitFor(async () => expect(await read()).toEqual(value));
