import { en, type AllStrings, type Strings } from "./en.js";
import { withDefaults } from "./translation.js";
import { zh } from "./zh.js";

/** Returns the texts for a locale, with an app's own, and the language that they are in. */
export function textsOf(
  locale: string,
  own?: Partial<Strings>,
): { language: string; strings: AllStrings } {
  const chinese = /^zh\b/i.test(locale);
  return {
    language: chinese || own ? locale : "en",
    strings: withDefaults(own, chinese ? zh : en),
  };
}
