import { useEffect, useMemo, useState, type ReactNode } from "react";
import * as actions from "./actions/components.js";
import { AlertHost } from "./alerts/host.js";
import { isAway, onAwayChange } from "./attention.js";
import * as callParts from "./calls/components.js";
import { ChatRow } from "./chat-row/row.js";
import * as compose from "./compose/components.js";
import * as discover from "./discover/components.js";
import * as find from "./find/components.js";
import { KitProvider, useKit, type KitOptions } from "./headless/settings.js";
import type { Brand } from "./headless/theme.js";
import { isTouchScreen } from "./layout.js";
import * as media from "./media/components.js";
import * as people from "./people/components.js";
import { Avatar } from "./avatar.js";
import { variablesOf } from "./brand-style.js";
import { CallHost } from "./calls/host.js";
import type { CallSettings } from "./calls/props.js";
import { Composer } from "./composer.js";
import {
  ConfigContext,
  useConfig,
  useStrings,
  type Components,
  type Config,
} from "./config.js";
import { ConversationHeader } from "./header/header.js";
import { errorText } from "./error-text.js";
import { Guard } from "./guard.js";
import { useLatestError, useOverdue } from "./headless/banners.js";
import type { LoadLinkPreview } from "./hooks/compose/link-preview.js";
import { useConnection } from "./hooks/connection.js";
import { useSession } from "./hooks/provider.js";
import { isSignedOut } from "./hooks/session.js";
import { IconButton } from "./icon.js";
import { refuseDrop } from "./media/drop.js";
import { MediaProvider } from "./media/host.js";
import { Attachment } from "./message/attachment.js";
import { MessageContent } from "./message/content.js";
import { Markdown } from "./message/markdown.js";
import { MessageView } from "./message/view.js";
import { NewChat } from "./new-chat.js";
import { usePrefetch } from "./on-demand.js";
import { Profiles } from "./people/profiles.js";
import { detectResets } from "./resets.js";

/** The props of `ChatRoot`. Define objects and functions outside of render: a new one renders all rows again. */
export interface ChatRootProps extends CallSettings, KitOptions {
  /** Default: the system's. */
  theme?: "light" | "dark";
  /** The direction of the layout. Default: the page's. Each message has the direction of its own text. */
  dir?: "ltr" | "rtl";
  /** The app's colour, font and radius. The CSS variables change the rest. */
  brand?: Brand;
  /** Replaces parts of the interface. */
  components?: Partial<Components>;
  /**
   * Returns where to load an avatar or attachment whose URL a user has chosen, or undefined to not load it.
   * By default none is loaded, because its host would learn who reads it. Uploaded files do not need this.
   */
  mediaUrl?: (url: string) => string | undefined;
  /**
   * Stores a user's or a group's photo, a small JPEG, and returns a URL of at most 512 bytes that `mediaUrl` allows.
   * The cluster keeps only that URL. Without this function, users cannot choose photos.
   */
  uploadAvatar?: (photo: Blob) => Promise<string>;
  /**
   * Describes the first link of a draft, usually by asking the app's server. The preview is sent with the message,
   * so readers contact no host. By default the user's messages have none.
   */
  linkPreview?: LoadLinkPreview;
  /** Returns the app's URL for an invite link, whose page passes the code to `Chat` as `invite`. By default users share the bare code. */
  inviteUrl?: (code: string) => string;
  /** Whether the browser's Back button closes dialogs, panels and the chat. Default: true in `Chat`, and false in `ChatRoot`. */
  backButton?: boolean;
  /**
   * Lets users turn on sounds and desktop notifications for messages, in `AccountSettings`. Those use the client's
   * only message stream, so give this to one root, and do not call `client.messages` yourself.
   */
  alerts?: boolean;
  /** Replaces the content after the user's login was ended. Default: in `Chat` its header and footer. */
  whenSignedOut?: ReactNode;
  className?: string;
  children?: ReactNode;
}

const defaults: Required<Components> = {
  ...actions,
  ...callParts,
  ...compose,
  ...discover,
  ...find,
  ...media,
  ...people,
  Attachment,
  Avatar,
  ChatRow,
  Composer,
  ConversationHeader,
  Markdown,
  MessageContent,
  MessageView,
  NewChat,
};
const redialMillis = 20_000;

