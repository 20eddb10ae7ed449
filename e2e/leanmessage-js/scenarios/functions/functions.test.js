// Cloud functions of the app's own LeanEngine, and what is not built, with the published SDK.
import { once } from 'node:events';
import path from 'node:path';
import { after, before } from 'node:test';
import { area, assert, configure, refused, scenario } from '../../lib/scenario.js';
import { spawn } from '../../lib/spawn.js';
import { storage } from '../../lib/storage.js';

const once5 = { sdks: ['JS5'] }; // the version of the IM SDK does not matter
const { nodes, app } = JSON.parse(process.env.QUORATE_E2E);
let engine;

before(async () => {
  engine = spawn(process.execPath, [path.join(import.meta.dirname, '../../lib/engine.cjs')], {
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, LEANCLOUD_APP_ID: app.id, LEANCLOUD_APP_KEY: app.key, LEANCLOUD_APP_MASTER_KEY: app.master_key, LEANCLOUD_API_SERVER: nodes[2].http },
  });
  const [address] = await once(engine.stdout, 'data');
  await configure({ 'leancloud.upstream': String(address).trim() });
});
after(() => engine.kill());

area('functions', () => {
  scenario('cloud functions know who calls, and work with his rights', async (world) => {
    const AV = storage(world, 0);
    assert.deepEqual(await AV.Cloud.run('whoami', { cups: 2 }), { cups: 2 });
    const tom = await AV.User.signUp(world.id('tom'), 'secret');
    assert.deepEqual(await AV.Cloud.run('whoami', { cups: 3 }), { name: tom.getUsername(), cups: 3 });
    await refused(4242, AV.Cloud.run('spill'));
    await refused(401, AV.Cloud.run('serve')); // wants the master key
    assert.deepEqual(await world.rest('POST', '/1.1/functions/serve', {}), { result: 'served' });

    const wish = new AV.Object('Tea', { leaves: 7 });
    const tea = await AV.Cloud.rpc('steep', wish);
    assert.ok(tea instanceof AV.Object && tea.id);
    assert.equal((await new AV.Query('Tea').get(tea.id)).get('leaves'), 7);
    assert.deepEqual(await world.rest('GET', `/1.1/classes/Tea/${tea.id}`, undefined, { key: world.app.key }), {}); // hidden by its ACL
  }, once5);

  scenario('what is not built says so', async (world) => {
    const AV = storage(world, 1);
    const tom = await AV.User.signUp(world.id('tom'), 'secret');
    const live = storage(world, 0, 'leancloud-storage/live-query');
    const status = new AV.Status(null, 'tea?');
    const calls = {
      search: () => new AV.SearchQuery('Tea').queryString('green').find(),
      follow: () => tom.follow(tom.id),
      followers: () => tom.followerQuery().find(),
      friends: () => AV.Friendship.request({ friend: tom }),
      status: () => status.send(),
      unread: () => AV.Status.countUnreadStatuses(tom),
      leaderboard: () => AV.Leaderboard.getLeaderboard('cups'),
      captcha: () => AV.Captcha.request(),
      analysis: () => AV.Insight.startJob({ sql: 'select 1' }),
      'live query': () => new live.Query('Tea').subscribe(),
      statistics: () => AV.request({ method: 'POST', path: '/stats/open/collect', data: {} }),
    };
    for (const [name, call] of Object.entries(calls)) {
      await assert.rejects(async () => call(), (error) => {
        assert.match(error.message, /not built here: /, name);
        assert.equal(error.code, 1, name);
        return true;
      }, name);
    }
  }, once5);

  scenario('what SDKs ask at the start of an app', async (world) => {
    const AV = storage(world, 2);
    assert.ok(Math.abs(await AV.Cloud.getServerDate() - Date.now()) < 60_000);
    const device = await AV.request({ method: 'POST', path: '/installations', data: { deviceType: 'android', installationId: world.id('phone') } });
    await AV.request({ method: 'PUT', path: `/installations/${device.objectId}`, data: { channels: { __op: 'AddUnique', objects: ['tea'] } } });
    await refused(403, new AV.Query('_Conversation').find()); // leanmessage.rest.open is off
  }, once5);
});
