import { photoQuality, photoScale } from "../headless/photo-size.js";
import type { Stripped } from "../hooks/media/metadata.js";
import type { PreparedPhoto } from "../hooks/media/photo.js";

/** A smaller picture of the right size is not encoded again. */
const smallBytes = 2 ** 20;
/** Decoding takes four bytes a pixel. A larger picture is only stripped. */
const maxPixels = 110e6;
const previewSide = 160;
const rowsPerRead = 256;

/** For each EXIF orientation, the matrix that turns a picture upright around its centre. */
const turns = [
  [1, 0, 0, 1],
  [-1, 0, 0, 1],
  [-1, 0, 0, -1],
  [1, 0, 0, -1],
  [0, 1, 1, 0],
  [0, 1, -1, 0],
  [0, -1, -1, 0],
  [0, -1, 1, 0],
] as const;

/** Implements `ScalePhoto` with a canvas. What a canvas encodes has no metadata. */
export async function scalePhoto(
  bytes: Uint8Array<ArrayBuffer>,
  stripped?: Stripped,
): Promise<PreparedPhoto> {
  const { type, orientation = 1, animated, pixels = 0 } = stripped ?? {};
  const lossless =
    stripped && new Blob([stripped.write(orientation)], { type });
  if (pixels > maxPixels) return { file: lossless! };
  // Browsers ignore the orientation in some formats, so they get none.
  const source =
    orientation === 1 && lossless
      ? lossless
      : new Blob([stripped?.write(1) ?? bytes]);
  const { pen, scaled } = await draw(source, orientation);
  const { canvas } = pen;
  try {
    const { width, height } = canvas;
    const preview = await previewOf(canvas);
    const mustTurn = orientation > 1 && type !== "image/jpeg";
    const fits =
      !scaled && !mustTurn && lossless && lossless.size <= smallBytes;
    if (!animated && !fits) {
      const file = await canvas.convertToBlob({
        type:
          type === "image/jpeg" || isOpaque(pen) ? "image/jpeg" : "image/png",
        quality: photoQuality,
      });
      if (!lossless || mustTurn || file.size < lossless.size)
        return { file, preview, media: { width, height } };
    }
    return {
      file: lossless!,
      preview,
      media: scaled ? undefined : { width, height },
    };
  } finally {
    canvas.width = canvas.height = 0; // frees its memory before the next photo
  }
}

/** Decodes a picture, and draws it upright at the size for sending. */
async function draw(source: Blob, orientation: number) {
  const full = await createImageBitmap(source);
  let small = full;
  try {
    const factor = photoScale(full.width, full.height);
    const width = Math.round(full.width * factor);
    const height = Math.round(full.height * factor);
    if (factor < 1)
      small = await createImageBitmap(full, {
        resizeWidth: width,
        resizeHeight: height,
        resizeQuality: "high",
      });
    const canvas =
      orientation > 4
        ? new OffscreenCanvas(height, width)
        : new OffscreenCanvas(width, height);
    // A canvas in main memory has no limit from the graphics card.
    const pen = canvas.getContext("2d", { willReadFrequently: true })!;
    const [a, b, c, d] = turns[orientation - 1]!;
    pen.setTransform(a, b, c, d, canvas.width / 2, canvas.height / 2);
    pen.drawImage(small, -width / 2, -height / 2, width, height);
    return { pen, scaled: factor < 1 };
  } finally {
    full.close();
    small.close();
  }
}

function isOpaque(pen: OffscreenCanvasRenderingContext2D): boolean {
  const { width, height } = pen.canvas;
  for (let top = 0; top < height; top += rowsPerRead) {
    const rows = Math.min(rowsPerRead, height - top);
    const { data } = pen.getImageData(0, top, width, rows);
    for (let at = 3; at < data.length; at += 4)
      if (data[at] !== 255) return false;
  }
  return true;
}

function previewOf(picture: OffscreenCanvas): Promise<Blob> {
  const { width, height } = picture;
  const side = Math.min(width, height);
  const canvas = new OffscreenCanvas(previewSide, previewSide);
  const pen = canvas.getContext("2d", { willReadFrequently: true })!;
  pen.imageSmoothingQuality = "high";
  const left = (width - side) / 2;
  const top = height > 2 * width ? 0 : (height - side) / 2;
  pen.drawImage(picture, left, top, side, side, 0, 0, previewSide, previewSide);
  return canvas.convertToBlob();
}
