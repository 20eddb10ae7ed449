import { Preset } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { useStartCall } from "../hooks/calls/calls.js";
import { useFeatures } from "../hooks/features.js";
import { useRights } from "../hooks/people/rights.js";
import { useSession } from "../hooks/provider.js";
import { IconButton } from "../icon.js";
import type { CallButtonsProps } from "./props.js";

/** Returns whom the user can call in a conversation: the other user of a direct chat, members of a group, or nobody. */
export function useCallKind(
  conversation: string,
): "direct" | "group" | undefined {
  const offered = useOffersCalls(conversation);
  const rights = useRights(offered ? conversation : "");
  if (!offered || !rights.may("call")) return undefined;
  if (rights.info?.policy?.preset !== Preset.PAIR) return "group";
  return rights.info.memberCount > 1 ? "direct" : undefined;
}

function useOffersCalls(conversation: string): boolean {
  const { calls, callMedia } = useConfig();
  const offered = calls ?? !!callMedia;
  return useFeatures(offered ? conversation : "").calls && offered;
}

/** Starts a voice or a video call. In a group it first asks whom to call. It is empty where the user may not call. */
export function CallButtons({
  conversation = "",
  user,
  onCall,
}: CallButtonsProps): ReactNode {
  const { strings, CallPicker } = useConfig();
  const { client, user: self, report } = useSession();
  const offered = useOffersCalls(conversation);
  const kind = useCallKind(conversation);
  const start = useStartCall();
  const [picking, setPicking] = useState(false);
  if (user ? !offered || user === self : !kind) return null;
  if (kind === "group")
    return (
      <>
        <IconButton
          icon="call"
          label={strings.callStart}
          disabled={!start}
          onClick={() => setPicking(true)}
        />
        {picking && (
          <CallPicker
            conversation={conversation}
            onClose={() => setPicking(false)}
          />
        )}
      </>
    );
  const call = async (video: boolean) => {
    const id = conversation || (await client.call("openPair", { user })).id;
    start?.(id, { video });
    onCall?.();
  };
  return (
    <>
      <IconButton
        icon="call"
        label={strings.voiceCall}
        disabled={!start}
        onClick={() => void call(false).catch(report)}
      />
      <IconButton
        icon="callCamera"
        label={strings.videoCall}
        disabled={!start}
        onClick={() => void call(true).catch(report)}
      />
    </>
  );
}
