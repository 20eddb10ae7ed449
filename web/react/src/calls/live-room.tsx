import { useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Dialog } from "../dialog.js";
import { useLiveRoom, useViewers } from "../hooks/calls/live-room.js";
import { useRememberRoom } from "../hooks/calls/recent-rooms.js";
import { Icon } from "../icon.js";
import { useNavigation } from "../navigation.js";
import { PagedList } from "../paged-list.js";
import type { LiveRoomBarProps, ViewersProps } from "./props.js";

/** A live room's number of viewers, and its likes. */
export function LiveRoomBar({ conversation }: LiveRoomBarProps): ReactNode {
  const { strings, Viewers } = useConfig();
  const { viewers, likes, like, error } = useLiveRoom(conversation);
  useRememberRoom(conversation);
  const [listing, setListing] = useState(false);
  // The message list says why the room is closed to the user.
  if (error) return null;
  return (
    <div className="qr-room-bar">
      <b className="qr-room-live">{strings.roomLive}</b>
      {viewers !== undefined && (
        <button
          type="button"
          className="qr-chip"
          aria-haspopup="dialog"
          onClick={() => setListing(true)}
        >
          <Icon name="members" />
          <span>{strings.roomViewerCount(viewers)}</span>
        </button>
      )}
      {(like || likes !== undefined) && (
        <button
          type="button"
          className="qr-chip qr-room-like"
          disabled={!like}
          onClick={like}
        >
          <Icon
            name="roomLike"
            label={like ? strings.roomLike : strings.roomLikes}
          />
          <span>{likes ?? 0}</span>
          {likes !== undefined && <Hearts total={likes} />}
        </button>
      )}
      {listing && (
        <Viewers
          conversation={conversation}
          onClose={() => setListing(false)}
        />
      )}
    </div>
  );
}

const maxHearts = 6;

/** One heart floats away whenever the total grows, however much. */
function Hearts({ total }: { total: number }): ReactNode {
  const [seen, setSeen] = useState({ total, count: 0 });
  if (total !== seen.total)
    setSeen({ total, count: seen.count + Number(total > seen.total) });
  return Array.from({ length: Math.min(seen.count, maxHearts) }, (_, i) => {
    const nth = Math.max(seen.count - maxHearts, 0) + i;
    return (
      <i key={nth} className="qr-room-heart" data-path={nth % 3}>
        <Icon name="roomLike" />
      </i>
    );
  });
}

/** A dialog with a live room's viewers. */
export function Viewers({ conversation, onClose }: ViewersProps): ReactNode {
  const { strings, Avatar, MemberMenu } = useConfig();
  const { openProfile } = useNavigation();
  const viewers = useViewers(conversation);
  return (
    <Dialog
      label={strings.roomViewers}
      className="qr-call-list"
      onClose={onClose}
    >
      <PagedList
        {...viewers}
        label={strings.roomViewers}
        empty={strings.roomNoViewers}
        keyOf={(viewer) => viewer.user}
      >
        {({ user, name, avatar }) => {
          const content = (
            <>
              <Avatar id={user} name={name || user} url={avatar} />
              <span className="qr-row-body">
                <b dir="auto">{name || user}</b>
              </span>
            </>
          );
          const row = openProfile ? (
            <button
              type="button"
              className="qr-row"
              onClick={() => {
                onClose();
                openProfile(user);
              }}
            >
              {content}
            </button>
          ) : (
            <div className="qr-row">{content}</div>
          );
          return (
            <div className="qr-person">
              {row}
              <MemberMenu conversation={conversation} user={user} />
            </div>
          );
        }}
      </PagedList>
    </Dialog>
  );
}
