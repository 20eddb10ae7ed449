import { Kind, Who, type Info } from "@quorate/client";
import { createContext, useContext, useMemo } from "react";
import { accountOf } from "./announcements.js";
import { useRights } from "./people/rights.js";
import { allowsReceipts } from "./unsent.js";

/** The parts of the messenger that an app can turn off. */
export const featureNames = [
  // On a message
  "reactions",
  "replies",
  "threads",
  "forward",
  "pins",
  "edit",
  "recall",
  "deleteForMe",
  "copy",
  "select",
  "report",
  "ticks",
  "receipts",
  // In the composer
  "files",
  "voice",
  "polls",
  "schedule",
  "disappearing",
  "mentions",
  "emoji",
  // On a chat
  "search",
  "members",
  "profiles",
  "calls",
  "pinChats",
  "mute",
  "archive",
  "markUnread",
  "folders",
  "deleteChats",
  // In the chat list
  "newChat",
  "directory",
] as const;

/** The name of a feature. */
export type Feature = (typeof featureNames)[number];

/** Which features are on. What the user may do with one is still decided by their rights. */
export type Features = Readonly<Record<Feature, boolean>>;

/** An app's choices. With `default: false`, the features that it does not name are off. */
export type FeatureSwitches = Partial<Features> & { default?: boolean };

/** The same choices everywhere, or a function that gets the conversation. That is undefined outside of one, and while it loads. */
export type FeatureChoice =
  FeatureSwitches | ((conversation?: Info) => FeatureSwitches);

/** Returns the features whose default depends on a conversation's kind and policy. */
function defaultsOf(info: Info): Partial<Features> {
  // In a private chat with an official account, the user is alone with the app's back end.
  const shared = !accountOf(info) || info.kind === Kind.SYSTEM;
  return {
    polls: shared,
    threads: shared,
    mentions: shared,
    disappearing: shared,
    receipts: allowsReceipts(info),
    pins: info.policy?.pin !== Who.APP,
  };
}

/** Returns the features of a conversation, or those outside of one. It throws if a switch has an unknown name. */
export function featuresOf(choice: FeatureChoice = {}, info?: Info): Features {
  const { default: rest = true, ...switches } =
    typeof choice === "function" ? choice(info) : choice;
  for (const name of Object.keys(switches))
    if (!featureNames.includes(name as Feature))
      throw new TypeError(
        `Quorate has no feature "${name}". It has ${featureNames.join(", ")}`,
      );
  const defaults = info && defaultsOf(info);
  const features = {} as Record<Feature, boolean>;
  for (const name of featureNames)
    features[name] = switches[name] ?? (rest && (defaults?.[name] ?? true));
  return features;
}

/** The `features` of the nearest `KitProvider` or `ChatRoot`. */
export const FeatureContext = createContext<FeatureChoice | undefined>(
  undefined,
);

/** Follows the features that are on in a conversation, or without one, outside of conversations. */
export function useFeatures(conversation = ""): Features {
  const choice = useContext(FeatureContext);
  const { info } = useRights(conversation);
  return useMemo(() => featuresOf(choice, info), [choice, info]);
}
