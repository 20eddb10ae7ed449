import type { Client } from "./client.js";
import type { Store } from "./store.js";

/** Returns a function that gives each client one instance of something that its views share. */
export function perClient<T>(
  create: (client: Client) => T,
): (client: Client) => T {
  const instances = new WeakMap<Client, T>();
  return (client) => {
    let instance = instances.get(client);
    if (instance === undefined)
      instances.set(client, (instance = create(client)));
    return instance;
  };
}

/** Like `perClient`, for each store of a client. */
export function perStore<T>(
  create: (client: Client, store: Store) => T,
): (client: Client, store: Store) => T {
  const byStore = perClient(() => new WeakMap<Store, T>());
  return (client, store) => {
    const instances = byStore(client);
    if (!instances.has(store)) instances.set(store, create(client, store));
    return instances.get(store)!;
  };
}
