import type { Device } from "@quorate/client";
import type { AllStrings } from "../locales/en.js";

const platforms: Record<string, string> = {
  android: "Android",
  ios: "iPhone",
  ipad: "iPad",
  windows: "Windows",
  mac: "Mac",
  linux: "Linux",
};

/** Matches names that a program has made up, such as a UUID. */
const generated = /[\da-f]{6}|[\w-]{20}/i;
/** Matches agents that describe no device, such as "js/5.0". */
const library = /^$|^quorate|\/\d/;

/** Returns what a user recognises a device by: its name if a person has chosen that, or else its agent or its platform. */
export function describeDevice(
  { name, agent, platform }: Pick<Device, "name" | "agent" | "platform">,
  strings: AllStrings,
): { title: string; detail?: string } {
  const system = platform === "web" ? strings.webBrowser : platforms[platform];
  const kind = library.test(agent) ? system : agent;
  return kind && generated.test(name)
    ? { title: kind }
    : { title: name, detail: kind };
}
