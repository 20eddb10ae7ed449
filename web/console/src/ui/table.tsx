import { useState, type ReactNode } from "react";
import { count } from "../format.js";

/** How many rows a table shows, and a request asks for. */
export const pageSize = 25;

interface TableProps<T> {
  rows: T[] | undefined | null;
  /** The cell of each column, by its heading. "Actions" is aligned to the end. */
  columns: Record<string, (row: T) => ReactNode>;
  empty: string;
}

/** A table that shows a page of its rows at a time. */
export function Table<T>({ rows, columns, empty }: TableProps<T>) {
  const [wanted, setPage] = useState(0);
  if (!rows?.length) return <p className="empty">{empty}</p>;
  const last = Math.ceil(rows.length / pageSize) - 1;
  const page = Math.min(wanted, last);
  const first = page * pageSize;
  const shown = rows.slice(first, first + pageSize);
  return (
    <>
      <div className="scroll" tabIndex={0}>
        <table>
          <thead>
            <tr>
              {Object.keys(columns).map((name) => (
                <th key={name} data-column={name}>
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {shown.map((row, i) => (
              <tr key={first + i}>
                {Object.entries(columns).map(([name, cell]) => (
                  <td key={name} data-column={name}>
                    <div>{cell(row)}</div>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <Pager
        label={`${count(first + 1)}–${count(first + shown.length)} of ${count(rows.length)}`}
        previous={page > 0 ? () => setPage(page - 1) : undefined}
        next={page < last ? () => setPage(page + 1) : undefined}
      />
    </>
  );
}

function Pager({
  label,
  previous,
  next,
}: {
  label: string;
  previous?: () => void;
  next?: () => void;
}) {
  return (
    (previous ?? next) && (
      <div className="row pager">
        <span className="muted">{label}</span>
        <button disabled={!previous} onClick={previous}>
          Previous
        </button>
        <button disabled={!next} onClick={next}>
          Next
        </button>
      </div>
    )
  );
}

/** Pages through a list on the server. `pager` renders the buttons, given the next page's cursor. */
export function useCursor<C = string>(): [
  cursor: C | undefined,
  pager: (next: C | undefined) => ReactNode,
] {
  const [trail, setTrail] = useState<C[]>([]);
  return [
    trail.at(-1),
    (next) => (
      <Pager
        label={`Page ${trail.length + 1}`}
        previous={trail.length ? () => setTrail(trail.slice(0, -1)) : undefined}
        next={next ? () => setTrail([...trail, next]) : undefined}
      />
    ),
  ];
}
