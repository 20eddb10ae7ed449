// Class and account hooks, between the published storage SDK and the published LeanEngine package.
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import path from 'node:path';
import readline from 'node:readline';
import { json } from 'node:stream/consumers';
import { after, before } from 'node:test';
import { area, assert, configure, refused, scenario, tell, until, World } from '../../lib/scenario.js';
import { spawn } from '../../lib/spawn.js';
import { storage } from '../../lib/storage.js';

const once5 = { sdks: ['JS5'] }; // the version of the IM SDK does not matter
const hookKey = 'hook-key-of-the-scenarios';
const { nodes, app } = JSON.parse(process.env.QUORATE_E2E);
const calls = [];
let engine;
let port = 0;

async function startEngine() {
  engine = spawn(process.execPath, [path.join(import.meta.dirname, '../../lib/class-hooks.cjs')], {
    stdio: ['ignore', 'pipe', 'ignore'],
    env: {
      ...process.env, LEANCLOUD_APP_ID: app.id, LEANCLOUD_APP_KEY: app.key, LEANCLOUD_APP_MASTER_KEY: app.master_key,
      LEANCLOUD_APP_HOOK_KEY: hookKey, LEANCLOUD_API_SERVER: nodes[2].http, ENGINE_PORT: port,
    },
  });
  const lines = readline.createInterface({ input: engine.stdout }).on('line', (line) => calls.push(JSON.parse(line)));
  ({ port } = JSON.parse((await once(lines, 'line'))[0]));
}

async function stopEngine() {
  engine.kill('SIGKILL');
  await once(engine, 'close');
}

const codes = [];
const sender = createServer(async (request, response) => {
  codes.push(await json(request));
  response.end();
});

before(async () => {
  await Promise.all([startEngine(), once(sender.listen(0, '127.0.0.1'), 'listening')]);
  await configure({
    'leancloud.upstream': `http://127.0.0.1:${port}`, 'leancloud.hooks.secret': hookKey,
    'users.webhook': `http://127.0.0.1:${sender.address().port}/`, 'users.third-party': 'trust',
  });
});
after(() => {
  engine.kill();
  sender.close().closeAllConnections();
});

const about = (hook, id) => calls.filter((call) => call.hook === hook && call.object?.objectId === id);
const called = (hook, id) => until(`${hook} of ${id}`, () => about(hook, id)[0]);
const letters = () => new World().manage('GET', '/v1/app/letters');
const drained = () => until('no event waits', async () => (await letters()).outlets.length === 0);
const client = { key: app.key };

async function refusedBy(detail, promise) {
  await assert.rejects(promise, (error) => {
    assert.equal(error.code, 142);
    assert.equal(error.rawMessage ?? error.message, `Cloud Code validation failed. Error detail : ${detail}`);
    return true;
  });
}

