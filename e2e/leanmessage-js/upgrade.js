// An app that has moved to an earlier release, with open classes and unsigned logins, is upgraded node by node with a
// hold. One node is rolled back on the way, and then the hold is released. Meanwhile LeanCloud's published SDKs send
// messages and save objects. It fails if anything is lost or refused, although no command concerns the app.
//
//   QUORATE_RELEASED=PROGRAM node upgrade.js
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { Cluster } from './lib/cluster.js';
import { App, Phone, steady } from './move/app.js';

const released = process.env.QUORATE_RELEASED;
assert.ok(released, 'no QUORATE_RELEASED: "make upgrade-moved" builds one');
const binary = process.env.QUORATE_BIN ?? path.join(import.meta.dirname, '../../bin/quorate');
const began = Date.now();
const say = (text) => console.log(`${((Date.now() - began) / 1000).toFixed(1).padStart(5)} s  ${text}`);

const app = { id: 'movedapp-gzGzoHsz', key: 'key-in-every-phone', master_key: 'master-key-of-the-moved-app' };
const cluster = await Cluster.start(released);
const server = `http://${cluster.nodes[0].front}`;
const operator = { QUORATE_PROFILE: path.join(cluster.dir, 'profile.json'), XDG_CACHE_HOME: path.join(cluster.dir, 'cache') };
const owner = { ...operator, QUORATE_APP: app.id, QUORATE_MASTER_KEY: app.master_key };
const run = async (program, env, ...args) => (await promisify(execFile)(program, args, { env: { ...process.env, ...env } })).stdout;

/** A request of the app's back end. */
const backEnd = (method, what, body) => steady(async () => {
  const headers = { 'X-LC-Id': app.id, 'X-LC-Key': `${app.master_key},master`, 'X-Quorate-Export': 'secrets' };
  const answer = await fetch(`${server}/1.1/${what}`, { method, headers, body: body && JSON.stringify(body) }).catch((error) => {
    throw new Error(`${what}: ${error.cause}`);
  });
  const json = await answer.json();
  if (!answer.ok) throw Object.assign(new Error(json.error), json);
  return answer.headers;
});

const connections = [];

/** A new phone, which signs in without a signature. */
async function unsigned(id) {
  const phone = new App(app, server, new Phone());
  const realtime = new phone.IM.Realtime(phone.options);
  connections.push(realtime);
  phone.client = await steady(() => realtime.createIMClient(id));
  return phone;
}

let stopped = false;
try {
  const keys = { LEANCLOUD_APP_KEY: app.key, LEANCLOUD_APP_MASTER_KEY: app.master_key };
  const settings = ['leanmessage.enabled=on', 'key.public=on', 'leanmessage.rate.send=0', 'leanmessage.rate.history=0'];
  await run(released, { ...operator, ...keys }, 'app', 'create', '--id', app.id, ...settings.map((s) => `--setting=${s}`));
  const exported = path.join(cluster.dir, 'Order.0.jsonl');
  const at = '2026-03-01T10:00:00.000Z';
  writeFileSync(exported, JSON.stringify({ objectId: '67c2db20000000000000000a', createdAt: at, updatedAt: at }));
  await run(released, owner, 'app', 'import', exported);
  await backEnd('PUT', 'classes/_Permission/Comment', { hidden: ['mail'], delete: {} });
  await run(released, operator, 'cluster', 'set', 'upgrade.hold=on');
  say('The app has moved to the earlier release, and the format level is held.');

  const tom = await unsigned('tom');
  const { AV } = tom;
  const chat = await tom.client.createConversation({ members: ['jerry'] });
  const author = await tom.signUp('tom', 'secret of tom');
  const sent = [];
  const saved = [];
  const find = (name) => steady(() => new AV.Query(name).include('author').limit(1000).find());
  const save = async (name, columns) => saved.push(await steady(() => new AV.Object(name).save(columns)));
  const announced = [];
  const loops = [
    async (n) => sent.push((await tom.say(chat.id, `message ${n}`)).id),
    async (n) => {
      await save('Comment', { author, mail: 'tom@example.org' });
      await save(`Created${n % 400}`, { n }); // so classes appear in every phase of the upgrade
      await steady(() => saved.at(-1).save({ edited: true }));
      assert.equal((await find('Order')).length, 1);
    },
    async (n) => {
      const name = `Announced${n}`;
      // A class that the back end creates once the upgrade is over is closed, as in any app.
      if ((await backEnd('POST', `classes/${name}`, {})).get('X-Quorate-Closed') !== 'own') announced.push(name);
      await (await unsigned(`guest${n}`)).close();
      await sleep(1000);
    },
  ];
  const rounds = loops.map(() => 0);
  const load = Promise.all(loops.map(async (round, i) => {
    for (; !stopped; await sleep(300)) await round(rounds[i]++);
  }));
  load.catch(() => {});
  /** Waits until every loop has done a whole round. */
  async function served() {
    const before = [...rounds];
    while (rounds.some((n, i) => n < before[i] + 2)) await Promise.race([load, sleep(100)]);
  }
  const isUpgraded = async () => (await backEnd('GET', 'schemas')).get('X-Quorate-Closed') === 'own';

  await served();
  for (const [name, program] of [['n1', binary], ['n2', binary], ['n3', binary], ['n1', released], ['n1', binary]]) {
    await cluster.kill(name, 'SIGTERM');
    cluster.binary = program;
    await cluster.restart(name);
    await served();
    say(`${name} runs ${program === binary ? 'this build' : 'the earlier release'}, and the app is served.`);
  }
  assert.ok(!(await isUpgraded()), 'the app was upgraded during the hold');
  await run(binary, operator, 'cluster', 'set', 'upgrade.hold=off');
  for (const until = Date.now() + 120_000; !(await isUpgraded()); await served()) assert.ok(Date.now() < until, 'the app is not upgraded');
  await sleep(4000); // for the nodes' caches of rules
  await served();
  stopped = true;
  await load;
  say('The hold is released, and the cluster has upgraded the app.');

  const jerry = await unsigned('jerry');
  const pages = (await jerry.client.getConversation(chat.id)).createMessagesIterator({ limit: 100 });
  const history = [];
  for (let page; (page = (await pages.next()).value)?.length; ) history.unshift(...page.map((message) => message.id));
  assert.deepEqual([...new Set(history)].filter((id) => sent.includes(id)), sent);
  for (const object of saved) assert.equal((await steady(() => new AV.Query(object.className).get(object.id))).id, object.id);
  for (const name of announced) assert.notEqual((await find(name)).length, 0);
  const [comment] = await find('Comment');
  assert.deepEqual([comment.get('author').getUsername(), comment.get('mail')], ['tom', undefined]);
  await assert.rejects(comment.destroy(), { code: 403 });
  say(`Nothing is lost or refused: ${sent.length} messages, ${saved.length} objects, and ${announced.length} classes of the back end.`);

  await backEnd('POST', 'classes/Later', {});
  await assert.rejects(find('Later'), { code: 403 });
  const signing = JSON.parse(await run(binary, owner, 'app', 'key', 'new', '--signing', '--json')).key;
  const asTom = (key) => run(binary, { ...operator, QUORATE_APP: app.id, QUORATE_KEY: key }, 'conversation', 'create', '--as', 'tom', '--members', 'ann');
  await assert.rejects(asTom(app.key), /public/);
  await asTom(signing);
  say('A new class of the back end is closed. A signing key signs tokens, and the app key does not.');
} finally {
  stopped = true;
  for (const realtime of connections) realtime.pause(); // or they would reconnect to the stopped nodes
  await cluster.stop();
}
process.exit();
