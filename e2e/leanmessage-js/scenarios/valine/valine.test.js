// The comment widget Valine, as npm publishes it, on a blog that is set up as docs/leancloud/valine.md says.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import path from 'node:path';
import { after, before } from 'node:test';
import { Chromium } from '../../browser/chromium.js';
import { area, assert, configure, scenario, until, World } from '../../lib/scenario.js';
import { spawn } from '../../lib/spawn.js';

const once5 = { sdks: ['JS5'] }; // Valine does not use the IM SDK
const hookKey = 'hook-key-of-the-blog';
const { nodes, app } = JSON.parse(process.env.QUORATE_E2E);

// Valine loads version 3 of the storage SDK from a CDN. It gets its own dependency instead.
const valinePath = createRequire(import.meta.url).resolve('valine');
const sdkURL = 'http://cdn.jsdelivr.net/npm/leancloud-storage@3/dist/av-min.js';
const sdk = readFileSync(createRequire(valinePath).resolve('leancloud-storage/dist/av-min.js'));

const page = (post) => `<!doctype html><meta charset="utf-8"><title>Tea</title>
<span id="${post}" class="leancloud_visitors" data-flag-title="Tea"><i class="leancloud-visitors-count"></i></span>
<div id="comments"></div>
<script src="/valine.js"></script>
<script>
  new Valine(${JSON.stringify({ el: '#comments', appId: app.id, appKey: app.key, serverURLs: nodes[0].http, visitor: true, lang: 'en' })});
</script>`;

const blog = createServer(({ url }, response) => {
  const script = url === '/valine.js';
  response.setHeader('Content-Type', `text/${script ? 'javascript' : 'html'}; charset=utf-8`);
  response.end(script ? readFileSync(valinePath) : page(url));
});

// These functions run in the page.

function type({ nick, mail, comment, replyTo }) {
  localStorage.removeItem('vlx'); // Valine allows a browser one comment in 20 seconds
  const cards = [...document.querySelectorAll('.vcard')];
  if (replyTo) cards.find((card) => card.querySelector('.vnick').textContent === replyTo).querySelector('.vat').click();
  for (const [selector, value] of [['input.vnick', nick], ['input.vmail', mail], ['.veditor', comment]]) {
    const field = document.querySelector(selector);
    field.value = value;
    field.dispatchEvent(new Event('input'));
  }
}

function read() {
  const text = (selector, within = document) => within.querySelector(selector)?.textContent.trim();
  const line = (card) => `${card.closest('.vquote') ? '> ' : ''}${text('.vnick', card)}: ${text('.vcontent', card)}`;
  const comments = [...document.querySelectorAll('.vcard')].map(line);
  return { comments, visitors: text('.leancloud-visitors-count'), notice: text('.vempty'), preview: text('.vpreview') };
}

/** A reader of one post. */
class Reader {
  static async open(post) {
    const reader = new Reader();
    reader.url = `http://127.0.0.1:${blog.address().port}${post}`;
    reader.tab = await chromium.tab('about:blank');
    reader.responses = await reader.tab.confine((url) => url === sdkURL && sdk, nodes[0].http);
    return reader;
  }

  /** Loads the page, and waits for the visitor counter and a number of comments. */
  async load(comments) {
    await this.tab.visit(this.url);
    return this.sees(`the counter and ${comments} comments`, (seen) => seen.visitors && seen.comments.length >= comments);
  }

  /** Valine takes over what was typed after a delay, and then renders its preview. */
  async submit(fields) {
    await this.tab.call(`(${type})`, fields);
    await this.sees('the preview', ({ preview }) => preview === fields.comment);
    await this.tab.run(`document.querySelector('.vsubmit').click()`);
  }

  async write(fields) {
    await this.submit(fields);
    await this.sees(`the comment of ${fields.nick}`, (seen) => seen.comments.some((line) => line.includes(`${fields.nick}: `)));
  }

  async sees(what, holds) {
    let seen;
    await until(`the page shows ${what}`, async () => holds((seen = await this.tab.call(`(${read})`)))).catch((error) => {
      throw new Error(`${error.message}; it has ${JSON.stringify(seen)} after ${JSON.stringify(this.responses.slice(-3))}`);
    });
    return seen;
  }
}

