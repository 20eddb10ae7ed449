import type { Cluster } from "./cluster.js";

/** A JSON object. */
export type Fields = Record<string, unknown>;

/** Calls an operation of the server API, as a user or as the app. */
export async function post<T = Fields>(
  cluster: Cluster,
  operation: string,
  request: unknown,
  user?: string,
): Promise<{ status: number; body: T }> {
  const response = await fetch(`${cluster.servers[0]}/v1/${operation}`, {
    method: "POST",
    headers: {
      "X-Quorate-App": cluster.app.id,
      Authorization: `Bearer ${cluster.app.master_key}`,
      ...(user && { "X-Quorate-User": encodeURIComponent(user) }),
    },
    body: JSON.stringify(request),
  });
  return { status: response.status, body: (await response.json()) as T };
}
