/** A link in a text. */
export interface LinkSpan {
  start: number;
  end: number;
  href: string;
}

const cjk = "\\p{sc=Han}\\p{sc=Hiragana}\\p{sc=Katakana}\\p{sc=Hangul}";
/** Without a scheme, only these count. Those that are also file extensions, such as .py, .md and .sh, do not. */
const topLevelDomains =
  "com|org|net|edu|gov|int|info|biz|io|ai|app|dev|xyz|top|site|tech|shop|blog|wiki|cloud|online|co|me|tv|fm|gg|ly|" +
  "cn|hk|tw|jp|kr|sg|vn|au|nz|eu|uk|de|fr|es|it|nl|be|ch|se|dk|fi|cz|ru|ua|tr|us|ca|mx|br|za";
const domain = "(?:[a-z\\d][a-z\\d-]{0,62}\\.){1,8}";
// A URL ends at white space, at a control or bidi character, and at Chinese or Arabic punctuation.
const rest = '[^\\s\\p{C}<>"“”‘’…،؛؟\\u3001-\\u303f\\uff01-\\uff20]{0,5120}';
const wordStart =
  "(?<![\\w\\p{sc=Latin}\\p{sc=Cyrillic}\\p{sc=Greek}@./\\\\%+-])";

const pattern = new RegExp(
  `(?<url>\\b(?:https?://|www\\.)[\\p{L}\\p{N}]${rest})|${wordStart}(?:` +
    `(?<mail>[\\w.%+-]{1,64}@${domain}[a-z]{2,24}(?![\\w-]))|` +
    `${domain}(?:${topLevelDomains})(?![\\w@(-]|\\.\\w)(?::\\d{1,5})?(?:[/?#]${rest})?)`,
  "giu",
);

/**
 * Chinese has no space after a link, so that ends where a Latin word runs into Chinese. A host or a part of the path
 * that begins in Chinese stays, as in zh.wikipedia.org/wiki/茶.
 */
const runOn = new RegExp(
  `^[^${cjk}]*?[a-z\\d][,;:!)]*(?=[${cjk}])|` +
    `^[^/]*//[^/?#]*?\\.(?:${topLevelDomains})(?=\\.?[${cjk}][^./]*$)`,
  "iu",
);

/** Drops the punctuation of the sentence from the end of a URL. Brackets that the URL has opened stay. */
function trimUrl(url: string): string {
  let unopened = url.split(/[)\]]/).length - url.split(/[([]/).length;
  let end = url.length;
  while (
    ".,;:!?'*".includes(url[end - 1]!) ||
    (")]".includes(url[end - 1]!) && unopened-- > 0)
  )
    end--;
  return url.slice(0, end);
}

/** Finds web addresses, bare domains and e-mail addresses. */
export function findLinks(text: string): LinkSpan[] {
  const links: LinkSpan[] = [];
  if (!/\.\S|:\/\//.test(text)) return links;
  pattern.lastIndex = 0;
  for (let match; (match = pattern.exec(text));) {
    const address = trimUrl(runOn.exec(match[0])?.[0] ?? match[0]);
    const scheme = match.groups!.mail ? "mailto:" : "https://";
    const end = (pattern.lastIndex = match.index + address.length);
    links.push({
      start: match.index,
      end,
      href: /^https?:\/\//i.test(address) ? address : scheme + address,
    });
  }
  return links;
}
