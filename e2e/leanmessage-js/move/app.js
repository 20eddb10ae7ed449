// An app as people have it on their phones: both SDKs, and one server name. It knows
// nothing of where that name leads.
import { createHash } from 'node:crypto';
import { createRequire } from 'node:module';
import { patience } from '../lib/device.js';
import { insist } from '../lib/steadfast.js';

const require = createRequire(import.meta.url);
const initTypedMessages = require('leancloud-realtime-plugin-typed-messages');

/** A copy of a package of its own, as each phone has one. */
function copyOf(name) {
  const own = (file) => file.includes(`/node_modules/${name}/`);
  const forget = () => Object.keys(require.cache).filter(own).forEach((file) => delete require.cache[file]);
  forget();
  const copy = require(name);
  forget();
  return copy;
}

/** What a phone keeps while the app is closed. */
export class Phone {
  #kept = new Map();
  getItem = (key) => this.#kept.get(key) ?? null;
  setItem = (key, value) => this.#kept.set(key, value);
  removeItem = (key) => this.#kept.delete(key);
  clear = () => this.#kept.clear();
}

const sum = (bytes) => `${bytes.length} bytes, ${createHash('sha256').update(bytes).digest('hex').slice(0, 16)}`;

/** The bytes behind a URL. */
async function get(url) {
  const lost = (error) => Promise.reject(new Error(`${url}: ${error.cause ?? error}`)); // a TypeError would be this program's own
  const answer = await fetch(url).catch(lost);
  if (!answer.ok) throw new Error(`${url}: ${answer.status}`);
  return Buffer.from(await answer.arrayBuffer().catch(lost));
}

/** A picture. */
const load = async (url) => sum(await get(url));

/** What an app does whose connection is lost: the same again. A client's calls need not wait for their time to end. */
export const steady = (call, client) => insist(() => call().catch((error) => {
  if ([-1, 100, 124].includes(error.code)) throw new Error(error.message, { cause: error });
  throw error;
}), 3 * patience, client);

/** The versions of the SDK for messages. The older one wants the name of a server alone, and always has TLS. */
export const versions = {
  5: { sdk: 'leancloud-realtime', server: (url) => url },
  4: { sdk: 'leancloud-realtime-4', server: (url) => new URL(url).host },
};

/** Where a server has clients open their sockets. */
export async function socketsOf(server) {
  const { server: first, secondary } = JSON.parse(await steady(() => get(`${server}/v1/route`)));
  return [first, secondary];
}

export class App {
  constructor({ id: appId, key: appKey }, server, phone, { sdk, server: named } = versions[5]) {
    this.AV = copyOf('leancloud-storage');
    this.AV.setAdapters({ storage: phone });
    this.AV.init({ appId, appKey, serverURL: server });
    this.IM = copyOf(sdk);
    this.typed = initTypedMessages(this.AV, this.IM);
    this.options = { appId, appKey, server: named(server), plugins: [this.typed.TypedMessagesPlugin] };
  }

  /** Signs in with a password; who has done that once is signed in at the next start. */
  signIn = (name, password) => steady(() => this.AV.User.logIn(name, password));
  signUp = (name, password) => this.AV.User.signUp(name, password);

  async open() {
    this.user = this.AV.User.current();
    if (!this.user) throw new Error('nobody is signed in');
    await steady(() => this.user.fetch({ include: 'avatar' }));
    this.realtime = new this.IM.Realtime(this.options);
    this.client = await steady(() => this.realtime.createIMClient(this.user));
    return this;
  }

  async close() {
    await this.client?.close();
  }

  /** Everything that the app shows. */
  async look() {
    const conversations = await steady(() => this.client.getQuery().containsMembers([this.client.id]).find(), this.client);
    const trips = await steady(() => new this.AV.Query('Trip').include('owner', 'cover').ascending('createdAt').limit(1000).find());
    const seen = { profile: { id: this.user.id, name: this.user.getUsername(), city: this.user.get('city') } };
    const avatar = this.user.get('avatar');
    if (avatar) seen.profile.picture = await steady(() => load(avatar.url()));
    seen.conversations = {};
    for (const one of conversations) {
      const { name, members, createdAt } = one;
      seen.conversations[one.id] = { name, members: [...members].sort(), createdAt, topic: one.get('attr.topic'), history: await this.#history(one) };
    }
    seen.trips = trips.map((trip) => [trip.id, trip.get('title'), trip.get('price'), trip.get('owner').getUsername(), trip.get('cover').url()]);
    seen.stops = (await steady(() => trips[0].relation('stops').query().find())).map((town) => town.get('name')).sort();
    seen.diary = (await steady(() => new this.AV.Query('Diary').find())).map((page) => page.get('text'));
    return seen;
  }

  async #history(conversation) {
    const read = async () => {
      const pages = conversation.createMessagesIterator({ limit: 100 }); // one that has failed stays so
      const found = [];
      for (;;) {
        const { value, done } = await pages.next();
        found.unshift(...(value ?? []));
        if (done || !value?.length) return found;
      }
    };
    const all = await steady(read, this.client);
    return Promise.all(all.map(async (message) => {
      const file = message.getFile?.();
      return { id: message.id, from: message.from, at: message.timestamp.getTime(), text: message.getText(), ...(file && { picture: await steady(() => load(file.url())) }) };
    }));
  }

  async say(conversation, words) {
    const there = await steady(() => this.client.getConversation(conversation), this.client);
    const message = new this.IM.TextMessage(words); // the same object again is the same message
    return steady(() => there.send(message), this.client);
  }

  async show(conversation, words, bytes) {
    const there = await steady(() => this.client.getConversation(conversation), this.client);
    const file = await steady(() => new this.AV.File('new.png', bytes).save());
    const message = new this.typed.ImageMessage(file).setText(words);
    return steady(() => there.send(message), this.client);
  }
}
