import type { Message } from "@quorate/client";
import {
  erased,
  findLinks,
  isSafeLink,
  splitText,
  useFeatures,
  useMentionSpans,
  useSession,
} from "@quorate/react/internal";
import type { ReactNode } from "react";
import { Linking, Text as Span } from "react-native";
import { useColors } from "../config.js";
import { useNavigate } from "../ui/screen.js";
import { Text } from "../ui/text.js";

/** Returns a function that opens a URL outside the app. */
export function useOpenUrl(): (url: string) => void {
  const { report } = useSession();
  return (url) => void Linking.openURL(url).catch(report);
}

/** A link inside a text. With any scheme but http, https and mailto, it is only its text. */
export function Link({
  href,
  children,
}: {
  href: string;
  children: ReactNode;
}): ReactNode {
  const { accentText } = useColors();
  const open = useOpenUrl();
  if (!isSafeLink(href)) return children;
  return (
    <Span
      role="link"
      style={{ color: accentText, textDecorationLine: "underline" }}
      onPress={() => open(href)}
    >
      {children}
    </Span>
  );
}

function Mention({
  user,
  children,
}: {
  user: string;
  children: string;
}): ReactNode {
  const { accentText } = useColors();
  const navigate = useNavigate();
  const opens = useFeatures().profiles && user && user !== erased && navigate;
  return (
    <Span
      style={{ color: accentText, fontWeight: "600" }}
      onPress={opens ? () => opens({ screen: "profile", user }) : undefined}
    >
      {children}
    </Span>
  );
}

/** What a user wrote, character for character, with its links and mentions. */
export function MessageText({
  message,
  text,
}: {
  message: Pick<Message, "mentions" | "mentionAll">;
  text: string;
}): ReactNode {
  const spans = [...useMentionSpans(message, text), ...findLinks(text)];
  return (
    <Text natural>
      {splitText(text, spans, (span, part) =>
        "href" in span ? (
          <Link key={span.start} href={span.href}>
            {part}
          </Link>
        ) : (
          <Mention key={span.start} user={span.user}>
            {part}
          </Mention>
        ),
      )}
    </Text>
  );
}
