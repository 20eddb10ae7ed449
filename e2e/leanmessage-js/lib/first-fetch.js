// Makes the first fetch of a process, at a server that cannot be killed. Node 20 loads its parser
// of HTTP during that one, and misses it if a connection ends meanwhile: the fetch then never settles.
import { once } from 'node:events';
import http from 'node:http';

const server = http.createServer((_, response) => response.writeHead(204, { Connection: 'close' }).end());
await once(server.listen(0, '127.0.0.1'), 'listening');
await fetch(`http://127.0.0.1:${server.address().port}`);
server.close();
