/** Encodes a text as UTF-8, also on platforms without `TextEncoder`, such as Jest's jsdom. */
export function encodeUtf8(text: string): Uint8Array<ArrayBuffer> {
  if (typeof TextEncoder !== "undefined") return new TextEncoder().encode(text);
  const wellFormed = text.replace(/[\ud800-\udfff]/gu, "\ufffd");
  return Uint8Array.from(unescape(encodeURIComponent(wellFormed)), (byte) =>
    byte.charCodeAt(0),
  );
}

/** Decodes UTF-8 like `TextDecoder`, but keeps a leading U+FEFF. Malformed bytes become U+FFFD, or throw if `fatal`. */
export function decodeUtf8(bytes: Uint8Array, fatal = false): string {
  const parts: string[] = [];
  for (let at = 0; at < bytes.length;) {
    const lead = bytes[at++]!;
    let point = lead;
    if (lead > 0x7f) {
      let missing =
        lead < 0xc2 || lead > 0xf4 ? -1 : lead < 0xe0 ? 1 : lead < 0xf0 ? 2 : 3;
      // The second byte's range excludes overlong forms, surrogates and what is above U+10FFFF.
      let low = lead === 0xe0 ? 0xa0 : lead === 0xf0 ? 0x90 : 0x80;
      let high = lead === 0xed ? 0x9f : lead === 0xf4 ? 0x8f : 0xbf;
      point &= 0x3f >> missing;
      for (
        ;
        missing > 0 && bytes[at]! >= low && bytes[at]! <= high;
        missing--
      ) {
        point = (point << 6) | (bytes[at++]! & 0x3f);
        low = 0x80;
        high = 0xbf;
      }
      if (missing && fatal) throw new TypeError("invalid UTF-8");
      if (missing) point = 0xfffd;
    }
    parts.push(String.fromCodePoint(point));
  }
  return parts.join("");
}
