/** How many bytes become the arguments of one call. */
const step = 8192;

/** Encodes bytes in standard base64. */
export function base64(bytes: Uint8Array): string {
  let binary = "";
  for (let at = 0; at < bytes.length; at += step)
    binary += Reflect.apply(
      String.fromCharCode,
      null,
      bytes.subarray(at, at + step),
    ) as string;
  return btoa(binary);
}
