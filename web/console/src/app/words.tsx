import { count } from "../format.js";
import { useQuery } from "../query.js";
import { Action } from "../ui/action.js";
import { Card } from "../ui/card.js";
import { Field, useFilter } from "../ui/form.js";
import { Loaded } from "../ui/notice.js";
import { Table } from "../ui/table.js";

type Lists = Record<string, string[] | null>;

const path = "/v1/app/words";

/** The three word lists of an app. */
export function Words() {
  return (
    <Loaded query={useQuery<Lists>(path)}>
      {(lists) => (
        <>
          <List
            name="replace"
            title="Replace"
            help="These words are masked in messages."
            words={lists.replace ?? []}
          />
          <List
            name="refuse"
            title="Refuse"
            help="Messages with these words are not sent."
            words={lists.refuse ?? []}
          />
          <List
            name="report"
            title="Report"
            help="Messages with these words are sent, and queued for review."
            words={lists.report ?? []}
          />
        </>
      )}
    </Loaded>
  );
}

function List({
  name,
  title,
  help,
  words,
}: {
  name: string;
  title: string;
  help: string;
  words: string[];
}) {
  const [filter, matches] = useFilter("Find a word");
  const text = words.join("\n");
  return (
    <Card
      title={title}
      help={`${help} Words: ${count(words.length)}.`}
      actions={
        <>
          {words.length > 0 && filter}
          <Action
            label="Edit"
            title={`Edit the list “${title}”`}
            confirm="Save"
            run={async (api, values) => {
              const latest = (await api.call<Lists>("GET", path))[name] ?? [];
              if (latest.join("\n") !== text)
                throw new Error(
                  "Somebody else changed this list. Copy your changes, and open it again.",
                );
              await api.call("PATCH", path, {
                [name]: values("words")
                  .split("\n")
                  .map((w) => w.trim())
                  .filter(Boolean),
              });
            }}
          >
            <Field
              label="Words"
              name="words"
              rows={14}
              defaultValue={text}
              help="One word or phrase on each line. This replaces the whole list."
            />
          </Action>
        </>
      }
    >
      <Table
        rows={words.filter((w) => matches(w))}
        empty="No words."
        columns={{ Word: (w) => w }}
      />
    </Card>
  );
}
