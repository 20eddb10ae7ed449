import type { ReactNode } from "react";

/** A line across the message list, for a new day or the first unread message. */
export function Divider({
  text,
  unread,
}: {
  text: string;
  unread?: boolean;
}): ReactNode {
  return (
    <div className={unread ? "qr-divider qr-unread" : "qr-divider"}>
      <span dir="auto">{text}</span>
    </div>
  );
}
