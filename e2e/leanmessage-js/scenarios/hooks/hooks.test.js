// Hooks of the app's own LeanEngine, which LeanCloud's published package receives.
import { createHmac, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import path from 'node:path';
import { text as read } from 'node:stream/consumers';
import { after, before } from 'node:test';
import { area, assert, configure, Event, says, scenario, text, until, World } from '../../lib/scenario.js';
import { spawn } from '../../lib/spawn.js';
import { storage } from '../../lib/storage.js';

const hookKey = 'hook-key-of-the-scenarios';
const { nodes, app } = JSON.parse(process.env.QUORATE_E2E);
let engine;

// The app's other server, for pushes and the webhook of services. It keeps what is signed as it must be.
const key = randomBytes(32);
const secret = `whsec_${key.toString('base64')}`;
const posted = { '/push': [], '/services': [] };
const server = createServer(async (request, answer) => {
  const body = await read(request);
  const { 'webhook-id': id, 'webhook-timestamp': time, 'webhook-signature': signature } = request.headers;
  if (signature === `v1,${createHmac('sha256', key).update(`${id}.${time}.${body}`).digest('base64')}`) posted[request.url].push(JSON.parse(body));
  answer.end();
});
server.keepAliveTimeout = 0; // closing an idle connection would race with the next request

before(async () => {
  engine = spawn(process.execPath, [path.join(import.meta.dirname, '../../lib/hooks.cjs')], {
    stdio: ['ignore', 'pipe', 'ignore'],
    env: {
      ...process.env, LEANCLOUD_APP_ID: app.id, LEANCLOUD_APP_KEY: app.key, LEANCLOUD_APP_MASTER_KEY: app.master_key,
      LEANCLOUD_APP_HOOK_KEY: hookKey, LEANCLOUD_API_SERVER: nodes[2].http,
    },
  });
  const [address] = await once(engine.stdout, 'data');
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${server.address().port}`;
  await new World().manage('PUT', '/v1/app/push/webhook', { body: { url: `${url}/push`, secret } });
  await configure({
    'leanmessage.services.webhook': `${url}/services`, 'events.secret': secret,
    'leancloud.upstream': String(address).trim(), 'leancloud.hooks.secret': hookKey, 'leancloud.hooks.timeout': '8s',
    'leancloud.hooks': [
      '_messageReceived _messageUpdate _conversationStart _conversationAdd _conversationRemove _conversationUpdate',
      '_messageSent _conversationStarted _conversationAdded _conversationRemoved _clientOnline _clientOffline _receiversOffline',
    ].join(' '),
  });
});
after(async () => {
  engine.kill();
  server.close().closeAllConnections();
  await new World().manage('DELETE', '/v1/app/push/webhook');
});

/** Saves a phone of a user, and returns what waits for its first notice. */
async function phone(world, user) {
  await world.rest('POST', '/1.1/installations', { deviceType: 'android', installationId: user, channels: [user] });
  return () => until('a notice', () => posted['/push'].find(({ data }) => data.devices.some(({ token }) => token === user))?.data);
}

/** What hooks were called with. */
const heard = async (world, matches) => (await world.rest('POST', '/1.1/functions/heard', {})).result.filter(matches);

area('hooks', () => {
  scenario('LM-90, LM-91: a hook says what the phone of who is away shows', async (world) => {
    const spike = world.id('spike');
    const notice = await phone(world, spike);
    const tom = await world.open('tom');
    const toms = await tom.im.createConversation({ members: [spike] });
    await toms.send(text(tom, 'tea?').setMentionList([spike]), { pushData: { alert: 'of the sender' } });
    assert.equal((await notice()).text, 'Somebody says tea?');
    const [told] = await heard(world, (call) => call.hook === 'onIMReceiversOffline' && call.convId === toms.id);
    assert.deepEqual([told.fromPeer, told.offlinePeers, told.mentionOfflinePeers, told.mentionAll], [tom.id, [spike], [spike], false]);
  });

  scenario('a back end pushes without a message, and reads the record', async (world) => {
    const notice = await phone(world, world.id('spike'));
    const AV = storage(world, 1, 'leancloud-storage', { masterKey: app.master_key });
    const push = () => ({ where: new AV.Query('_Installation').equalTo('channels', world.id('spike')), data: { alert: 'Tea!' } });
    await assert.rejects(AV.Push.send(push()), /master key/);
    const { objectId } = await AV.Push.send(push(), { useMasterKey: true });
    assert.equal((await notice()).text, 'Tea!');
    await until('it is counted', async () => (await world.rest('GET', `/1.1/tables/Notifications/${objectId}`)).successes === 1);
  });

  scenario('LM-57, LM-104: the webhook of services gets what users say to them, and not their answers', async (world) => {
    const { objectId } = await world.rest('POST', '/1.2/rtm/service-conversations', { name: 'bot' });
    const tom = await world.open('tom');
    await world.rest('POST', `/1.2/rtm/service-conversations/${objectId}/messages`, { from_client: 'bot', to_clients: [tom.id], message: '{}' });
    const sent = await (await tom.im.getConversation(objectId)).send(text(tom, 'help'));
    const got = await until('the webhook', () => posted['/services'].flat().find(({ conv }) => conv.objectId === objectId));
    assert.deepEqual([got.msgId, got.from, JSON.parse(got.data)._lctext, got.createdAt.iso], [sent.id, tom.id, 'help', sent.timestamp.toISOString()]);
    const told = await until('the hook', async () => (await heard(world, (call) => call.hook === 'onIMMessageSent' && call.msgId === sent.id))[0]);
    assert.deepEqual([told.convId, told.system], [objectId, true]);
  });

  scenario('LM-74, LM-103: a hook may refuse, change and narrow a message', async (world) => {
    const { devices: [tom, jerry, eve], rooms: [toms] } = await world.chat(['tom', 'jerry', 'eve']);
    await assert.rejects(toms.send(text(tom, 'rude')), { code: 4402, appCode: 7, message: 'say it kindly' });
    await toms.send(text(tom, 'coffee?'));
    await jerry.next(Event.MESSAGE, says('tea?'));
    const [mine, , reason] = await tom.next(Event.MESSAGE_UPDATE);
    assert.equal(mine.text, 'tea?');
    assert.ok(reason.code > 0);

    await toms.send(text(tom, 'secret'));
    await toms.send(text(tom, 'that is all'));
    await jerry.next(Event.MESSAGE, says('secret'));
    await eve.next(Event.MESSAGE, says('that is all'));
    assert.equal(eve.all(Event.MESSAGE, says('secret')).length, 0);

    const [told] = await heard(world, (call) => call.hook === 'onIMMessageReceived' && call.convId === toms.id && call.content.includes('coffee'));
    assert.equal(told.fromPeer, tom.id);
    assert.deepEqual([...told.toPeers].sort(), [eve.id, jerry.id].sort());
    assert.deepEqual([told.transient, told.bin, told.system, told.sourceIP], [false, false, false, '127.0.0.1']);
  });

  scenario('LM-74: a hook may change and refuse edits', async (world) => {
    const { devices: [tom, jerry], rooms: [toms] } = await world.chat(['tom', 'jerry']);
    const sent = await toms.send(text(tom, 'tea'));
    await jerry.next(Event.MESSAGE, says('tea')); // of a message and its edit in one read, the SDK handles the edit first
    await toms.update(sent, text(tom, 'more tea'));
    const [edited] = await jerry.next(Event.MESSAGE_UPDATE);
    assert.equal(edited.text, 'more tea!');
    await assert.rejects(toms.recall(sent), { code: 4405, appCode: 8 });
    await until('jerry reads it', async () => (await jerry.im.getConversation(toms.id)).lastMessage?.text === 'more tea!');
  });

  scenario('LM-103: hooks may refuse what is done with conversations, and change it', async (world) => {
    const { devices: [tom], rooms: [toms] } = await world.chat(['tom', 'jerry', 'eve']);
    await assert.rejects(tom.im.createConversation({ members: ['x'], name: 'casino' }), { code: 4305, appCode: 9, message: 'no games' });
    await assert.rejects(toms.add([world.id('mallory')]), { code: 4305 });
    toms.name = 'coffee';
    await toms.save();
    assert.equal((await tom.im.createConversation({ members: ['y'], name: 'fine' })).name, 'fine');
    await until('the name is another one', async () => (await tom.im.getConversation(toms.id, true)).name === 'tea');
  });

  scenario('LM-103: hooks are told what has happened', async (world) => {
    const { devices: [tom, jerry], rooms: [toms] } = await world.chat(['tom', 'jerry']);
    await toms.add([world.id('spike')]);
    const sent = await toms.send(text(tom, 'tea?'));
    const told = (hook, matches) => until(hook, async () => (await heard(world, (call) => call.hook === hook && matches(call)))[0]);
    const here = ({ convId }) => convId === toms.id;
    await told('onIMConversationStarted', here);
    await told('onIMConversationAdded', (call) => here(call) && call.members.includes(world.id('spike')) && call.initBy === tom.id);
    const { msgId, fromPeer, onlinePeers, offlinePeers } = await told('onIMMessageSent', here);
    assert.deepEqual({ msgId, fromPeer, onlinePeers, offlinePeers }, { msgId: sent.id, fromPeer: tom.id, onlinePeers: [jerry.id], offlinePeers: [world.id('spike')] });
    await toms.remove([world.id('spike')]); // only now: a hook hears of those who are members when it is called
    await told('onIMConversationRemoved', (call) => here(call) && call.members.includes(world.id('spike')));
    await told('onIMClientOnline', ({ peerId }) => peerId === jerry.id);
    await jerry.im.close();
    const { closeCode } = await told('onIMClientOffline', ({ peerId }) => peerId === jerry.id);
    assert.equal(closeCode, 1);
  });
});

// This comes last: on a busy machine, other hooks would miss such a short timeout too.
area('hooks with a short timeout', () => {
  before(() => configure({ 'leancloud.hooks.timeout': '1s' }));

  scenario('LM-103: a hook that hangs or fails costs its time and nothing else', async (world) => {
    const { devices: [tom, jerry], rooms: [toms] } = await world.chat(['tom', 'jerry']);
    for (const words of ['hang', 'broken']) {
      const began = Date.now();
      await toms.send(text(tom, words));
      await jerry.next(Event.MESSAGE, says(words));
      assert.ok(Date.now() - began < 5_000);
    }
  });
});
