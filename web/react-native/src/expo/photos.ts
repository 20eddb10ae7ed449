import type { Attachment } from "@quorate/client";
import { photoQuality, photoScale, renamed } from "@quorate/react/internal";
import { ImageManipulator, SaveFormat } from "expo-image-manipulator";
import {
  launchCameraAsync,
  launchImageLibraryAsync,
  requestCameraPermissionsAsync,
  type ImagePickerAsset,
  type ImagePickerResult,
} from "expo-image-picker";
import { PermissionError, type PhotoAdapter } from "../adapters.js";
import { sourceOfUri } from "./file-source.js";

/** Scales a large photo, and converts one that other devices may not show, such as HEIC. */
async function attachmentOf(asset: ImagePickerAsset): Promise<Attachment> {
  const { uri, width, height, mimeType = "" } = asset;
  const name = asset.fileName ?? uri.slice(uri.lastIndexOf("/") + 1);
  const scale = photoScale(width, height);
  const portable = /^image\/(jpeg|png|webp)$/.test(mimeType);
  if (mimeType === "image/gif" || (portable && scale === 1))
    return { file: sourceOfUri(uri, name, mimeType), media: { width, height } };
  const context = ImageManipulator.manipulate(uri);
  try {
    if (scale < 1) context.resize({ width: Math.round(width * scale) });
    const image = await context.renderAsync();
    const format = mimeType === "image/png" ? SaveFormat.PNG : SaveFormat.JPEG;
    const saved = await image
      .saveAsync({ format, compress: photoQuality })
      .finally(() => image.release());
    const type = `image/${format}`;
    return {
      file: sourceOfUri(saved.uri, renamed(name, type), type),
      media: { width: saved.width, height: saved.height },
    };
  } finally {
    context.release();
  }
}

/** One at a time, since a decoded photo may take 200 MB. */
async function attachmentsOf({
  assets,
}: ImagePickerResult): Promise<Attachment[]> {
  const all = [];
  for (const asset of assets ?? []) all.push(await attachmentOf(asset));
  return all;
}

/** The system's photo picker and camera, from `expo-image-picker`, `expo-image-manipulator` and `expo-file-system`. */
export const photos: PhotoAdapter = {
  // The system's picker needs no permission.
  pick: () =>
    launchImageLibraryAsync({
      allowsMultipleSelection: true,
      orderedSelection: true,
    }).then(attachmentsOf),
  async take() {
    if (!(await requestCameraPermissionsAsync()).granted)
      throw new PermissionError("camera");
    return attachmentsOf(await launchCameraAsync());
  },
};
