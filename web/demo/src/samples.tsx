// The chats of "quorate dev --samples". cmd/quorate/dev_sample_chats.go has the same ids.
import { useChats } from "@quorate/react";
import { useEffect, type ReactNode } from "react";
import type { Preferences } from "./preferences.js";
import { chatHash } from "./route.js";

const group = "sample-tea-party";
const community = "sample-wonderland";
const room = "sample-croquet";

/** Returns the suffix of the ids in the user's set of samples, which depends on their language. It is undefined if they have none. */
function useSampleSuffix(): string | undefined {
  return useChats()
    .chats.find(({ conversation }) => conversation.startsWith(group))
    ?.conversation.slice(group.length);
}

/** Opens the sample group, once for each sign-in, unless the address leads elsewhere. */
export function OpenSampleGroup(): ReactNode {
  const suffix = useSampleSuffix();
  useEffect(() => {
    if (suffix === undefined || sessionStorage.getItem("welcomed")) return;
    sessionStorage.setItem("welcomed", "yes");
    location.hash ||= chatHash(group + suffix);
  }, [suffix]);
  return null;
}

/** Links to the samples, if the user has them. */
export function Tour({ texts }: Pick<Preferences, "texts">): ReactNode {
  const suffix = useSampleSuffix() ?? "";
  const assistant = useChats().chats.find(
    ({ peer }) => peer === "sample-assistant",
  );
  return (
    assistant && (
      <div className="tour">
        <h2>{texts.tryNext}</h2>
        <a href={chatHash(assistant.conversation)}>{texts.tryAssistant}</a>
        <a href={chatHash(community + suffix)}>{texts.tryCommunity}</a>
        <a href={chatHash(room + suffix)}>{texts.tryRoom}</a>
        <a href="/" target="_blank" rel="noopener">
          {texts.trySecondUser}
        </a>
      </div>
    )
  );
}
