let graphemes: Intl.Segmenter | undefined;

/** Returns a name's first character as a reader sees it, which may be several code points, like a flag. */
export function initialOf(name: string): string {
  const text = name.trim().slice(0, 32);
  // Most names need no segmenter, and Firefox has had one only since 125.
  if (/^[ -~]{2}/.test(text) || !("Segmenter" in Intl))
    return /^(?:\p{RI}{2}|.\p{M}*)/u.exec(text)?.[0] ?? "";
  graphemes ??= new Intl.Segmenter();
  return graphemes.segment(text).containing(0)?.segment ?? "";
}