area('class hooks', () => {
  scenario('beforeSave refuses and changes; the rest of the object stays as it was sent', async (world) => {
    const AV = storage(world, 0);
    const tom = await AV.User.signUp(world.id('tom'), 'secret');
    await refusedBy('no comment', new AV.Object('Review').save({ refuse: 'no comment' }));
    await refusedBy('not you', new AV.Object('Review').save({ refuse: 'not you', status: 403 }));
    await refusedBy('not found', new AV.Object('Review').save({ refuse: 'not found', status: 404 }));
    await refused(142, new AV.Object('Review').save({ crash: true }));
    assert.equal((await world.rest('GET', '/1.1/classes/Review?count=1&limit=0')).count, 0);

    const review = new AV.Object('Review', { comment: 'far too long', draft: 1, private: true, at: new Date(5000), where: new AV.GeoPoint(1, 2) });
    review.increment('stars', 3).relation('fans').add(tom);
    await review.save();
    const stored = await world.rest('GET', `/1.1/classes/Review/${review.id}?returnACL=true`);
    assert.deepEqual([stored.comment, stored.draft, stored.stars, stored.at.iso], ['far t…', undefined, 3, new Date(5000).toISOString()]);
    assert.deepEqual(stored.author, { __type: 'Pointer', className: '_User', objectId: tom.id });
    assert.deepEqual(stored.ACL, { [tom.id]: { read: true, write: true } });
    const fans = encodeURIComponent(JSON.stringify({ $relatedTo: { object: review._toPointer(), key: 'fans' } }));
    assert.deepEqual((await world.rest('GET', `/1.1/users?where=${fans}`)).results.map((user) => user.objectId), [tom.id]);

    const asked = await until('beforeSave', () => calls.find((call) => call.hook === 'Review/beforeSave' && call.object.private));
    assert.deepEqual([asked.user, asked.token, asked.object.stars, asked.object.objectId], [tom.id, tom.getSessionToken(), 3, undefined]);
    const saved = await called('Review/afterSave', review.id);
    assert.deepEqual([saved.user, saved.object.comment, saved.object.createdAt], [tom.id, 'far t…', stored.createdAt]);
  }, once5);

  scenario('updates and deletions, alone and in batches; what is refused anyway reaches no hook', async (world) => {
    const AV = storage(world, 0);
    await AV.User.signUp(world.id('tom'), 'secret');
    const [mine, kept, plain] = await AV.Object.saveAll([{ private: true, stars: 1 }, { keep: 'has photos' }, {}].map((values) => new AV.Object('Review', values)));

    await assert.rejects(world.rest('PUT', `/1.1/classes/Review/${mine.id}`, { stars: 0 }, client));
    await world.rest('DELETE', `/1.1/classes/Review/${mine.id}`, undefined, client).catch(() => {});
    await refused(305, AV.Object.createWithoutData('Review', mine.id).save({ stars: 0 }, { query: new AV.Query('Review').equalTo('stars', 9) }));
    await refusedBy('too rude', AV.Object.createWithoutData('Review', mine.id).save({ refuse: 'too rude' }));
    await mine.increment('stars', 2).set('note', 'x').save();
    const updated = await called('Review/afterUpdate', mine.id);
    assert.deepEqual([updated.keys, updated.object.stars, updated.object.ignored], [['note', 'stars'], 3, undefined]);
    assert.deepEqual(about('Review/beforeUpdate', mine.id).map((call) => [call.keys, call.object.stars]), [[['refuse'], 1], [['note', 'stars'], 3]]);
    assert.deepEqual(about('Review/beforeDelete', mine.id), []);

    await refused(142, AV.Object.destroyAll([kept, plain]));
    await mine.destroy();
    assert.equal((await called('Review/afterDelete', mine.id)).object.stars, 3);
    await called('Review/afterDelete', plain.id);
    assert.equal((await kept.fetch()).get('keep'), 'has photos');

    const request = (id, body) => ({ method: 'POST', path: '/1.1/classes/Review', body: { __internalId: id, ...body } });
    const { a } = await world.rest('POST', '/1.1/batch/save', { requests: [request('a', { comment: 'far too long' })] }, client);
    assert.equal((await called('Review/afterSave', a.objectId)).object.comment, 'far t…');
    await refused(142, world.rest('POST', '/1.1/batch/save', { requests: [request('b', { refuse: 'no' })] }, client));
    await drained();
    assert.deepEqual([about('Review/afterDelete', kept.id), about('Review/afterUpdate', mine.id).length], [[], 1]);
  }, once5);

  scenario('rules come before the hook, which may set what clients must not', async (world) => {
    await world.rest('PUT', '/1.1/classes/_Permission/Order', { create: { onlySignInUsers: true }, get: { '*': true }, required: ['state', 'price'], readOnly: ['paid'] });
    const AV = storage(world, 0);
    await refused(403, world.rest('POST', '/1.1/classes/Order', { price: 1 }, client));
    await AV.User.signUp(world.id('tom'), 'secret');
    await refused(117, new AV.Object('Order').save({ price: 2, paid: true }));
    await assert.rejects(new AV.Object('Order').save({ note: 3 }), /needs price/);
    assert.equal((await new AV.Object('Order').save({ price: 4 }, { fetchWhenSave: true })).get('state'), 'new');
    await until('beforeSave', () => calls.some((call) => call.object?.price === 4));
    assert.deepEqual(calls.filter((call) => call.hook === 'Order/beforeSave').map((call) => call.object), [{ note: 3 }, { price: 4 }]);
  }, once5);

  scenario('only the app turns hooks off, and a hook that saves its object does not call itself', async (world) => {
    const sign = (key, stamp) => `${stamp},${createHmac('sha1', key).update(`__before_for_Review:${stamp}`).digest('hex')}`;
    const save = (marks, options) => world.rest('POST', '/1.1/classes/Review', { refuse: 'no', ...marks }, options);
    await refused(142, save({ __ignore_hooks: ['beforeSave'] }, client));
    await refused(142, save({ __before: sign(app.key, Date.now()) }, client));
    await refused(142, save({ __before: sign(app.master_key, Date.now() - 7_200_000) }, client));
    await refused(142, save({})); // the master key alone turns nothing off
    await refusedBy('no', Object.assign(new (storage(world, 0, undefined, { hookKey: 'a-wrong-key' }).Object)('Review'), {
      _flags: { __ignore_hooks: ['beforeSave'] },
    }).save({ refuse: 'no' }));
    await save({ __ignore_hooks: ['beforeSave'] });
    const { objectId } = await save({ __before: sign(app.master_key, Date.now()) }, client);
    await called('Review/afterSave', objectId);

    const server = storage(world, 1, undefined, { hookKey });
    const quiet = new server.Object('Review', { refuse: 'no', keep: 'yes' });
    quiet.disableBeforeHook();
    quiet.disableAfterHook();
    await (await quiet.save()).destroy();

    const counter = await new (storage(world, 0).Object)('Counter').save();
    await drained();
    await counter.save({ touched: true });
    await drained();
    assert.deepEqual([(await counter.fetch()).get('saves'), counter.get('updates')], [1, 1]);
    assert.deepEqual(calls.filter((call) => call.object?.objectId === quiet.id), []);
  }, once5);

  scenario('accounts: sign-up, login, logins elsewhere, verification', async (world) => {
    const AV = storage(world, 0);
    const name = world.id('tom').toLowerCase();
    await refusedBy('closed', AV.User.signUp(name, 'secret', { refuse: 'closed' }));
    const [email, phone] = [`${name}@example.org`, '+8613800001234'];
    const tom = await AV.User.signUp(name.toUpperCase(), 'first-secret', { email, mobilePhoneNumber: phone });
    const { object } = await called('_User/afterSave', tom.id);
    assert.deepEqual([object.username, object.level, object.emailVerified], [name, 1, false]);
    assert.deepEqual(about('onLogin', tom.id), []);

    await refused(210, AV.User.logIn(name, 'wrong'));
    const again = await AV.User.logIn(name, 'first-secret');
    await called('onLogin', tom.id);
    await AV.User.become(again.getSessionToken());
    await AV.User.requestEmailVerify(email);
    await world.rest('POST', `/1.1/verifyEmail/${(await until('a mail', () => codes.find((c) => c.email === email))).code}`, {}, client);
    assert.equal((await called('email', tom.id)).object.emailVerified, true);
    await AV.User.requestMobilePhoneVerify(phone);
    await AV.User.verifyMobilePhone((await until('an SMS', () => codes.find((c) => c.mobilePhoneNumber === phone))).code);
    assert.equal((await called('sms', tom.id)).object.mobilePhoneVerified, true);
    assert.equal(about('onLogin', tom.id).length, 1);

    await world.rest('PUT', `/1.1/users/${tom.id}`, { banned: 'go away', password: 'second-secret' });
    assert.deepEqual((await called('_User/afterUpdate', tom.id)).keys, ['banned', 'password']);
    await refusedBy('go away', AV.User.logIn(name, 'second-secret'));

    await refusedBy('invalid code', storage(world, 1).User.loginWithAuthData({ code: 'bad' }, 'club'));
    const member = await storage(world, 1).User.loginWithAuthData({ code: 'good1' }, 'club');
    assert.deepEqual((await called('_User/afterSave', member.id)).object.authData, { club: { uid: 'member-good1' } });
    assert.equal((await storage(world, 2).User.loginWithAuthData({ code: 'good1' }, 'club')).id, member.id);
    await called('onLogin', member.id);
    await world.rest('DELETE', `/1.1/users/${member.id}`);
    await called('_User/afterDelete', member.id);
    assert.doesNotMatch(JSON.stringify(calls), /-secret|argon2|Digest|__roles/);
  }, once5);

  scenario('files and roles', async (world) => {
    const AV = storage(world, 0);
    await refusedBy('no programs', new AV.File('a.exe', Buffer.from('MZ')).save());
    const file = await new AV.File('a.txt', Buffer.from('tea')).save();
    const { object } = await called('_File/afterSave', file.id);
    assert.deepEqual([object.scanned, object.url, object.content], [true, file.url(), undefined]);
    assert.equal(await (await fetch(file.url())).text(), 'tea');
    const review = await world.rest('POST', '/1.1/classes/Review', { photos: [{ __type: 'File', id: file.id }] }, client);
    await called('Review/afterSave', review.objectId);
    const seen = calls.filter((call) => call.object?.photos).map((call) => [call.hook, call.object.photos[0].url]);
    assert.deepEqual(seen, [['Review/beforeSave', file.url()], ['Review/afterSave', file.url()]]);
    await world.rest('DELETE', `/1.1/files/${file.id}`);
    await called('_File/beforeDelete', file.id);
    await called('_File/afterDelete', file.id);

    const tom = await AV.User.signUp(world.id('tom'), 'secret');
    const role = await world.rest('POST', '/1.1/roles', { name: 'staff', users: { __op: 'AddRelation', objects: [tom._toPointer()] } });
    await called('_Role/afterSave', role.objectId);
    await drained();
    assert.deepEqual([about('_User/afterUpdate', tom.id), about('_Role/afterUpdate', role.objectId)], [[], []]);
  }, once5);

  scenario('an event that the engine keeps refusing becomes a dead letter, which can be requeued', async (world) => {
    const { objectId } = await world.rest('POST', '/1.1/classes/Large', { n: 1 }, client);
    const letter = await until('a dead letter', async () => (await letters()).letters[0]);
    assert.deepEqual([letter.outlet, letter.object, letter.hook, letter.tries], ['class-hooks', `Large/${objectId}`, 'Large/afterSave', 5]);
    assert.match(letter.reason, /413/);
    await world.rest('POST', '/1.1/functions/raiseLimit', {});
    assert.equal((await world.manage('POST', '/v1/app/letters', { body: { again: true } })).letters, 1);
    assert.equal((await called('Large/afterSave', objectId)).object.n, 1);
    await drained();
  }, once5);

  scenario('while the engine is down, before-hooks refuse and after-hooks wait, also through kill -9 of all nodes', async (world) => {
    const AV = storage(world, 0);
    const tom = await AV.User.signUp(world.id('tom'), 'secret');
    const counter = await new AV.Object('Counter').save({ n: 0 });
    await drained();
    await stopEngine();
    await refused(142, new AV.Object('Review').save({ comment: 'lost' }));
    for (let i = 0; i < 5; i++) await counter.increment('n').save();
    await world.rest('PUT', `/1.1/users/${tom.id}`, { city: 'Basel', __ignore_hooks: ['beforeUpdate'] });
    const { reason } = await until('why they wait', async () => (await letters()).outlets.find((outlet) => /connection refused/.test(outlet.reason)));
    assert.deepEqual((await letters()).outlets, [{ name: 'class-hooks', late: 2, letters: 0, reason }]);

    for (const verb of ['kill', 'restart']) await Promise.all(nodes.map((node) => tell(verb, node)));
    await until('a shard that answers', () => letters().catch(() => false));
    await refused(142, new AV.Object('Review').save({ comment: 'lost' })); // the nodes still know the hooks
    await counter.increment('n').save();
    await world.manage('POST', '/v1/app/erase', { body: { user: tom.id } });

    await startEngine();
    await world.manage('POST', '/v1/app/letters', { body: { again: true } });
    await drained();
    await until('the last event', () => about('Counter/afterUpdate', counter.id).some((call) => call.object.n === 6));
    const events = about('Counter/afterUpdate', counter.id);
    assert.deepEqual([...new Set(events.map((call) => call.object.n))], [1, 2, 3, 4, 5, 6]);
    assert.deepEqual([events.filter((call) => call.user), about('_User/afterUpdate', tom.id)], [[], []]);
  }, once5);
}, { together: 1 });
