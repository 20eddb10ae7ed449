import {
  useEffect,
  useState,
  useSyncExternalStore,
  type ReactNode,
} from "react";
import { useConfig } from "../config.js";
import { Guard } from "../guard.js";
import type { SavedCall } from "../hooks/calls/active-call.js";
import { useCallMedia, useCalls } from "../hooks/calls/calls.js";
import { Cell } from "../hooks/cell.js";
import { useSession } from "../hooks/provider.js";
import { IconButton } from "../icon.js";
import { useTone } from "./ring.js";

/** The mounted roots, each with its session. */
const hosts = new Cell<readonly { session: unknown }[]>([]);

/** Shows the user's calls. If a provider has several roots, only the first does. */
export function CallHost(): ReactNode {
  const { calls, callMedia } = useConfig();
  const session = useSession();
  const [host] = useState<{ session: unknown }>({ session });
  useCallMedia(callMedia);
  useEffect(() => {
    if (calls === false) return;
    host.session = session;
    hosts.set([...hosts.get(), host]);
    const release = session.calls.retain();
    return () => {
      hosts.set(hosts.get().filter((one) => one !== host));
      release();
    };
  }, [calls, host, session]);
  const first = useSyncExternalStore(
    hosts.subscribe,
    () => hosts.get().find((one) => one.session === session) === host,
  );
  return first && <Screens />;
}

function Screens(): ReactNode {
  const { strings, IncomingCall, CallScreen } = useConfig();
  const { incoming, current, hangUp } = useCalls();
  const [call] = incoming;
  useTone(current?.phase === "ringing" ? "outgoing" : undefined);
  useResumeAfterReload();
  return (
    <>
      {call && (
        <Guard key={call.id}>
          <IncomingCall call={call} />
        </Guard>
      )}
      {current && (
        <Guard
          essential={
            <IconButton
              icon="hangUp"
              className="qr-call-end"
              label={strings.callHangUp}
              onClick={hangUp}
            />
          }
        >
          <CallScreen call={current} />
        </Guard>
      )}
    </>
  );
}

/** A tab that is restored later must not switch the microphone on. */
const resumeMillis = 30_000;

/** The call is stored only between two loads of the page, so a duplicated tab does not join it. */
function useResumeAfterReload(): void {
  const { calls, user } = useSession();
  useEffect(() => {
    const key = `quorate call ${user}`;
    const take = () =>
      withStorage((storage) => {
        const stored = storage.getItem(key);
        storage.removeItem(key);
        if (!stored || calls.get().current) return;
        const [millis, saved] = JSON.parse(stored) as [number, SavedCall];
        if (Date.now() - millis < resumeMillis) calls.actions.resume(saved);
      });
    const save = () => {
      const { current } = calls.get();
      if (!current?.id || current.end) return;
      const { conversation, id, video, microphone, camera, since } = current;
      const saved = { conversation, id, video, microphone, camera, since };
      withStorage((storage) =>
        storage.setItem(key, JSON.stringify([Date.now(), saved])),
      );
    };
    take();
    addEventListener("pagehide", save);
    addEventListener("pageshow", take);
    return () => {
      removeEventListener("pagehide", save);
      removeEventListener("pageshow", take);
    };
  }, [calls, user]);
}

function withStorage(action: (storage: Storage) => void): void {
  try {
    action(sessionStorage);
  } catch {
    // A sandboxed frame has no storage. A reload then ends the call.
  }
}