let chromium;
let engine;

const stored = async (world, post) => (await world.rest('GET', `/1.1/classes/Comment?order=createdAt&where=${JSON.stringify({ url: post })}`)).results;

area('valine', () => {
  before(async () => {
    engine = spawn(process.execPath, [path.join(import.meta.dirname, '../../lib/moderation.cjs')], {
      stdio: ['ignore', 'pipe', 'ignore'],
      env: {
        ...process.env, LEANCLOUD_APP_ID: app.id, LEANCLOUD_APP_KEY: app.key, LEANCLOUD_APP_MASTER_KEY: app.master_key,
        LEANCLOUD_APP_HOOK_KEY: hookKey, LEANCLOUD_API_SERVER: nodes[2].http,
      },
    });
    const [address] = await once(engine.stdout, 'data');
    await configure({ 'leancloud.upstream': String(address).trim(), 'leancloud.hooks.secret': hookKey });
    const owner = new World();
    const open = { create: { '*': true }, find: { '*': true }, get: { '*': true } };
    await owner.rest('PUT', '/1.1/classes/_Permission/Comment', { ...open, hidden: ['mail', 'ip'], update: {}, delete: {} });
    await owner.rest('PUT', '/1.1/classes/_Permission/Counter', { ...open, update: { '*': true }, delete: {} });
    await once(blog.listen(0, '127.0.0.1'), 'listening');
    chromium = await new Chromium().start();
  });
  after(async () => {
    engine?.kill();
    blog.close();
    await chromium?.stop();
  });

  scenario('comments, replies and visitors are shown, and e-mail addresses are not', async (world) => {
    const reader = await Reader.open('/tea/');
    assert.equal((await reader.load(0)).visitors, '1');
    await reader.write({ nick: 'Ann', mail: 'ann@example.org', comment: '绿茶, please' });
    await reader.write({ nick: 'Bob', mail: 'bob@example.org', comment: 'Me too', replyTo: 'Ann' });

    const { comments, visitors } = await reader.load(2);
    assert.deepEqual(comments, ['Ann: 绿茶, please', '> Bob: Me too']);
    assert.equal(visitors, '2');

    assert.deepEqual((await stored(world, '/tea/')).map(({ mail }) => mail), ['ann@example.org', 'bob@example.org']);
    await reader.tab.run(`AV.Query.doCloudQuery('select mail from Comment').then(() => {})`);
    assert.equal(await reader.tab.run(`new AV.Query('Comment').startsWith('mail', 'a').count().catch((error) => error.code)`), 403);
    assert.ok(reader.responses.some(({ url, body }) => url.includes('/cloudQuery') && body.includes('Me too')), 'the reply came by CQL');
    assert.deepEqual(reader.responses.filter(({ body }) => body.includes('@example.org')), []);
    reader.tab.close();
  }, once5);

  scenario('a beforeSave hook holds a comment back until it is approved, and refuses spam', async (world) => {
    const reader = await Reader.open('/coffee/');
    await reader.load(0);
    await reader.write({ nick: 'Ann', mail: 'ann@example.org', comment: 'Too bitter' });
    await reader.write({ nick: 'Eve', mail: 'eve@example.org', comment: 'See my http page' });
    await reader.submit({ nick: 'Sam', mail: 'sam@spam.example', comment: 'Buy now' });
    await reader.sees("the hook's reason", ({ notice }) => notice.includes('no spam, please'));
    assert.deepEqual((await reader.load(1)).comments, ['Ann: Too bitter']);

    const all = await stored(world, '/coffee/');
    assert.deepEqual(all.map(({ nick }) => nick), ['Ann', 'Eve']);
    await world.rest('PUT', `/1.1/classes/Comment/${all[1].objectId}`, { ACL: { '*': { read: true } } });
    assert.deepEqual((await reader.load(2)).comments, ['Eve: See my http page', 'Ann: Too bitter']);
    reader.tab.close();
  }, once5);
}, { together: 1 });
