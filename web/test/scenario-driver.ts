// Drives TypeScript clients for the scenarios in e2e/clients, which defines the commands and replies.
import {
  ChatList,
  Join,
  Timeline,
  codeOf,
  connect,
  signToken,
  text,
  textOf,
  type Client,
  type LogEntry,
  type Message,
  type MessageStream,
  type Stream,
  type Subscription,
  type TokenRequest,
} from "@quorate/client";
import { createHash } from "node:crypto";
import { createInterface } from "node:readline";
import { WebSocket } from "ws";

interface Command {
  id: number;
  client: string;
  op: string;
  login: TokenRequest & {
    server: string;
    tag: string;
    expected: string;
    laterUser: string;
  };
  conversation: string;
  message: string;
  text: string;
  texts: string[];
  users: string[];
  size: number;
  strong: boolean;
}

/** One client, and what earlier commands have opened. */
class Actor {
  client!: Client;
  tokens = 0;
  readonly #logs = new Map<string, Subscription>();
  #timeline!: Timeline;
  #chats!: ChatList;
  #resets = 0;
  #messages!: MessageStream;
  #stream!: Stream;

  async connect({ login, client: device }: Command): Promise<void> {
    const { server, app, tag } = login;
    const token = () =>
      signToken(
        ++this.tokens === 1
          ? login
          : {
              ...login,
              user: login.laterUser || login.user,
              lifeSeconds: 3600,
            },
      );
    this.client = await connect({
      servers: [server],
      app,
      user: login.expected,
      device,
      tag,
      token,
      WebSocket,
    });
  }

  async run(c: Command): Promise<object | void> {
    if (c.op === "connect") return this.connect(c);
    const { client } = this;
    const talk = client.conversation(c.conversation);
    switch (c.op) {
      case "status":
        if (client.error) throw client.error;
        return;
      case "close":
        return client.close();
      case "create":
        await client.call("createConversation", {
          id: talk.id,
          members: c.users,
          join: Join.INVITED,
        });
        return;
      case "send": {
        const sent = await Promise.all(
          c.texts.map((one) => talk.send({ ...text(one), thread: c.message })),
        );
        return {
          messages: sent.map(({ id, seq, offset, timestampMillis: time }) => ({
            id,
            seq,
            offset,
            time,
          })),
        };
      }
      case "edit":
        return talk.edit({ id: c.message, editedMillis: 0n }, c.text);
      case "recall":
        return talk.recall(c.message);
      case "react":
        await talk.call("react", { id: c.message, emoji: c.text });
        return;
      case "history": {
        const { messages, more, lastOffset, lastSeq } = await talk.history({
          limit: c.size,
          atLeastOffset: c.strong ? 0n : undefined,
        });
        return {
          messages: messages.map(messageOf),
          more,
          last: lastOffset,
          lastSeq,
        };
      }
      case "follow":
        this.#logs.set(talk.id, await talk.subscribe(0n));
        return;
      case "next":
        return { entry: entryOf(await this.#logs.get(talk.id)!.next()) };
      case "open":
        this.#timeline = new Timeline(talk, {
          pageSize: c.size,
          thread: c.message,
          withoutReplies: !c.message,
        });
        return;
      case "older":
        return this.#timeline.loadOlder();
      case "timeline":
        return {
          messages: this.#timeline.messages.map(messageOf),
          more: this.#timeline.more,
        };
      case "watch":
        client.on("chats", ({ reset }) => (this.#resets += Number(reset)));
        this.#chats = new ChatList(client, { pageSize: c.size });
        return;
      case "chats":
        await this.#chats.loadMore();
        return {
          chats: this.#chats.chats.map(
            (chat) => `${chat.conversation} ${chat.unread}`,
          ),
          titles: this.#chats.chats.map((chat) => chat.title),
          resets: this.#resets,
          stale: !this.#chats.current,
        };
      case "messages":
        this.#messages = await client.messages(c.text);
        return { text: this.#messages.cursor };
      case "batch": {
        const { messages, cursor, gap } = await this.#messages.next();
        return { messages: messages.map(messageOf), text: cursor, gap };
      }
      case "closeMessages":
        return this.#messages.close();
      case "stream":
        this.#stream = await talk.stream(c.text);
        return;
      case "append":
        return this.#stream.append(c.text);
      case "end":
        return this.#stream.end(c.text);
      case "upload": {
        const element = await talk.upload(new Blob([c.text.repeat(c.size)]), {
          name: "data.bin",
        });
        await talk.send({ elements: [element] });
        return {
          text: element.what.case === "file" ? element.what.value.fileId : "",
        };
      }
      case "download": {
        const bytes = await (await talk.download(c.text)).arrayBuffer();
        return {
          text: createHash("sha256").update(Buffer.from(bytes)).digest("hex"),
        };
      }
      default:
        throw new Error(`unknown operation ${c.op}`);
    }
  }
}

function messageOf(message: Message) {
  const { id, seq, offset, from, recalled, streaming } = message;
  return {
    id,
    seq,
    offset,
    from,
    recalled,
    streaming,
    time: message.timestampMillis,
    edited: message.editedMillis,
    body: textOf(message),
    replies: message.threadSummary?.replies,
    reactions: message.reactions.map((r) => `${r.emoji} ${r.count} ${r.own}`),
  };
}

function entryOf({ offset, actor, what }: LogEntry) {
  switch (what.case) {
    case "message":
    case "edited":
    case "recalled":
      return { offset, actor, kind: what.case, message: messageOf(what.value) };
    case "membersAdded":
      return { offset, actor, kind: "added", users: what.value.users };
    default:
      return { offset, actor, kind: what.case };
  }
}

const actors = new Map<string, Actor>();

async function answer(command: Command): Promise<void> {
  const actor = actors.get(command.client) ?? new Actor();
  actors.set(command.client, actor);
  const reply = await actor.run(command).then(
    (result) => ({ ...result, node: actor.client.node, tokens: actor.tokens }),
    (error) => ({ error: codeOf(error) ?? "driver", text: String(error) }),
  );
  console.log(
    JSON.stringify({ ...reply, id: command.id }, (_, value: unknown) =>
      typeof value === "bigint" ? Number(value) : value,
    ),
  );
}

createInterface(process.stdin)
  .on("line", (line) => void answer(JSON.parse(line) as Command))
  .on("close", () => process.exit());
