import { decodeProperties, type Info } from "@quorate/client";

/** Returns the properties in which the kit keeps a group's photo and announcement. */
export function groupProperties(info?: Info): {
  avatar: string;
  announcement: string;
} {
  const read = (key: string) => {
    const json = info?.properties[key];
    const value = json && decodeProperties({ json }).json;
    return typeof value === "string" ? value : "";
  };
  return { avatar: read("avatar"), announcement: read("announcement") };
}
