import { sessionOf } from "../../back-end.js";

export async function POST(request) {
  const session = await sessionOf(new URL(request.url));
  return session ? Response.json(session) : new Response(null, { status: 401 });
}
