"use client";

import {
  Chat,
  ChatRoot,
  ConversationView,
  QuorateProvider,
  type ChatRootProps,
} from "@quorate/react";
import { SupportWidget, type SupportSession } from "@quorate/react/widget";
import { useEffect, useState } from "react";
import { FlatMessage } from "./flat-message";
import { order } from "./order";

const brand = { color: "#0a7350", font: "Georgia, serif", radius: 6 };

/** What the inbox and the listing's chat share. */
const kit: ChatRootProps = {
  brand,
  theme: "light",
  messageTypes: [order],
  components: { MessageView: FlatMessage },
  features: {
    default: false,
    reactions: true,
    replies: true,
    ticks: true,
    receipts: true,
    files: true,
    search: true,
  },
  actions: {
    composer: ({ send }) => [
      {
        label: "Send order",
        icon: "📦",
        run: () =>
          send(order.draft({ id: 4712, item: "Two cups", cents: 1800 })),
      },
    ],
  },
};

const sessionUrl = (user: string) =>
  `/session?user=${encodeURIComponent(user)}`;

async function fetchSession(user: string): Promise<SupportSession> {
  const response = await fetch(sessionUrl(user), { method: "POST" });
  if (!response.ok) throw new Error(`session: HTTP ${response.status}`);
  return (await response.json()) as SupportSession;
}

export function Market({ user, listing }: { user: string; listing: boolean }) {
  const [session, setSession] = useState<SupportSession>();
  const [error, setError] = useState<Error>();
  useEffect(() => void fetchSession(user).then(setSession, setError), [user]);
  const token = async () => (await fetchSession(user)).token;
  const home = `/?user=${encodeURIComponent(user)}`;
  return (
    <div className="flex h-dvh flex-col bg-stone-100 font-serif text-stone-900">
      <header className="flex items-baseline gap-5 bg-brand px-4 py-3 text-white">
        <h1 className="flex-1 text-xl font-bold">Market</h1>
        <a className="underline" href={home}>
          Inbox
        </a>
        <a className="underline" href={`${home}&listing`}>
          Listing
        </a>
      </header>
      <main className="mx-auto min-h-0 w-full max-w-6xl flex-1 md:p-6">
        {error && <p role="alert">{error.message}</p>}
        {session && (
          <QuorateProvider
            user={user}
            options={{ servers: session.servers, app: session.app, token }}
          >
            {listing ? (
              <Listing />
            ) : (
              <Chat {...kit} tabs={[]} className="shadow" />
            )}
          </QuorateProvider>
        )}
      </main>
      {listing && (
        <SupportWidget session={sessionUrl(user)} brand={brand} theme="light" />
      )}
    </div>
  );
}

/** A page of the app with one chat in it. */
function Listing() {
  return (
    <div className="grid h-full grid-rows-[auto_1fr] gap-4 pb-20 md:grid-cols-2 md:grid-rows-1">
      <section className="px-4 pt-4">
        <h2 className="text-2xl font-bold">Cast iron teapot</h2>
        <p className="text-stone-700">
          It holds 0.8 litres, and is enamelled inside. €42.00
        </p>
      </section>
      <section
        className="min-h-0 min-w-0 shadow"
        aria-label="Chat about this listing"
      >
        <ChatRoot {...kit}>
          <ConversationView conversation="listing-teapot" />
        </ChatRoot>
      </section>
    </div>
  );
}
