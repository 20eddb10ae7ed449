import type { Element, Media, UnsentFile } from "@quorate/client";
import {
  boxOf,
  isPicture,
  isSafeLink,
  mapUrlOf,
  useFileLink,
  useRequest,
  useSession,
  useThumbnail,
  type IconName,
} from "@quorate/react/internal";
import { fromByteArray } from "base64-js";
import {
  useCallback,
  useContext,
  useMemo,
  useState,
  type ReactNode,
} from "react";
import { Image, Pressable, StyleSheet, View } from "react-native";
import { useColors, useConfig } from "../config.js";
import { Icon } from "../ui/icon.js";
import { layout, touchSize } from "../ui/layout.js";
import { useOverlay } from "../ui/sheet.js";
import { Text } from "../ui/text.js";
import { PhotoViewer } from "./photo-viewer.js";
import { PlaybackContext } from "./playback.js";
import { useOpenUrl } from "./text.js";
import { Voice } from "./voice.js";

/** React Native cannot make a `Blob` from bytes. */
const dataUri = (bytes: Uint8Array, type: string) =>
  `data:${type};base64,${fromByteArray(bytes)}`;

/** A larger unsent picture is shown as a file, since its URI would be held in memory. */
const maxPreviewBytes = 8 * 2 ** 20;
const maxPhotoWidth = 260;

interface Props {
  conversation: string;
  /** One of several photos. */
  tile?: boolean;
  onLongPress?: () => void;
}

/** An element of a message other than its text. */
export function Attachment({
  element: { what },
  ...props
}: Props & { element: Element }): ReactNode {
  const { strings } = useConfig();
  const open = useOpenUrl();
  switch (what.case) {
    case "image":
      return <Photo {...props} media={what.value} />;
    case "audio":
    case "video":
    case "file":
      return <SentFile {...props} kind={what.case} media={what.value} />;
    case "location":
      return (
        <Card
          icon="location"
          name={strings.location}
          note={`${what.value.latitude.toFixed(4)}, ${what.value.longitude.toFixed(4)}`}
          onPress={() => open(mapUrlOf(what.value))}
          onLongPress={props.onLongPress}
        />
      );
    default:
      return <Text tone="muted">{strings.unsupported}</Text>;
  }
}

function Photo({ media, ...props }: Props & { media: Media }): ReactNode {
  const { conversation, tile, onLongPress } = props;
  const { strings, mediaUrl } = useConfig();
  const { show } = useOverlay();
  const { fileId } = media;
  const { thumbnail, error } = useThumbnail(conversation, fileId, {
    large: !tile,
  });
  const { link, error: lost } = useFileLink(conversation, error ? fileId : "");
  const stored = useMemo(
    () => thumbnail && dataUri(thumbnail.bytes, thumbnail.type),
    [thumbnail],
  );
  const uri = fileId ? (stored ?? link?.original?.url) : mediaUrl?.(media.url);
  const [broken, setBroken] = useState<string>();
  if (uri ? uri === broken : lost || !fileId)
    return <SentFile {...props} kind="image" media={media} />;
  const name = media.name || strings.image;
  return (
    <Pressable
      role="button"
      aria-label={`${strings.image}: ${name}`}
      onLongPress={onLongPress}
      onPress={() =>
        show(<PhotoViewer {...{ conversation, fileId, name }} preview={uri} />)
      }
    >
      <Picture
        uri={uri}
        size={media}
        tile={tile}
        onError={() => setBroken(uri)}
      />
    </Pressable>
  );
}

/** Its size is known before it has loaded, so the list does not move then. */
function Picture({
  uri,
  size,
  tile,
  onError,
}: {
  uri?: string;
  size: { width?: number; height?: number };
  tile?: boolean;
  onError?: () => void;
}): ReactNode {
  const { hover } = useColors();
  const box = boxOf(size);
  const width = tile ? 112 : Math.min(box.width, maxPhotoWidth);
  const height = tile ? width : Math.round(width / box.aspectRatio);
  return (
    <View style={[styles.picture, { width, height, backgroundColor: hover }]}>
      {!!uri && (
        <Image source={{ uri }} style={layout.fill} onError={onError} />
      )}
    </View>
  );
}

function SentFile({
  conversation,
  kind,
  media,
  onLongPress,
}: Props & {
  kind: "image" | "audio" | "video" | "file";
  media: Media;
}): ReactNode {
  const { strings, formats, mediaUrl } = useConfig();
  const { links, report } = useSession();
  const playback = useContext(PlaybackContext);
  const open = useOpenUrl();
  const { fileId, url, size, seconds } = media;
  // A link expires, so it is fetched for each tap.
  const load = async () => {
    const found = fileId
      ? (await links.fetch(conversation, fileId)).original?.url
      : kind === "audio" && playback
        ? (mediaUrl?.(url) ?? url)
        : url;
    if (!found || !isSafeLink(found)) throw new Error(strings.unavailable);
    return found;
  };
  if (kind === "audio" && playback && (fileId || mediaUrl?.(url)))
    return <Voice {...{ playback, seconds, load }} id={fileId || url} />;
  return (
    <Card
      icon={kind === "audio" || kind === "video" ? "play" : "file"}
      name={media.name || strings[kind]}
      note={size > 0 ? formats.size(size) : ""}
      onPress={() => void load().then(open, report)}
      onLongPress={onLongPress}
    />
  );
}

/** A file of a draft or of an unsent message. `read` must keep its identity. */
export function LocalFile({
  id,
  file: { name, type, size, media },
  tile,
  read,
}: {
  id: string;
  file: UnsentFile;
  tile?: boolean;
  read: () => Promise<Uint8Array | undefined>;
}): ReactNode {
  const { strings, formats } = useConfig();
  const playback = useContext(PlaybackContext);
  const picture = isPicture(type) && size <= maxPreviewBytes;
  const { value: uri } = useRequest(
    useCallback(
      () =>
        picture ? read().then((all) => all && dataUri(all, type)) : undefined,
      [picture, read, type],
    ),
  );
  const load = async () => {
    const bytes = await read();
    if (!bytes) throw new Error(strings.fileLost(name));
    return { bytes, name };
  };
  if (picture)
    return (
      <View accessible role="img" aria-label={`${strings.image}: ${name}`}>
        <Picture uri={uri} size={media ?? {}} tile={tile} />
      </View>
    );
  if (playback && type.startsWith("audio/") && media?.seconds)
    return <Voice {...{ playback, id, load }} seconds={media.seconds} />;
  return <Card icon="file" name={name} note={formats.size(size)} />;
}

function Card({
  icon,
  name,
  note,
  ...props
}: {
  icon: IconName;
  name: string;
  note: string;
  onPress?: () => void;
  onLongPress?: () => void;
}): ReactNode {
  const { accentText, hover } = useColors();
  return (
    <Pressable role={props.onPress && "button"} style={styles.card} {...props}>
      <View style={[styles.cardIcon, { backgroundColor: hover }]}>
        <Icon name={icon} color={accentText} />
      </View>
      <View style={layout.shrink}>
        <Text bold numberOfLines={2}>
          {name}
        </Text>
        <Text size="small" tone="muted">
          {note}
        </Text>
      </View>
    </Pressable>
  );
}

const styles = StyleSheet.create({
  picture: { maxWidth: "100%", borderRadius: 10, overflow: "hidden" },
  card: { ...layout.line, gap: 10, maxWidth: 260 },
  cardIcon: {
    ...layout.center,
    width: touchSize,
    height: touchSize,
    borderRadius: 10,
  },
});
