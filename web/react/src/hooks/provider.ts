import {
  Client,
  MemoryStore,
  type Options,
  type Outbox,
  type Store,
} from "@quorate/client";
import {
  createContext,
  createElement,
  useCallback,
  useContext,
  type ReactNode,
} from "react";
import { useResource, useStable } from "./resource.js";
import { Session } from "./session.js";

/** The props of `QuorateProvider`. Give either `options` or `client`. */
export type QuorateProviderProps = {
  /** The user whom the token names. The kit needs it before the first connection, to start offline. */
  user: string;
  /** Keeps chats and unsent messages between runs. It must keep its identity across renders. Default: in memory. */
  store?: Store;
  /** The language of texts and dates, such as "en" or "zh-CN". Default: the device's. */
  locale?: string;
  /** Rendered on the server and in the first render, before the client exists. */
  fallback?: ReactNode;
  /** Called when an action or background work fails. */
  onError?: (error: Error) => void;
  children?: ReactNode;
} & (
  | {
      /** The provider creates a client, and a new one when `user`, `store`, `app`, `servers` or a token string changes. */
      options: Options;
      client?: undefined;
    }
  | {
      /** A client that the app creates and closes. */
      client: Client;
      options?: undefined;
    }
);

const SessionContext = createContext<Session | undefined>(undefined);

/** The provider's `locale`. */
export const LocaleContext = createContext<string | undefined>(undefined);

/** Connects the hooks and components below it as one user. */
export function QuorateProvider({
  user,
  store,
  locale,
  fallback,
  onError,
  children,
  options,
  client: given,
}: QuorateProviderProps): ReactNode {
  if (!user || !options === !given)
    throw new TypeError(
      "QuorateProvider needs `user`, and either `options` or `client`",
    );
  const report = useStable((error: Error) => onError?.(error));
  const latest = useStable(() => options!);
  // These are compared by value. JSON leaves out a token function, which may be new in each render.
  const fixed = JSON.stringify({
    app: options?.app,
    servers: options?.servers,
    token: options?.token,
  });
  const opened = useResource(
    useCallback(() => {
      const client =
        given ??
        new Client({
          ...latest(),
          token() {
            const { token } = latest();
            return typeof token === "string" ? token : token();
          },
          ...(JSON.parse(fixed) as Partial<Options>),
        });
      const session = new Session(
        client,
        user,
        store ?? new MemoryStore(),
        report,
      );
      client.ready().then(() => {
        if (client.user !== user)
          session.report(
            new Error(
              `QuorateProvider has the user "${user}", but the token is for "${client.user}"`,
            ),
          );
      }, session.report);
      return {
        session,
        close() {
          session.close();
          if (!given) void session.writes.thenClose(client);
        },
      };
    }, [given, user, store, fixed, latest, report]),
  );
  if (!opened) return fallback;
  return createElement(
    SessionContext.Provider,
    { value: opened.session },
    createElement(LocaleContext.Provider, { value: locale }, children),
  );
}

/** Returns the nearest provider's shared state. */
export function useSession(): Session {
  const session = useContext(SessionContext);
  if (!session)
    throw new Error(
      "Quorate's hooks and components must be inside a <QuorateProvider>",
    );
  return session;
}

/** Returns the client, for requests that have no hook. */
export function useClient(): Client {
  return useSession().client;
}

/** Returns the outbox, for sending messages that the composer does not make, such as polls. */
export function useOutbox(): Outbox {
  return useSession().outbox;
}

/** Returns the id of the signed-in user. */
export function useUser(): string {
  return useSession().user;
}
