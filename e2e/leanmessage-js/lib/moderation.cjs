// A blog's LeanEngine, with LeanCloud's published package: it moderates Valine's comments.
const http = require('node:http');
const AV = require('leanengine');

AV.Cloud.beforeSave('Comment', ({ object }) => {
  if (object.get('mail').endsWith('@spam.example')) throw new AV.Cloud.Error('no spam, please');
  if (object.get('comment').includes('http')) object.setACL(new AV.ACL({ '*': { read: false } })); // until it is approved
});

const server = http.createServer(AV.express());
server.keepAliveTimeout = 0; // closing an idle connection would race with the next request
server.listen(0, '127.0.0.1', () => console.log(`http://127.0.0.1:${server.address().port}`));
