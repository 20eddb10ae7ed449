// A server component that signs the token. SETUP has the app's key.
import { signToken } from "@quorate/client";
import { Chat, QuorateProvider } from "@quorate/react";

export const dynamic = "force-dynamic";

export default async function Page() {
  const { user, key, app, servers } = JSON.parse(process.env.SETUP);
  const token = await signToken({ app, key, user });
  return (
    <QuorateProvider
      user={user}
      options={{ app, servers, token }}
      fallback="Starting"
    >
      <div style={{ height: "100dvh" }}>
        <Chat />
      </div>
    </QuorateProvider>
  );
}
