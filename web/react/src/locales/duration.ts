import { count } from "./plural.js";

const units = [
  [604_800, "week", "周"],
  [86_400, "day", "天"],
  [3600, "hour", "小时"],
  [60, "minute", "分钟"],
  [1, "second", "秒"],
] as const;

/** Returns a duration in the largest unit that divides it. */
export function duration(seconds: number): { en: string; zh: string } {
  const [size, en, zh] = units.find(([size]) => seconds % size === 0)!;
  return { en: count(seconds / size, en), zh: `${seconds / size} ${zh}` };
}
