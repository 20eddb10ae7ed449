import type { Element } from "@quorate/client";
import type { ReactNode } from "react";
import { useConfig } from "../config.js";
import type { AlbumProps } from "./props.js";

/** Returns the elements that an `Album` shows: the photos, if there are several. */
export function albumOf(elements: readonly Element[]): Element[] {
  const photos = elements.filter(({ what }) => what.case === "image");
  return photos.length > 1 ? photos : [];
}

/** The photos of a message, as a grid. */
export function Album({ conversation, message }: AlbumProps): ReactNode {
  const { Attachment } = useConfig();
  return (
    <div className="qr-album">
      {albumOf(message.elements).map((element, i) => (
        <Attachment
          key={i}
          conversation={conversation}
          element={element}
          message={message}
        />
      ))}
    </div>
  );
}
