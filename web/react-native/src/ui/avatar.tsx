import { Online, type Chat } from "@quorate/client";
import {
  hueIndexOf,
  initialOf,
  titleOf,
  usePerson,
} from "@quorate/react/internal";
import { useState, type ReactNode } from "react";
import { Image, StyleSheet, View } from "react-native";
import { useConfig } from "../config.js";
import { layout } from "./layout.js";
import { Text } from "./text.js";

interface AvatarProps {
  id: string;
  name: string;
  url?: string;
  group?: boolean;
  online?: boolean;
  size?: number;
}

/** The picture or the initial of a user or a group. */
export function Avatar({
  id,
  name,
  url,
  group,
  online,
  size = 40,
}: AvatarProps): ReactNode {
  const { theme, mediaUrl } = useConfig();
  const { colors } = theme;
  const [broken, setBroken] = useState<string>();
  const uri = url && mediaUrl?.(url);
  const shape = {
    width: size,
    height: size,
    borderRadius: size / (group ? 3.2 : 2),
  };
  const hue = colors.hues[hueIndexOf(id)];
  return (
    <View aria-hidden style={[shape, layout.center, { backgroundColor: hue }]}>
      {uri && uri !== broken ? (
        <Image source={{ uri }} style={shape} onError={() => setBroken(uri)} />
      ) : (
        <Text
          bold
          allowFontScaling={false}
          style={{
            color: colors.surface,
            fontSize: size * 0.42,
            lineHeight: size * 0.6,
          }}
        >
          {initialOf(name).toUpperCase()}
        </Text>
      )}
      {online && (
        <View
          style={[
            styles.online,
            { backgroundColor: colors.online, borderColor: colors.surface },
          ]}
        />
      )}
    </View>
  );
}

/** A user's avatar, with their presence. */
export function PersonAvatar({
  user,
  size,
}: {
  user: string;
  size?: number;
}): ReactNode {
  const { profile, presence } = usePerson(user) ?? {};
  return (
    <Avatar
      id={user}
      name={profile?.name || user}
      url={profile?.avatar}
      online={presence?.online === Online.YES}
      size={size}
    />
  );
}

/** A chat's avatar, with the peer's presence. */
export function ChatAvatar({
  chat,
  size,
}: {
  chat: Pick<
    Chat,
    "conversation" | "title" | "peer" | "peerErased" | "account" | "avatar"
  >;
  size?: number;
}): ReactNode {
  const { strings } = useConfig();
  return (
    <Avatar
      id={chat.peer || chat.account || chat.conversation}
      name={titleOf(chat, strings)}
      url={chat.avatar}
      group={!chat.peer && !chat.peerErased}
      online={usePerson(chat.peer)?.presence?.online === Online.YES}
      size={size}
    />
  );
}

const styles = StyleSheet.create({
  online: {
    position: "absolute",
    end: -1,
    bottom: -1,
    width: 14,
    height: 14,
    borderRadius: 7,
    borderWidth: 2,
  },
});
