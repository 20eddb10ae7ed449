// An app's LeanEngine with class and account hooks, on LeanCloud's published package. It prints its
// address, and then a line of JSON for each call of a hook.
const http = require('node:http');
const AV = require('leanengine');

const noting = (hook, act = () => {}) => (request) => {
  const { object, currentUser, authData, meta } = request;
  console.log(JSON.stringify({
    hook, object: object?.toJSON(), keys: object?.updatedKeys, user: currentUser?.id, token: request.sessionToken, authData, address: meta.remoteAddress,
  }));
  return act(request);
};
const refuseIf = (column) => ({ object }) => {
  if (object.get(column)) throw new AV.Cloud.Error(object.get(column), { status: object.get('status') });
};
const hook = (name, className, act) => AV.Cloud[name](className, noting(`${className}/${name}`, act));

for (const className of ['Review', '_User', '_File', '_Role']) {
  hook('beforeUpdate', className, (request) => {
    refuseIf('refuse')(request);
    request.object.set('ignored', true);
  });
  hook('beforeDelete', className, refuseIf('keep'));
  for (const name of ['afterSave', 'afterUpdate', 'afterDelete']) hook(name, className);
}
hook('beforeSave', 'Review', (request) => {
  const { object, currentUser } = request;
  refuseIf('refuse')(request);
  if (object.get('crash')) object.get('missing').length;
  if (object.get('comment')?.length > 5) object.set('comment', `${object.get('comment').slice(0, 5)}…`);
  object.unset('draft');
  if (object.get('private')) object.setACL(new AV.ACL(currentUser)).set('author', currentUser);
});
hook('beforeSave', '_User', (request) => {
  refuseIf('refuse')(request);
  const { object } = request;
  if (object.getUsername()) object.setUsername(object.getUsername().toLowerCase());
  object.set('level', 1).set('emailVerified', true);
});
hook('beforeSave', '_File', ({ object }) => {
  if (object.get('name').endsWith('.exe')) throw new AV.Cloud.Error('no programs');
  object.set('scanned', true);
});
hook('beforeSave', 'Order', ({ object }) => object.set('state', 'new'));

// Each of these saves the object that it has got, which must not call it again.
hook('afterSave', 'Counter', ({ object }) => object.increment('saves').save());
hook('afterUpdate', 'Counter', ({ object }) => object.increment('updates').save());

AV.Cloud.onLogin(noting('onLogin', refuseIf('banned')));
AV.Cloud.onVerified('sms', noting('sms'));
AV.Cloud.onVerified('email', noting('email'));
AV.Cloud.onAuthData(noting('onAuthData', ({ authData }) => {
  if (!authData.club.code.startsWith('good')) throw new AV.Cloud.Error('invalid code');
  return { club: { uid: `member-${authData.club.code}` } };
}));

// A proxy in front of the engine refuses these objects until its limit is raised.
let limited = true;
hook('afterSave', 'Large');
AV.Cloud.define('raiseLimit', () => (limited = false));

const engine = AV.express();
const server = http.createServer((request, response) => {
  if (limited && request.url.endsWith('/Large/afterSave')) response.writeHead(413).end();
  else engine(request, response);
});
server.keepAliveTimeout = 0; // closing an idle connection would race with the next request
server.listen(Number(process.env.ENGINE_PORT ?? 0), '127.0.0.1', () => console.log(JSON.stringify({ port: server.address().port })));
