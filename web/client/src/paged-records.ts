import { create } from "@bufbuild/protobuf";
import {
  ChatSchema,
  MessageSchema,
  type Chat,
  type Message,
} from "./gen/quorate_pb.js";
import { randomHex } from "./ids.js";
import { encodeRecord } from "./record-text.js";
import type { RecordChange, Tables } from "./store.js";
import { encodeUtf8 } from "./utf8.js";

type Table = keyof Tables;
type Item = Chat | Message;

/** A record, a head or a page, as it is stored. */
export interface Row {
  messages?: Item[];
  chats?: Item[];
  /** In a head: the format's version, a value that differs with each write, and the ids of its pages in order. */
  paged?: [version: 1, stamp: string, ...ids: number[]];
  page?: object[];
  size?: number;
}

/** A store's rows. Nobody else may use them during an operation of `PagedRecords`. */
export interface Rows {
  get(table: Table, key: string): Promise<Row | undefined>;
  put(table: Table, key: string, row: Row): unknown;
  delete(table: Table, key: string): unknown;
  /** In ascending order. */
  keys(table: Table): Promise<string[]>;
}

/** How many records' pages are remembered, so that a write need not read them. */
const maxRemembered = 4;

const pageKey = (table: Table, key: string, id: number) =>
  `~page ${id} ${table} ${key}`;
const isPage = (key: string) => key.startsWith("~page ");
const idsOf = (row?: Row) => (row?.paged?.slice(2) ?? []) as number[];
const fieldOf = (table: Table, key: string) =>
  table === "timelines"
    ? "messages"
    : table === "chats" && key === "list" && "chats";

/** Reports whether two items share a page: 16 sequence numbers do, and each chat has its own. */
export function samePage(a?: Item, b?: Item): boolean {
  const [x, y] = [a, b].map((item) =>
    Math.floor(Number((item as Message | undefined)?.seq) / 16),
  );
  return x === y;
}

function emptyOf({ $typeName }: { $typeName?: string }): object | undefined {
  const schema = [ChatSchema, MessageSchema].find(
    ({ typeName }) => typeName === $typeName,
  );
  return schema && create(schema);
}

/** Leaves out the empty fields, which are most of a short message. */
function compact(item: Item): object {
  const empty = emptyOf(item) ?? {};
  return Object.fromEntries(
    Object.entries(item as object)
      .filter(
        ([name, value]) =>
          !(name in empty) || (!!value && (value as unknown[]).length !== 0),
      )
      .map(([name, value]) => [
        name,
        name === "last" && value ? compact(value as Item) : value,
      ]),
  );
}

function expand(item: { $typeName?: string; last?: object }): Item {
  return {
    ...emptyOf(item),
    ...item,
    ...(item.last && { last: expand(item.last) }),
  } as Item;
}

/** Of the views' items, which never change. Encoding them all for each write would cost more than a frame. */
const encoded = /* @__PURE__ */ new WeakMap<
  Item,
  [text: string, bytes: number]
>();

const textOf = (item: Item) =>
  encoded.get(item)?.[0] ?? encodeRecord(compact(item));

/** Returns about how many bytes messages or chats take in their pages, and rather too many. */
export function storedSize(items: readonly Item[]): number {
  return items.reduce((sum, item) => {
    const text = textOf(item);
    if (!encoded.has(item))
      encoded.set(item, [text, encodeUtf8(text).length + 32]);
    return sum + encoded.get(item)![1];
  }, 0);
}

/**
 * Stores timelines and the chat list in pages, so that a write costs what has changed. Callers get and put
 * whole records, as `Store` promises.
 *
 * The record's own row is the head, which names its pages in the table "chats". A page never changes. A write
 * puts the new pages under unused ids, then the head, which commits, and then deletes the old pages. `index`
 * deletes those that a crash has left. Earlier releases wrote whole records, which are read as they are.
 */
export class PagedRecords {
  /** By a head's stamp: the id of each of its pages, by the page's text. */
  readonly #remembered = new Map<string | undefined, Map<string, number>>();

