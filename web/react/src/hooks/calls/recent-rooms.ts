import { useCallback, useEffect } from "react";
import { useRights } from "../people/rights.js";
import { useSession } from "../provider.js";
import { useRequest } from "../resource.js";

/** A live room that the user has visited. */
export interface RecentRoom {
  id: string;
  /** Its name at the last visit. */
  name: string;
}

const key = "rooms";
const maxRooms = 5;

/** Lists the last five live rooms that the user has visited on this device, newest first. Rooms are not in the chat list. */
export function useRecentRooms(): readonly RecentRoom[] {
  const { records } = useSession();
  const read = useCallback(() => records.get<RecentRoom[]>(key), [records]);
  return useRequest(read).value ?? [];
}

/** Adds a room to those of `useRecentRooms`. */
export function useRememberRoom(id: string): void {
  const { records, report } = useSession();
  const name = useRights(id).info?.name;
  useEffect(() => {
    if (name === undefined) return;
    records
      .get<RecentRoom[]>(key)
      .then((rooms = []) => {
        const others = rooms.filter((room) => room.id !== id);
        return records.set(key, [{ id, name }, ...others].slice(0, maxRooms));
      })
      .catch(report);
  }, [records, report, id, name]);
}
