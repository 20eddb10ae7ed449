import type { Emoji } from "./emoji-search.js";

/** Returns an emoji in a skin tone from 1 (light) to 5 (dark). 0 is yellow. */
export function withTone({ plain, light }: Emoji, tone: number): string {
  return tone && light
    ? light.replace(/\u{1f3fb}/gu, String.fromCodePoint(0x1f3fa + tone))
    : plain;
}
