import { IndexedDBStore, QuorateError, type Store } from "@quorate/client";
import {
  Avatar,
  Chat,
  QuorateProvider,
  useChats,
  useClient,
  useConnection,
  usePerson,
  useStrings,
  useUser,
} from "@quorate/react";
import { liveKit } from "@quorate/react/livekit";
import { useState, useEffect, type ReactNode } from "react";
import {
  followSignOut,
  forget,
  needsLink,
  signOut,
  uploadAvatar,
  type Account,
} from "./account.js";
import { ClusterPanel } from "./cluster-panel.js";
import { linkPreview } from "./link-preview.js";
import type { Preferences } from "./preferences.js";
import { chatHash, inviteUrl, useRoute } from "./route.js";
import { OpenSampleGroup, Tour } from "./samples.js";
import { SignIn } from "./sign-in.js";

/** The page of a signed-in user. */
export function Messenger({
  account,
  preferences,
}: {
  account: Account;
  preferences: Preferences;
}): ReactNode {
  const [store] = useState(
    () => new IndexedDBStore(`quorate ${account.options.app} ${account.user}`),
  );
  return (
    <QuorateProvider {...account} store={store} locale={preferences.locale}>
      <RoutedChat store={store} preferences={preferences} />
    </QuorateProvider>
  );
}

interface Props {
  store: Store;
  preferences: Preferences;
}

/** Allows the app's own files, such as photos of users. Only the path counts, so no other host learns who reads a message. */
function mediaUrl(url: string): string | undefined {
  if (!needsLink && url.startsWith("data:image/")) return url; // the samples' avatars
  const path = URL.canParse(url, location.href)
    ? new URL(url, location.href).pathname
    : "";
  return path.startsWith("/files/") ? path : undefined;
}

function RoutedChat(props: Props): ReactNode {
  const { chat = "", invite } = useRoute();
  const { texts, locale } = props.preferences;
  const { status, error } = useConnection();
  const signedOut = error instanceof QuorateError && !!error.ended;
  useEffect(() => {
    if (signedOut) void forget(props.store);
  }, [signedOut, props.store]);
  const client = useClient();
  const user = useUser();
  useEffect(
    () => followSignOut(user, client, props.store),
    [user, client, props.store],
  );
  if (needsLink ? status === "ended" : signedOut)
    return (
      <SignIn
        preferences={props.preferences}
        error={error}
        onSignedIn={() => location.replace(location.pathname)}
      />
    );
  return (
    <>
      <Chat
        conversation={chat}
        onConversationChange={(id) => (location.hash = chatHash(id))}
        invite={invite}
        inviteUrl={inviteUrl}
        // With strings, the kit would declare its English texts to be in any other language.
        strings={/^(en|zh)/.test(locale) ? texts.kit : undefined}
        theme={props.preferences.theme}
        mediaUrl={mediaUrl}
        linkPreview={linkPreview}
        callMedia={liveKit}
        alerts
        uploadAvatar={needsLink ? undefined : uploadAvatar}
        footer={<AccountBar {...props} />}
      />
      {!needsLink && (
        <>
          <OpenSampleGroup />
          <ClusterPanel conversation={chat} preferences={props.preferences}>
            <Tour texts={texts} />
          </ClusterPanel>
        </>
      )}
    </>
  );
}

function AccountBar({
  store,
  preferences: { texts, switchLanguage, switchTheme },
}: Props): ReactNode {
  const strings = useStrings();
  const client = useClient();
  const user = useUser();
  const profile = usePerson(user)?.profile;
  const name = profile?.name || user;
  const { node, status } = useConnection();
  const unread = useChats().totals?.loud;
  useEffect(() => {
    document.title = `${unread ? `(${unread}) ` : ""}${name} · Quorate chat`;
  }, [unread, name]);
  const button = (label: string, onClick: () => void, content: ReactNode) => (
    <button
      className="qr-icon-button"
      aria-label={label}
      title={label}
      onClick={onClick}
    >
      {content}
    </button>
  );
  const icon = (path: string) => (
    <svg className="qr-icon" viewBox="0 0 24 24" aria-hidden>
      <path d={path} />
    </svg>
  );
  return (
    <div className="account">
      <Avatar id={user} name={name} url={profile?.avatar} online={!!node} />
      <div className="qr-row-body">
        <h1 dir="auto">{name}</h1>
        <small id="connection">
          {node
            ? `${texts.onNode} ${node}`
            : status === "ended"
              ? strings.offline
              : strings.connecting}
        </small>
      </div>
      {button(texts.otherLanguage, switchLanguage, texts.otherLanguageShort)}
      {button(
        texts.theme,
        switchTheme,
        icon("M20 14.5A8.5 8.5 0 1 1 9.5 4a8 8 0 0 0 10.5 10.5z"),
      )}
      {button(
        texts.signOut,
        () => void signOut(user, client, store),
        icon("M10 4H5v16h5M10 12h10M16 8l4 4-4 4"),
      )}
    </div>
  );
}
