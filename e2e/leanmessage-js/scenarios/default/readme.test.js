// The first program of docs/leancloud/connect.md, as it stands there.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';

const root = path.join(import.meta.dirname, '../../../..');

test('the first program in the manual sends a message, receives it and ends', { skip: Boolean(process.env.KILL) }, async () => {
  const { nodes, app } = JSON.parse(process.env.QUORATE_E2E);
  const [, example] = /## A first program.*?```js\n(.*?)```/s.exec(readFileSync(path.join(root, 'docs/leancloud/connect.md'), 'utf8'));
  const dir = mkdtempSync(path.join(tmpdir(), 'readme-'));
  try {
    // What "make run" and "npm install" leave behind.
    mkdirSync(path.join(dir, 'dev'));
    mkdirSync(path.join(dir, 'chat'));
    const profile = { servers: nodes.map((node) => node.http), app: app.id, key: app.key };
    writeFileSync(path.join(dir, 'dev/profile.json'), JSON.stringify(profile));
    symlinkSync(path.join(root, 'e2e/leanmessage-js/node_modules'), path.join(dir, 'chat/node_modules'));
    writeFileSync(path.join(dir, 'chat/chat.mjs'), example);
    const { stdout } = await promisify(execFile)(process.execPath, ['chat.mjs'], { cwd: path.join(dir, 'chat'), timeout: 60_000 });
    assert.equal(stdout, 'tom: Anyone for tea?\n');
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
});
