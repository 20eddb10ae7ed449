import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import http from "node:http";
import type { AddressInfo } from "node:net";
import Provider from "oidc-provider";

/** Listens on loopback, and returns the URL. */
export async function listen(server: http.Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/**
 * The package oidc-provider, with one client, "quorate". It has a login page of its own, because the package's pages
 * load fonts from another site. As by default, names and groups are only at the UserInfo endpoint.
 */
export class IdentityProvider {
  readonly secret = `${randomUUID()}+:%`;
  issuer = "";
  readonly #server = http.createServer();

  /** `people` has the claims for each subject, which is also the login. */
  static async start(
    redirectUri: string,
    people: Record<string, object>,
  ): Promise<IdentityProvider> {
    const self = new IdentityProvider();
    self.issuer = await listen(self.#server);
    const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
    const provider = new Provider(self.issuer, {
      clients: [
        {
          client_id: "quorate",
          client_secret: self.secret,
          redirect_uris: [redirectUri],
          grant_types: ["authorization_code", "refresh_token"],
        },
      ],
      jwks: { keys: [privateKey.export({ format: "jwk" })] },
      cookies: { keys: [randomUUID()] },
      claims: { profile: ["name"], email: ["email"], groups: ["groups"] },
      issueRefreshToken: () => true,
      rotateRefreshToken: true,
      pkce: { required: () => true },
      features: { devInteractions: { enabled: false } },
      ttl: Object.fromEntries(
        [
          "AccessToken",
          "Grant",
          "IdToken",
          "Interaction",
          "RefreshToken",
          "Session",
        ].map((name) => [name, 600]),
      ),
      findAccount: (_, sub) =>
        people[sub] && {
          accountId: sub,
          claims: () => ({ sub, ...people[sub] }),
        },
      renderError: (context, error) => void (context.body = error),
    });
    const handle = provider.callback();
    self.#server.on("request", (request, response) =>
      request.url!.startsWith("/interaction/")
        ? void logIn(provider, request, response)
        : void handle(request, response),
    );
    return self;
  }

  stop(): void {
    this.#server.close().closeAllConnections();
  }
}

/** Shows the login page, and grants the requested scopes to whoever fills it in. */
async function logIn(
  provider: Provider,
  request: http.IncomingMessage,
  response: http.ServerResponse,
): Promise<void> {
  const { params } = await provider.interactionDetails(request, response);
  const accountId = new URL(request.url!, provider.issuer).searchParams.get(
    "login",
  );
  if (!accountId)
    return void response
      .writeHead(200, { "Content-Type": "text/html" })
      .end("<form><label>Login <input name=login></label></form>");
  const grant = new provider.Grant({ accountId, clientId: "quorate" });
  grant.addOIDCScope(params.scope as string);
  await provider.interactionFinished(request, response, {
    login: { accountId },
    consent: { grantId: await grant.save() },
  });
}
