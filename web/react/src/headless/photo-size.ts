const longSide = 2560;
/** No side is scaled below this, so that a long screenshot stays readable. */
const shortSide = 1440;
/** Of a JPEG that is encoded for sending. */
export const photoQuality = 0.85;

/** Returns the factor by which a photo is scaled for sending, at most 1. */
export function photoScale(...sides: [width: number, height: number]): number {
  return Math.min(
    Math.max(longSide / Math.max(...sides), shortSide / Math.min(...sides)),
    1,
  );
}