/** Gives the components inside it their theme and language, shows errors, and tells the cluster when the user is away. */
export function ChatRoot({ children, ...props }: ChatRootProps): ReactNode {
  // It may be a widget on a page that has its own history and its own call screens.
  const calls = props.calls ?? !!props.callMedia;
  return (
    <Root {...props} calls={calls}>
      <AlertHost />
      <Profiles>
        <Guard>{children}</Guard>
      </Profiles>
    </Root>
  );
}

/** What `ChatRoot` and `Chat` share. */
export function Root(props: ChatRootProps): ReactNode {
  return (
    <KitProvider
      {...props}
      deviceLocale={navigator.language}
      onWake={onAwayChange}
    >
      <RootElement {...props} />
    </KitProvider>
  );
}

function RootElement({
  theme,
  dir,
  brand,
  components,
  mediaUrl,
  inviteUrl,
  uploadAvatar,
  linkPreview,
  backButton = false,
  alerts,
  whenSignedOut,
  calls,
  callMedia,
  className = "",
  children,
}: ChatRootProps): ReactNode {
  const kit = useKit();
  const config = useMemo<Config>(
    () => ({
      ...defaults,
      ...components,
      ...kit,
      alerts,
      backButton,
      mediaUrl,
      inviteUrl,
      linkPreview,
      uploadAvatar,
      calls,
      callMedia,
    }),
    [
      components,
      kit,
      alerts,
      backButton,
      mediaUrl,
      inviteUrl,
      uploadAvatar,
      linkPreview,
      calls,
      callMedia,
    ],
  );
  useForeground();
  usePrefetch();
  const hidden = isSignedOut(useConnection().error);
  return (
    <ConfigContext.Provider value={config}>
      <div
        ref={detectResets}
        className={`qr-root ${className}`}
        data-theme={theme}
        dir={dir}
        lang={kit.language}
        style={brand && variablesOf(brand)}
        onDragOver={refuseDrop}
        onDrop={refuseDrop}
      >
        <Guard>
          <ConnectionBanner />
        </Guard>
        {hidden ? (
          <Guard>{whenSignedOut}</Guard>
        ) : (
          <>
            <Guard>
              <CallHost />
            </Guard>
            <MediaProvider>
              <Guard>{children}</Guard>
            </MediaProvider>
          </>
        )}
        <Guard>
          <ErrorToast />
        </Guard>
      </div>
    </ConfigContext.Provider>
  );
}

/** A user who is away gets push notifications although the page is connected. */
function useForeground(): void {
  const { client, report } = useSession();
  useEffect(() => {
    let away = false;
    const update = () => {
      if (away === isAway()) return;
      away = !away;
      client.setForeground(!away).catch(report);
    };
    update();
    const stop = onAwayChange(update);
    // A client in the background soon dials only rarely. On a desktop, calls must still ring and messages show.
    const redial = setInterval(() => {
      if (away && !client.node && !isTouchScreen()) client.reconnect();
    }, redialMillis);
    return () => {
      stop();
      clearInterval(redial);
    };
  }, [client, report]);
}

/**
 * Reports whether the browser has gone offline and the node has not answered since. The client needs
 * many seconds to notice that. The browser's word is not enough: a node on this machine still answers.
 */
function useNetworkLost(): boolean {
  const { client } = useSession();
  const [lost, setLost] = useState(false);
  useEffect(() => {
    const found = () => setLost(false);
    const probe = () => {
      setLost(true);
      client.call("listChats", { limit: 1 }).then(found, found);
    };
    window.addEventListener("offline", probe);
    return () => window.removeEventListener("offline", probe);
  }, [client]);
  return lost;
}

function ConnectionBanner(): ReactNode {
  const { strings, formats } = useConfig();
  const { status, error } = useConnection();
  const lost = useNetworkLost() && status === "connected";
  const waiting = lost || status === "connecting";
  const overdue = useOverdue(waiting);
  return (
    <div role="status">
      {status === "ended" && (
        <p className="qr-banner">
          {strings.signedOut(errorText(error, strings, formats))}
        </p>
      )}
      {overdue && lost && <p className="qr-banner">{strings.reconnecting}</p>}
      {overdue && waiting && error && (
        <details className="qr-banner">
          <summary>{strings.reconnecting}</summary>
          {error.message}
        </details>
      )}
    </div>
  );
}

function ErrorToast(): ReactNode {
  const strings = useStrings();
  const { error, dismiss } = useLatestError();
  return (
    error && (
      <div className="qr-toast" role="alert">
        <span dir="auto">{errorText(error, strings)}</span>
        <IconButton icon="close" label={strings.close} onClick={dismiss} />
      </div>
    )
  );
}
