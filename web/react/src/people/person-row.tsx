import { Online, type Person } from "@quorate/client";
import type { ReactNode } from "react";
import { useConfig } from "../config.js";
import { usePerson } from "../hooks/people.js";
import { useNavigation } from "../navigation.js";

/** A user in a list. It opens their profile, and has `children` at its end. */
export function PersonRow({
  user,
  person: loaded,
  name: given,
  detail,
  className = "",
  children,
}: {
  user: string;
  /** What the list knows of them, until their profile is watched. */
  person?: Person;
  /** A nickname or a remark. */
  name?: string;
  /** Default: the id, if it is not the name. */
  detail?: string;
  className?: string;
  children?: ReactNode;
}): ReactNode {
  const { Avatar } = useConfig();
  const { openProfile } = useNavigation();
  const person = usePerson(user) ?? loaded;
  const name = given || person?.profile?.name || user;
  const second = detail || (name !== user && user);
  return (
    <div className={`qr-person ${className}`}>
      <button
        type="button"
        className="qr-row"
        onClick={() => openProfile?.(user)}
      >
        <Avatar
          id={user}
          name={name}
          url={person?.profile?.avatar}
          online={person?.presence?.online === Online.YES}
        />
        <span className="qr-row-body">
          <b dir="auto">{name}</b>
          {second && <small dir="auto">{second}</small>}
        </span>
      </button>
      {children}
    </div>
  );
}
