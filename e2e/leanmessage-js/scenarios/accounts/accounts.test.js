// LM-09: accounts of an app's users, with the published SDK of LeanCloud's storage.
import { execFile } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, before } from 'node:test';
import { promisify } from 'node:util';
import { area, assert, configure, Event, refused, says, scenario, text, until } from '../../lib/scenario.js';
import { steady, storage } from '../../lib/storage.js';

const once5 = { sdks: ['JS5'] }; // the version of the IM SDK does not matter

/** The app's own server, which sends codes and vouches for logins elsewhere. */
const asked = [];
const server = createServer(async (request, response) => {
  let body = '';
  for await (const chunk of request) body += chunk;
  const question = JSON.parse(body);
  asked.push(question);
  const unknown = question.event === 'login' && question.authData.access_token !== 'good';
  response.writeHead(unknown ? 403 : 200).end();
});

before(async () => {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  await configure({ 'users.webhook': `http://127.0.0.1:${server.address().port}/users`, 'users.third-party': 'ask' });
});
after(() => server.close());

/** The program, for the world's app. */
function quorate({ app, nodes }, ...args) {
  const binary = process.env.QUORATE_BIN ?? path.join(import.meta.dirname, '../../../../bin/quorate');
  const env = { ...process.env, QUORATE_SERVER: nodes.map((node) => node.admin ?? node.http).join(','), QUORATE_APP: app.id, QUORATE_MASTER_KEY: app.master_key };
  return promisify(execFile)(binary, args, { env });
}

/** The last code that was sent to a phone number. */
const codeFor = (phone) => until(`a code for ${phone}`, () => asked.findLast((q) => q.mobilePhoneNumber === phone)?.code);

