// Serves the page that Vite has built, and its sessions.
import { createServer } from "node:http";
import sirv from "sirv";
import { sessionOf } from "./back-end.js";

const files = sirv("dist");
const server = createServer(async (request, response) => {
  try {
    const url = new URL(request.url, "http://localhost");
    if (url.pathname !== "/session") return files(request, response);
    const session = await sessionOf(url);
    response.writeHead(session ? 200 : 401).end(JSON.stringify(session));
  } catch (error) {
    console.error(error);
    response.writeHead(500).end();
  }
});
server.listen(process.env.PORT ?? 3000, "127.0.0.1", () =>
  console.log(`http://127.0.0.1:${server.address().port}`),
);
