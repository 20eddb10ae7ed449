/** Formats a time as the value of a `datetime-local` input. 0 gives an empty one. */
export function localTime(millis: number): string {
  if (!millis) return "";
  const offset = new Date(millis).getTimezoneOffset() * 60_000;
  return new Date(millis - offset).toISOString().slice(0, 16);
}