area('accounts', () => {
  scenario('LM-09 sign up, log in elsewhere, become, change the password, log out', async (world) => {
    const [one, two, three] = [storage(world, 0), storage(world, 1), storage(world, 2)];
    const name = world.id('tom');
    const made = await steady(() => one.User.signUp(name, 'secret', { city: 'Basel' }));
    assert.ok(made.id && made.getSessionToken());
    await refused(202, steady(() => two.User.signUp(name, 'mine')));
    await refused(210, steady(() => two.User.logIn(name, 'guess')));
    await refused(211, steady(() => two.User.logIn(world.id('nobody'), 'secret')));

    const tom = await steady(() => two.User.logIn(name, 'secret'));
    assert.equal(tom.id, made.id);
    assert.equal(tom.get('city'), 'Basel');
    const same = await steady(() => three.User.become(tom.getSessionToken()));
    assert.equal(same.getUsername(), name);

    tom.set('city', 'Bonn');
    tom.increment('visits');
    await steady(() => tom.save());
    await steady(() => same.fetch());
    assert.deepEqual([same.get('city'), same.get('visits')], ['Bonn', 1]);

    await steady(() => tom.updatePassword('secret', 'better'));
    assert.equal(await steady(() => tom.isAuthenticated()), true);
    assert.equal(await steady(() => same.isAuthenticated()), false);
    await two.User.logOut();
    assert.equal(two.User.current(), null);
    await refused(210, steady(() => two.User.logIn(name, 'secret')));
    await steady(() => two.User.logIn(name, 'better'));
  }, once5);

  scenario('LM-09 a session of messaging with an account', async (world) => {
    const [one, two] = [storage(world, 0), storage(world, 1)];
    const tom = await steady(() => one.User.signUp(world.id('tom'), 'secret'));
    const jerry = await steady(() => two.User.loginAnonymously());
    const [toms, jerrys] = [await world.open('tom', { as: tom }), await world.open('jerry', { as: jerry })];
    assert.deepEqual([toms.id, jerrys.id], [tom.id, jerry.id]);
    const made = await toms.im.createConversation({ members: [jerry.id], unique: false });
    await made.send(text(toms, 'signed in'));
    await jerrys.next(Event.MESSAGE, says('signed in'));
    // The app wants signatures: whoever has no session is nobody.
    await refused(4102, world.open('eve', { as: tom.id }));
  });

  scenario('LM-09 a new password, and a session that is withdrawn, end the sessions of messaging', async (world) => {
    const [one, two] = [storage(world, 0), storage(world, 1)];
    const tom = await steady(() => one.User.signUp(world.id('tom'), 'secret'));
    const elsewhere = await steady(() => two.User.logIn(tom.getUsername(), 'secret'));
    for (const end of [() => tom.updatePassword('secret', 'better'), () => tom.refreshSessionToken()]) {
      const lost = await steady(() => two.User.become(tom.getSessionToken()));
      const devices = [await world.open('tom', { as: tom }), await world.open('tom elsewhere', { as: lost })];
      await end();
      await Promise.all(devices.map((device) => device.next(Event.CLOSE, ({ code }) => code === 4115)));
      await refused(4102, world.open('tom elsewhere', { as: lost }));
      const again = await world.open('tom', { as: tom });
      assert.equal(again.id, elsewhere.id);
      await again.im.close();
    }
  }, { ...once5, timed: true });

  scenario('LM-09 by phone, and a forgotten password', async (world) => {
    const AV = storage(world);
    const phone = `1${Math.floor(Math.random() * 1e10)}`.padEnd(11, '0');
    await steady(() => AV.Cloud.requestSmsCode(phone));
    const tom = await AV.User.signUpOrlogInWithMobilePhone(phone, await codeFor(phone), { username: world.id('tom') });
    assert.equal(tom.get('mobilePhoneVerified'), true);
    tom.setPassword('secret');
    await tom.save();
    await AV.User.logInWithMobilePhone(phone, 'secret');
    await refused(601, AV.User.requestPasswordResetBySmsCode(phone).then(() => AV.User.requestPasswordResetBySmsCode(phone)));
    await AV.User.resetPasswordBySmsCode(await codeFor(phone), 'better');
    await AV.User.logInWithMobilePhone(phone, 'better');
    await refused(603, AV.User.resetPasswordBySmsCode('000000', 'mine'));
  }, { ...once5, timed: true });

  scenario('LM-09 with a code that was sent to the phone', async (world) => {
    const [one, two] = [storage(world, 0), storage(world, 1)];
    const phone = `1${Math.floor(Math.random() * 1e10)}`.padEnd(11, '0');
    const tom = await new one.User({ username: world.id('tom'), password: 'secret', mobilePhoneNumber: phone }).signUp();
    await two.User.requestLoginSmsCode(phone);
    assert.equal((await two.User.logInWithMobilePhoneSmsCode(phone, await codeFor(phone))).id, tom.id);
  }, { ...once5, timed: true });

  scenario('LM-09 with a login at another platform', async (world) => {
    const [one, two] = [storage(world, 0), storage(world, 1)];
    const weixin = { openid: world.id('o'), access_token: 'good', expires_in: 7200 };
    const tom = await steady(() => one.User.loginWithAuthData(weixin, 'weixin'));
    const again = await steady(() => two.User.loginWithAuthData(weixin, 'weixin'));
    assert.equal(again.id, tom.id);
    await refused(251, steady(() => two.User.loginWithAuthData({ ...weixin, access_token: 'bad' }, 'weixin')));
    await steady(() => tom.dissociateAuthData('weixin'));
    await refused(211, steady(() => two.User.loginWithAuthData(weixin, 'weixin', { failOnNotExist: true })));
  }, once5);

  scenario('LM-09 who had an account at LeanCloud is still signed in, and has his old password', async (world) => {
    const [one, two] = [storage(world, 0), storage(world, 1)];
    const name = world.id('tom');
    const id = randomBytes(12).toString('hex');
    const token = randomBytes(12).toString('hex');
    // As LeanCloud's console exports him: 512 more rounds of SHA-512 over salt and password.
    let hash = createHash('sha512').update('saltsecret').digest();
    for (let round = 0; round < 512; round++) hash = createHash('sha512').update(hash).digest();
    const times = { createdAt: '2019-01-02T03:04:05.678Z', updatedAt: '2020-01-02T03:04:05.678Z' };
    const tom = { objectId: id, username: name, salt: 'salt', password: hash.toString('base64'), sessionToken: token, ...times };
    const dir = mkdtempSync(path.join(tmpdir(), 'accounts-'));
    try {
      const lines = ['#filetype:JSON-streaming {"type":"Class","class":"_User"}', JSON.stringify(tom), ''];
      writeFileSync(path.join(dir, '_User.0.jsonl'), lines.join('\n'));
      writeFileSync(path.join(dir, '_User_permissions.json'), JSON.stringify({ create: { '*': true }, get: { '*': true } }));
      await quorate(world, 'app', 'import', dir);
    } finally {
      rmSync(dir, { recursive: true });
    }
    const same = await steady(() => one.User.become(token));
    assert.deepEqual([same.id, same.getUsername(), same.createdAt.toISOString()], [id, name, times.createdAt]);
    const im = await world.open('tom', { as: same });
    assert.equal(im.id, id);
    await refused(210, steady(() => two.User.logIn(name, 'Secret')));
    const again = await steady(() => two.User.logIn(name, 'secret'));
    assert.equal(again.getSessionToken(), token);
    await steady(() => two.User.logIn(name, 'secret')); // with the hash that it has now
  }, once5);

  scenario('LM-09 of many who sign up with one name at a time one does', async (world) => {
    const clients = [0, 1, 2, 3, 4, 5].map((node) => storage(world, node));
    const name = world.id('tom');
    const ends = await Promise.allSettled(clients.map((AV, i) => AV.User.signUp(name, `secret ${i}`)));
    const made = ends.flatMap((end, i) => (end.status === 'fulfilled' ? [i] : []));
    assert.ok(made.length <= 1, `${made.length} have the name`);
    if (!process.env.KILL) assert.equal(made.length, 1);
    for (const i of made) await steady(() => clients[0].User.logIn(name, `secret ${i}`));
  }, once5);
});
