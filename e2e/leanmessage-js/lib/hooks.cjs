// An app's own LeanEngine with hooks, with LeanCloud's published package, as a process of its
// own. What they were called with is told by the cloud function `heard`.
const http = require('node:http');
const AV = require('leanengine');

const heard = [];
const hook = (name, answer = () => undefined) => {
  AV.Cloud[name](({ params }) => {
    heard.push({ hook: name, ...params });
    return answer(params);
  });
};
const textOf = ({ content }) => JSON.parse(content)._lctext;
const typed = (text) => JSON.stringify({ _lctype: -1, _lctext: text });
const never = new Promise(() => {});

hook('onIMMessageReceived', (params) => {
  if (params.bin) return {};
  const text = textOf(params);
  if (text === 'rude') return { drop: true, code: 7, detail: 'say it kindly' };
  if (text === 'hang') return never;
  if (text === 'broken') throw new Error('out of tea');
  if (text.includes('coffee')) return { content: typed(text.replace('coffee', 'tea')) };
  if (text === 'secret') return { toPeers: params.toPeers.filter((peer) => peer.startsWith('jerry')) };
  return {};
});
hook('onIMMessageUpdate', (params) => {
  if (params.recall) return { drop: true, code: 8, detail: 'it stays' };
  return textOf(params) === 'rude' ? { drop: true } : { content: typed(`${textOf(params)}!`) };
});
hook('onIMReceiversOffline', (params) => ({ pushMessage: JSON.stringify({ alert: `Somebody says ${textOf(params)}` }) }));

hook('onIMConversationStart', ({ attr }) => (attr?.name === 'casino' ? { reject: true, code: 9, detail: 'no games' } : {}));
hook('onIMConversationAdd', ({ members }) => (members.some((id) => id.startsWith('mallory')) ? { reject: true } : {}));
hook('onIMConversationRemove');
hook('onIMConversationUpdate', ({ attr }) => (attr?.name === 'coffee' ? { attr: { name: 'tea' } } : {}));
for (const name of ['MessageSent', 'ConversationStarted', 'ConversationAdded', 'ConversationRemoved', 'ClientOnline', 'ClientOffline']) hook(`onIM${name}`);

AV.Cloud.define('heard', () => heard);

const server = http.createServer(AV.express());
server.keepAliveTimeout = 0; // closing an idle connection would race with the next request
server.listen(0, '127.0.0.1', () => console.log(`http://127.0.0.1:${server.address().port}`));
