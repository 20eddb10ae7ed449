// An app of LeanCloud moves: a small imitation of LeanCloud with people, pictures, history
// and objects is fetched and brought into a cluster, the address behind the app's server name
// changes, and the same app goes on, with the SDKs as they are published: that for data, and
// versions 5 and 4 of that for messages. All of them speak TLS, with certificates of an authority
// made for this. Nodes are killed on the way. It says what it does, and fails if anybody sees
// anything else than before.
//
//   node move.js
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { App, Phone, socketsOf, versions } from './move/app.js';
import { Cloud, picture } from './move/cloud.js';
import { Cluster } from './lib/cluster.js';
import { Front, place } from './lib/front.js';
import { spawn } from './lib/spawn.js';
import { trusted } from './move/trust.js';

const binary = process.env.QUORATE_BIN ?? path.join(import.meta.dirname, '../../bin/quorate');
const pair = trusted(binary);
const began = Date.now();
const say = (text) => console.log(`${((Date.now() - began) / 1000).toFixed(1).padStart(5)} s  ${text}`);

/** Runs a command of Quorate, and shows it. */
async function quorate(env, args) {
  say(`$ quorate ${args.join(' ').replaceAll(`${cluster.dir}/`, '')}`);
  const child = spawn(binary, args, { env: { ...process.env, ...env }, stdio: ['ignore', 'pipe', 'pipe'] });
  let told = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (told += text));
  await once(child, 'close');
  if (child.exitCode !== 0) throw new Error(`quorate ${args.join(' ')} ended with ${child.exitCode}:\n${told}`);
}

/** Starts "leancloud follow". caughtUp resolves with the first round that has imported every change so far. */
function follow(env, args) {
  say(`$ quorate leancloud follow ${args.join(' ').replaceAll(`${cluster.dir}/`, '')}`);
  const child = spawn(binary, ['leancloud', 'follow', '--json', ...args], { env: { ...process.env, ...env }, timeout: 120_000 });
  let errors = '';
  child.stderr.on('data', (text) => (errors += text));
  const rounds = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    child,
    ended: once(child, 'close').then(([code]) => ({ code, errors })),
    async caughtUp() {
      for (const now = Date.now(); ; ) {
        const { value, done } = await rounds.next();
        assert.ok(!done, `follow has ended:\n${errors}`);
        const round = JSON.parse(value);
        if (round.complete && Date.parse(round.objectsMoment) >= now) return round;
      }
    },
  };
}

/** A promise that is awaited later: if it fails before, the nodes are stopped all the same. */
const later = (promise) => {
  promise.catch(() => {});
  return promise;
};

const told = (seen) => {
  const histories = Object.values(seen.conversations).map((c) => c.history);
  return `${histories.length} conversations, ${histories.flat().length} messages, ${seen.trips.length} trips, and his picture has ${seen.profile.picture}`;
};

