import { useState } from "react";
import { count, time } from "../format.js";
import { useQuery } from "../query.js";
import { Card } from "../ui/card.js";
import { Badge, Loaded } from "../ui/notice.js";
import { Table } from "../ui/table.js";
import { worstFirst } from "./status.js";

const tones = {
  ok: "good",
  fixed: "good",
  warning: "warn",
  problem: "bad",
} as const;

interface Finding {
  level: keyof typeof tones;
  check: string;
  node?: string;
  text: string;
  advice?: string;
}

/** The findings of "quorate doctor". Those of a large cluster are grouped by cause and zone at first. */
export function Doctor() {
  const query = useQuery<{ findings: Finding[]; summary?: Finding[] }>(
    "/v1/cluster/doctor",
    {
      body: {},
      every: 60_000,
    },
  );
  const [all, setAll] = useState(false);
  const { findings = [], summary = findings } = query.data ?? {};
  return (
    <Card
      title="Findings"
      help={query.at && `Checked at ${time(query.at)}.`}
      actions={
        summary.length < findings.length && (
          <button onClick={() => setAll(!all)}>
            {all ? "Group by cause" : `Show all ${count(findings.length)}`}
          </button>
        )
      }
    >
      <Loaded query={query}>
        {() => (
          <Table
            rows={worstFirst(all ? findings : summary, (f) => ({
              tone: tones[f.level],
            }))}
            empty="No findings."
            columns={{
              Result: (f) => <Badge tone={tones[f.level]}>{f.level}</Badge>,
              Check: (f) => f.check,
              Node: (f) => f.node ?? "–",
              Finding: (f) => (
                <>
                  {f.text || "Nothing found"}
                  <small>{f.advice}</small>
                </>
              ),
            }}
          />
        )}
      </Loaded>
    </Card>
  );
}
