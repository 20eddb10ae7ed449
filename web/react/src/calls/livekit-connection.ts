import {
  ConnectionState,
  DisconnectReason,
  Room,
  RoomEvent,
  Track,
  createLocalAudioTrack,
  createLocalVideoTrack,
  type LocalTrack,
  type Participant,
} from "livekit-client";
import type {
  CallDevice,
  MediaConnection,
  MediaOptions,
  MediaParticipant,
} from "../hooks/calls/media.js";

const sources = {
  microphone: Track.Source.Microphone,
  camera: Track.Source.Camera,
};

const changes = [
  RoomEvent.ActiveSpeakersChanged,
  RoomEvent.AudioPlaybackStatusChanged,
  RoomEvent.ConnectionStateChanged,
  RoomEvent.LocalTrackPublished,
  RoomEvent.LocalTrackUnpublished,
  RoomEvent.ParticipantConnected,
  RoomEvent.ParticipantDisconnected,
  RoomEvent.ParticipantPermissionsChanged,
  RoomEvent.TrackMuted,
  RoomEvent.TrackPublished,
  RoomEvent.TrackSubscribed,
  RoomEvent.TrackUnmuted,
  RoomEvent.TrackUnpublished,
  RoomEvent.TrackUnsubscribed,
] as const;

const closeReasons: Partial<Record<DisconnectReason, "removed" | "replaced">> =
  {
    [DisconnectReason.DUPLICATE_IDENTITY]: "replaced",
    [DisconnectReason.PARTICIPANT_REMOVED]: "removed",
    [DisconnectReason.ROOM_DELETED]: "removed",
  };

function describe(participant: Participant): MediaParticipant {
  const camera = participant.getTrackPublication(sources.camera);
  return {
    user: participant.identity,
    microphone: participant.isMicrophoneEnabled,
    speaking: participant.isSpeaking,
    video: camera?.isMuted ? undefined : camera?.track,
  };
}

/** Joins a call's LiveKit room. */
export async function connect({
  url,
  token,
  signal,
  onChange,
  onDeviceOff,
  onClose,
}: MediaOptions): Promise<MediaConnection> {
  signal.throwIfAborted();
  const room = new Room({
    adaptiveStream: true,
    dynacast: true,
    // LiveKit would leave at "beforeunload", although the user may choose to stay.
    disconnectOnPageLeave: false,
  });
  const { localParticipant } = room;
  /** The devices in use. The room stops only those that it has published. */
  const tracks = new Map<CallDevice, LocalTrack>();
  const speakers = document.body.appendChild(document.createElement("div"));
  speakers.hidden = true;
  const disconnect = () => void room.disconnect();
  addEventListener("pagehide", disconnect, { signal });
  signal.addEventListener("abort", () => {
    for (const track of tracks.values()) track.stop();
    speakers.remove();
    disconnect();
  });

  let joined = false;
  const update = () => {
    if (!joined) return;
    onChange({
      participants: [localParticipant, ...room.remoteParticipants.values()].map(
        describe,
      ),
      reconnecting: room.state !== ConnectionState.Connected,
      mayPublish: localParticipant.permissions?.canPublish ?? true,
      audioBlocked: !room.canPlaybackAudio,
    });
  };
  for (const event of changes) room.on(event, update);
  room
    .on(RoomEvent.TrackSubscribed, (track) => {
      if (track.kind === Track.Kind.Audio) speakers.append(track.attach());
    })
    .on(RoomEvent.TrackUnsubscribed, (track) => {
      if (track.kind === Track.Kind.Audio)
        for (const element of track.detach()) element.remove();
    })
    .on(RoomEvent.TrackMuted, ({ source }, participant) => {
      if (participant === localParticipant)
        onDeviceOff(source === sources.camera ? "camera" : "microphone");
    })
    .on(RoomEvent.Disconnected, (reason = DisconnectReason.UNKNOWN_REASON) => {
      if (joined) onClose(closeReasons[reason] ?? "lost");
    });
  await room.connect(url, token);
  joined = true;
  update();

  async function setDevice(device: CallDevice, on: boolean): Promise<void> {
    const source = sources[device];
    const published = localParticipant.getTrackPublication(source)?.track;
    // A muted camera is released, so its light goes off.
    if (!on) return void (await tracks.get(device)?.mute());
    if (!published) tracks.get(device)?.stop();
    const track =
      (await published?.unmute()) ??
      (await (device === "camera"
        ? createLocalVideoTrack()
        : createLocalAudioTrack()));
    tracks.set(device, track);
    try {
      signal.throwIfAborted(); // the user has hung up while the browser asked for permission
      if (!published) await localParticipant.publishTrack(track, { source });
    } catch (error) {
      track.stop();
      throw error;
    }
  }

  return { setDevice, startAudio: () => room.startAudio() };
}