const cloud = await new Cloud().start(readFileSync(pair));
const front = await new Front([place(`https://${cloud.address}`)]).listen();
const name = `https://${front.address}`; // the one thing that the app knows
cloud.fill(name);
let cluster;
let follower;
try {
  const toms = new Phone();
  let tom = new App(cloud.app, name, toms);
  await tom.signIn('tom', 'secret of tom');
  await tom.open();
  const pairs = cloud.classes._Conversation[0].objectId;
  say(`The app asks ${name} for everything. That name leads to LeanCloud.`);
  say(`tom signs in, and sees ${told(await tom.look())}`);
  const anns = new Phone();
  let ann = new App(cloud.app, name, anns, versions[4]);
  await ann.signIn('ann', 'secret of ann');
  await ann.open();
  say(`ann has an older version of the app, and sees ${told(await ann.look())}`);

  cluster = await Cluster.start(binary);
  const backup = path.join(cluster.dir, 'backup');
  const env = {
    LEANCLOUD_APP_ID: cloud.app.id,
    LEANCLOUD_APP_KEY: cloud.app.key,
    LEANCLOUD_APP_MASTER_KEY: cloud.app.master_key,
    QUORATE_PROFILE: path.join(cluster.dir, 'profile.json'),
    XDG_CACHE_HOME: path.join(cluster.dir, 'cache'),
  };
  say('A cluster of three nodes runs. The app comes with its id and keys.');
  const settings = ['leanmessage.enabled=on', 'leanmessage.sign.login=off', 'leanmessage.rate.history=0', `files.domains=${new URL(name).hostname}`];
  await quorate(env, ['app', 'create', '--id', cloud.app.id, ...settings.map((s) => `--setting=${s}`)]);
  Object.assign(env, { QUORATE_APP: cloud.app.id, QUORATE_KEY: cloud.app.key, QUORATE_MASTER_KEY: cloud.app.master_key });

  const fetched = ['leancloud', 'fetch', '--server', name, backup];
  await Promise.all([quorate(env, fetched), cluster.setName(name, pair)]);
  say(`The nodes have a certificate for ${new URL(name).hostname}, and their configuration names ${name}.`);
  Object.assign(env, { QUORATE_SERVER: cluster.nodes.map((node) => node.http).join(','), QUORATE_CA: process.env.NODE_EXTRA_CA_CERTS });
  const imported = later(quorate(env, ['app', 'import', backup]));
  await new Promise((resolve) => setTimeout(resolve, 300));
  await cluster.kill('n2');
  say('Node n2 is killed meanwhile (kill -9), and started again.');
  await cluster.restart('n2');
  await imported;

  const followed = ['--server', name, '--daily-requests=0', '--interval=1s', backup];
  follower = follow(env, followed);
  await follower.caughtUp();
  const spoken = Date.now();
  await tom.say(pairs, 'the last word at LeanCloud');
  say('tom writes on at LeanCloud. What is new there is fetched and brought in.');
  const before = await tom.look();
  const annSaw = await ann.look();
  await Promise.all([tom.close(), ann.close()]);
  assert.ok(Date.parse((await follower.caughtUp()).lastWrite.message) >= spoken);
  follower.child.kill('SIGINT');
  assert.equal((await follower.ended).code, 0);
  follower = follow(env, followed);
  await follower.caughtUp();

  front.targets = cluster.nodes.map((node) => place(node.http));
  front.cut();
  await cloud.stop();
  say(`${name} leads to the nodes now, and LeanCloud is gone. Nothing else changes.`);
  assert.match((await follower.ended).errors, /--server leads to a Quorate cluster/);
  say('follow notices that, and stops.');
  assert.equal((await fetch(`${name}/1.1/date`, { headers: { 'X-Quorate-Export': 'secrets' } })).headers.get('X-Quorate-Export'), 'supported');
  await quorate(env, ['app', 'import', '--verify', backup]);
  for (const url of await socketsOf(name)) assert.equal(new URL(url).origin, name.replace('http', 'ws'));

  tom = new App(cloud.app, name, toms);
  const opening = later(tom.open().then(() => tom.look()));
  await new Promise((resolve) => setTimeout(resolve, 200));
  await cluster.kill('n1');
  say('tom starts the app again. Node n1 is killed while it reads.');
  const after = await opening;
  assert.deepEqual(after, before);
  say(`He is signed in, and sees what he saw: ${told(after)}`);
  await cluster.restart('n1');
  ann = new App(cloud.app, name, anns, versions[4]);
  await ann.open();
  assert.deepEqual(await ann.look(), annSaw);
  say('So does ann, with the older version.');
  assert.deepEqual([after.stops, after.diary, annSaw.diary], [['Sion', 'Thun'], [], ['for ann alone']]);
  await assert.rejects(tom.AV.Object.createWithoutData('Trip', after.trips[0][0]).destroy(), (error) => [119, 403].includes(error.code));
  say('A trip has its stops, only ann reads her diary, and nobody deletes a trip.');

  const jerry = new App(cloud.app, name, new Phone());
  await assert.rejects(jerry.signIn('jerry', 'a guess'), { code: 210 });
  await jerry.signIn('jerry', 'secret of jerry');
  await jerry.open();
  const heard = once(jerry.client, 'message');
  await tom.say(pairs, 'the first word here');
  assert.equal((await heard)[0].text, 'the first word here');
  say('jerry signs in with his old password, and hears what tom writes.');

  const lena = new App(cloud.app, name, new Phone());
  await lena.signUp('lena', 'secret of lena');
  await lena.open();
  const made = await lena.client.createConversation({ members: [tom.client.id], name: 'lena and tom' });
  await lena.show(made.id, 'me', picture());
  say('lena signs up, and sends tom a picture.');

  const now = await tom.look();
  const { history } = now.conversations[pairs];
  assert.deepEqual(history.slice(0, -1), before.conversations[pairs].history);
  assert.equal(history.at(-1).text, 'the first word here');
  assert.match(now.conversations[made.id].history[0].picture, /^100070 bytes/);
  assert.equal(Object.keys(now.conversations).length, Object.keys(before.conversations).length + 1);
  say(`Nothing is lost, and nothing is there twice: tom sees ${told(now)}`);
  await Promise.all([tom, ann, jerry, lena].map((app) => app.close()));
} finally {
  follower?.child.kill();
  await cluster?.stop();
  front.close();
}
say('The app has moved.');
process.exit();
