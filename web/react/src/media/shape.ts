type Size = { width?: number; height?: number };

/** Reports whether a picture is read from top to bottom, such as the screenshot of a whole page. */
export function isLong({ width, height }: Size): boolean {
  return !!width && !!height && height > 2.5 * width;
}

/** Returns a picture's box. It is known before the picture has loaded, so the list does not move then. */
export function boxOf({ width, height }: Size): {
  width: number;
  aspectRatio: number;
  objectPosition?: "top";
} {
  const ratio =
    width && height ? Math.min(Math.max(width / height, 0.5), 6) : 4 / 3;
  return {
    width: Math.round(Math.max(Math.min(width || 320, 420, 320 * ratio), 140)),
    aspectRatio: ratio,
    objectPosition: isLong({ width, height }) ? "top" : undefined,
  };
}

/** Reports whether every platform can show a picture of this type. */
export const isPicture = (type: string) =>
  /^image\/(png|jpeg|gif|webp|avif)$/.test(type);
