import { useEffect, useRef, type ReactNode } from "react";
import { useConfig } from "../config.js";
import type { CallPeer } from "../hooks/calls/active-call.js";
import type { CallVideo } from "../hooks/calls/media.js";
import { usePerson } from "../hooks/people.js";
import { useUser } from "../hooks/provider.js";
import { Icon } from "../icon.js";
import type { CallScreenProps } from "./props.js";

/** A tile for each other user in the call, and the user's own picture in a corner. */
export function Tiles({ call }: CallScreenProps): ReactNode {
  const { strings } = useConfig();
  const user = useUser();
  const own = call.media.room?.participants.find((one) => one.user === user);
  return (
    <div className="qr-call-stage">
      <ul className="qr-call-tiles" aria-label={strings.people} tabIndex={0}>
        {call.peers.map((peer) => (
          <Tile key={peer.user} {...peer} />
        ))}
      </ul>
      {own?.video && (
        <div className="qr-call-own" role="img" aria-label={strings.you}>
          <Video video={own.video} />
        </div>
      )}
    </div>
  );
}

function Tile({
  user,
  state,
  microphone,
  speaking,
  noMedia,
  video,
}: CallPeer): ReactNode {
  const { strings, Avatar } = useConfig();
  const profile = usePerson(user)?.profile;
  const name = profile?.name || user;
  return (
    <li className="qr-call-tile" data-speaking={speaking || undefined}>
      {video ? (
        <Video video={video} />
      ) : (
        <Avatar id={user} name={name} url={profile?.avatar} />
      )}
      <p>
        <bdi>{name}</bdi>
        {state !== "joined" && (
          <small>
            {state === "ringing" ? strings.callRinging : strings.connecting}
          </small>
        )}
        {noMedia && <small>{strings.callPeerNoMedia}</small>}
        {microphone === false && (
          <Icon name="callMicrophoneOff" label={strings.callMicrophoneOff} />
        )}
      </p>
    </li>
  );
}

function Video({ video }: { video: CallVideo }): ReactNode {
  const ref = useRef<HTMLVideoElement>(null);
  useEffect(() => {
    const element = ref.current!;
    video.attach(element);
    return () => void video.detach(element);
  }, [video]);
  return <video ref={ref} autoPlay muted playsInline />;
}
