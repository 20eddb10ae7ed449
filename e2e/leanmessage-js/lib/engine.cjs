// An app's own LeanEngine, with LeanCloud's published package, as a process of its own.
const http = require('node:http');
const AV = require('leanengine');

AV.Cloud.define('whoami', (request) => ({ name: request.currentUser?.get('username'), ...request.params }));
AV.Cloud.define('steep', async ({ params, currentUser }) => {
  const tea = new AV.Object('Tea');
  tea.setACL(new AV.ACL(currentUser));
  return tea.save({ leaves: params.get('leaves') }, { user: currentUser });
});
AV.Cloud.define('spill', () => {
  throw new AV.Cloud.Error('the cup is full', { code: 4242 });
});
AV.Cloud.define('serve', { internal: true }, () => 'served');

const server = http.createServer(AV.express());
server.keepAliveTimeout = 0; // closing an idle connection would race with the next request
server.listen(0, '127.0.0.1', () => console.log(`http://127.0.0.1:${server.address().port}`));
