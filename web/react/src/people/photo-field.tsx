import { useEffect, useRef, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { useAction } from "../hooks/people/action.js";
import type { AvatarProps } from "../props.js";
import { Button, ErrorNote } from "./form.js";

const sidePixels = 320;

/** Returns the middle square of a picture as a small JPEG, without its metadata. */
async function crop(file: Blob): Promise<Blob | null> {
  const image = await createImageBitmap(file);
  const side = Math.min(image.width, image.height);
  const canvas = document.createElement("canvas");
  const size = (canvas.width = canvas.height = Math.min(side, sidePixels));
  const pen = canvas.getContext("2d")!;
  pen.fillStyle = "#fff";
  pen.fillRect(0, 0, size, size);
  pen.imageSmoothingQuality = "high";
  const [left, top] = [(image.width - side) / 2, (image.height - side) / 2];
  pen.drawImage(image, left, top, side, side, 0, 0, size, size);
  image.close();
  return new Promise((resolve) => canvas.toBlob(resolve, "image/jpeg", 0.88));
}

/** Shows a photo, and replaces or removes it. The cluster stores only its URL, so a new one needs the root's `uploadAvatar`. */
export function PhotoField({
  onChange,
  ...avatar
}: AvatarProps & { onChange: (url: string) => void }): ReactNode {
  const { strings, Avatar, uploadAvatar } = useConfig();
  const { busy, error, run } = useAction();
  const input = useRef<HTMLInputElement>(null);
  // The form must not be saved without the photo that is on its way.
  useEffect(
    () => input.current?.setCustomValidity(busy ? strings.loading : ""),
    [busy, strings],
  );
  if (!uploadAvatar && !avatar.url) return null;
  const upload = async (file: File) => {
    const photo = await crop(file).catch(() => null);
    if (!photo) throw new Error(strings.notAPhoto);
    onChange(await uploadAvatar!(photo));
  };
  return (
    <>
      <div className="qr-photo-field">
        <Avatar {...avatar} />
        {uploadAvatar && (
          <Button disabled={busy} onClick={() => input.current!.click()}>
            {busy ? strings.loading : strings.choosePhoto}
          </Button>
        )}
        {avatar.url && (
          <Button onClick={() => onChange("")}>{strings.remove}</Button>
        )}
        <input
          ref={input}
          type="file"
          accept="image/*"
          className="qr-sr-only"
          aria-hidden
          tabIndex={-1}
          onChange={({ target }) => {
            const file = target.files?.[0];
            target.value = "";
            if (file) run(() => upload(file));
          }}
        />
      </div>
      <ErrorNote error={error} />
    </>
  );
}