  /** A record that lacks a page is deleted. */
  async get<T extends Table>(
    rows: Rows,
    table: T,
    key: string,
  ): Promise<Tables[T] | undefined> {
    const row = await rows.get(table, key);
    const field = fieldOf(table, key);
    if (!field || !row?.paged) return row as Tables[T] | undefined;
    const pages = await readPages(rows, table, key, row);
    if (pages.includes(undefined))
      return void (await this.delete(rows, table, key));
    delete row.paged;
    row[field] = (pages as object[][]).flat().map(expand);
    return row as Tables[T];
  }

  async all<T extends Table>(rows: Rows, table: T): Promise<Tables[T][]> {
    const records: Tables[T][] = [];
    for (const key of await rows.keys(table)) {
      const record = !isPage(key) && (await this.get(rows, table, key));
      if (record) records.push(record);
    }
    return records;
  }

  async put(
    rows: Rows,
    table: Table,
    key: string,
    record: object,
  ): Promise<void> {
    const field = fieldOf(table, key);
    if (!field) return void (await rows.put(table, key, record));
    const head = await rows.get(table, key);
    const old = idsOf(head);
    const known =
      this.#remembered.get(head?.paged?.[1]) ??
      new Map(
        (await readPages(rows, table, key, head)).map((page, i) => [
          page?.map((item) => encodeRecord(item)).join(),
          old[i]!,
        ]),
      );
    const written = new Map<string, number>();
    const ids: number[] = [];
    const stamp = randomHex(6);
    const drop = async (some: number[], kept: number[]) => {
      for (const id of some)
        if (!kept.includes(id))
          await rows.delete("chats", pageKey(table, key, id));
    };
    try {
      let free = 0;
      for (const page of split((record as Row)[field]!)) {
        const text = page.map(textOf).join();
        while (old.includes(free)) free++;
        const id = known.get(text) ?? free++;
        ids.push(id);
        written.set(text, id);
        if (!known.has(text))
          await rows.put("chats", pageKey(table, key, id), {
            chats: [],
            page: page.map(compact),
          });
      }
      await rows.put(table, key, {
        ...record,
        [field]: [],
        paged: [1, stamp, ...ids],
      });
    } catch (error) {
      await drop(ids, old).catch(() => {}); // a full store needs the room
      throw error;
    }
    this.#remembered.delete(head?.paged?.[1]);
    if (this.#remembered.size >= maxRemembered) this.#remembered.clear();
    this.#remembered.set(stamp, written);
    await drop(old, ids);
  }

  async delete(rows: Rows, table: Table, key: string): Promise<void> {
    const ids = fieldOf(table, key) ? idsOf(await rows.get(table, key)) : [];
    await rows.delete(table, key);
    for (const id of ids) await rows.delete("chats", pageKey(table, key, id));
  }

  /** Implements `Store.updateRecord`. */
  async update(rows: Rows, key: string, change: RecordChange): Promise<void> {
    const record = change(await this.get(rows, "chats", key));
    if (record) await this.put(rows, "chats", key, record);
  }

  /** Implements `Store.timelineIndex`. */
  async index(rows: Rows): Promise<Tables["timelines"][]> {
    const orphans = new Set((await rows.keys("chats")).filter(isPage));
    const readHead = async (table: Table, key: string) => {
      const head = await rows.get(table, key);
      for (const id of idsOf(head)) orphans.delete(pageKey(table, key, id));
      return head;
    };
    await readHead("chats", "list");
    const records = [];
    for (const key of await rows.keys("timelines")) {
      let record = await readHead("timelines", key);
      if (record?.paged && !record.size)
        record = await this.get(rows, "timelines", key);
      if (record) records.push({ ...record, conversation: key });
    }
    for (const key of orphans) await rows.delete("chats", key);
    return records as Tables["timelines"][];
  }
}

function readPages(rows: Rows, table: Table, key: string, head?: Row) {
  return Promise.all(
    idsOf(head).map(
      async (id) => (await rows.get("chats", pageKey(table, key, id)))?.page,
    ),
  );
}

function split(items: Item[]): Item[][] {
  const pages: Item[][] = [];
  items.forEach((item, i) => {
    if (!samePage(items[i - 1], item)) pages.push([]);
    pages.at(-1)!.push(item);
  });
  return pages;
}
