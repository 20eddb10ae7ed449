// The two published versions of the SDK, behind what differs between them.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';

const require = createRequire(import.meta.url);
const initTypedMessages = require('leancloud-realtime-plugin-typed-messages');
const AV = require('leancloud-storage');

// The plugin makes files of it, and it does nothing before it has an app.
const { nodes: [node], app } = JSON.parse(process.env.QUORATE_E2E ?? '{"nodes":[{"http":"http://127.0.0.1:1"}],"app":{"id":"of-no-cluster","key":"none"}}');
AV.init({ appId: app.id, appKey: app.key, serverURL: process.env.KILL ? `http://${node.front}` : node.http });

const path5 = require.resolve('leancloud-realtime');
// Each device needs a copy, so the source is compiled once and run many times.
const run5 = compileFunction(readFileSync(path5, 'utf8'), ['exports', 'require', 'module'], { filename: path5 });
const require5 = createRequire(path5);
const IM4 = require('leancloud-realtime-4');

/** A copy of version 5 of its own: one copy makes one Realtime for an app. */
function load5() {
  const module = { exports: {} };
  run5.call(module.exports, module.exports, require5, module);
  return module.exports;
}

export const { Event, ErrorCode, MessagePriority, MessageQueryDirection, MessageStatus, ConversationMemberRole } = load5();
export { AV };

export const versions = {
  JS5: {
    name: 'JS5',
    load: load5,
    // The URL with its scheme is used as it stands.
    server: (http) => http,
  },
  JS4: {
    name: 'JS4',
    load: () => IM4,
    // A host, and always https; only the socket may be without TLS.
    server: (_, secure) => secure,
  },
};

const plugins = new WeakMap();

/** The typed-messages plugin for a copy of the SDK. */
export function typedMessages(IM) {
  if (!plugins.has(IM)) plugins.set(IM, initTypedMessages(AV, IM));
  return plugins.get(IM);
}
