// The chats of "quorate dev --samples". cmd/quorate/dev_sample_chats.go has the same ids.
import { useChats } from "@quorate/react";
import { useEffect, type ReactNode } from "react";
import type { Preferences } from "./preferences.js";
import { chatHash } from "./route.js";

const group = "sample-tea-party";
const community = "sample-wonderland";

/** Opens the sample group, once for each sign-in, unless the address leads elsewhere. */
export function OpenSampleGroup(): ReactNode {
  const member = useChats().chats.some(
    ({ conversation }) => conversation === group,
  );
  useEffect(() => {
    if (!member || sessionStorage.getItem("welcomed")) return;
    sessionStorage.setItem("welcomed", "yes");
    location.hash ||= chatHash(group);
  }, [member]);
  return null;
}

/** Links to the samples, if the user has them. */
export function Tour({ texts }: Pick<Preferences, "texts">): ReactNode {
  const assistant = useChats().chats.find(
    ({ peer }) => peer === "sample-assistant",
  );
  return (
    assistant && (
      <div className="tour">
        <h2>{texts.tryNext}</h2>
        <a href={chatHash(assistant.conversation)}>{texts.tryAssistant}</a>
        <a href={chatHash(community)}>{texts.tryCommunity}</a>
        <a href={chatHash("sample-croquet")}>{texts.tryRoom}</a>
        <a href="/" target="_blank" rel="noopener">
          {texts.trySecondUser}
        </a>
      </div>
    )
  );
}
