import { time } from "../format.js";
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

/** The findings of "quorate doctor". */
export function Doctor() {
  const query = useQuery<{ findings: Finding[] }>("/v1/cluster/doctor", {
    body: {},
    every: 60_000,
  });
  return (
    <Card title="Findings" help={query.at && `Checked at ${time(query.at)}.`}>
      <Loaded query={query}>
        {({ findings }) => (
          <Table
            rows={worstFirst(findings, (f) => ({ tone: tones[f.level] }))}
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
