import type { Info } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Dialog } from "../dialog.js";
import { GroupLabel } from "../find/found-row.js";
import { SearchField } from "../find/search-field.js";
import { useDirectory } from "../hooks/discover/directory.js";
import { PagedList } from "../paged-list.js";
import type { DirectoryProps } from "./props.js";

export function Directory({ onJoined, onClose }: DirectoryProps): ReactNode {
  const { strings, JoinDialog } = useConfig();
  const [query, setQuery] = useState("");
  const [chosen, choose] = useState<Info>();
  const groups = useDirectory(query);
  return (
    <Dialog
      label={strings.directory}
      className="qr-people-dialog qr-discover"
      onClose={onClose}
    >
      <SearchField label={strings.nameOrId} value={query} onChange={setQuery} />
      <PagedList
        {...groups}
        label={strings.directory}
        empty={query ? strings.nothingFound : strings.emptyDirectory}
        keyOf={({ id }) => id}
      >
        {(info) => (
          <button type="button" className="qr-row" onClick={() => choose(info)}>
            <GroupLabel info={info} query={query} />
          </button>
        )}
      </PagedList>
      {chosen && (
        <JoinDialog
          conversation={chosen.id}
          info={chosen}
          onJoined={(id) => {
            onClose();
            onJoined?.(id);
          }}
          onClose={() => choose(undefined)}
        />
      )}
    </Dialog>
  );
}
