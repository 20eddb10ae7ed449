// Runs the manual's examples, each page in a new app. For one page: npx vitest run guides -t polls.md
//
// "ts" and "sh" blocks run. A "text" block right below is the expected output, in which … matches anything.
// Other blocks need <!-- not run: REASON --> or <!-- run by: TEST FILE --> above them.
// A page outside the guides takes part if it has the line <!-- examples: run -->.
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { Cluster } from "./lib/cluster.js";
import { runExamples } from "./lib/examples.js";
import { codeBlocks, installed } from "./lib/manual.js";
import { program, web } from "./lib/paths.js";
import { Reader } from "./lib/reader.js";

const docs = path.join(web, "../docs");
const pages = readdirSync(docs, { recursive: true, encoding: "utf8" }).filter(
  (page) =>
    /^(guides\/.*|concepts|faq|access|reference\/server-api)\.md$/.test(page) ||
    (page.endsWith(".md") &&
      /^<!-- examples: run -->$/m.test(
        readFileSync(path.join(docs, page), "utf8"),
      )),
);

describe.runIf(["curl", "jq"].every(installed))("examples", () => {
  const cluster = Cluster.forTests({ args: ["--nodes=1"] });

  /** Follows "Run the examples" in a stand-in for the clone, and returns the terminal's variables. */
  async function setUp(): Promise<NodeJS.ProcessEnv> {
    const page = "docs/guides/local-cluster.md";
    const [, module, newApp] = codeBlocks(page);
    const clone = mkdtempSync(path.join(cluster.dir, "clone-"));
    const dir = path.join(clone, "data/examples");
    mkdirSync(dir, { recursive: true });
    symlinkSync(path.dirname(program("quorate")), path.join(clone, "bin"));
    symlinkSync(cluster.dir, path.join(clone, "data/dev"));
    symlinkSync(path.join(web, "node_modules"), path.join(dir, "node_modules"));
    writeFileSync(path.join(dir, "quorate.mjs"), module!.code);
    // curl shows no progress meter if it prints to a terminal. Before a pipe, an example needs -s.
    writeFileSync(path.join(dir, ".curlrc"), "silent\nshow-error\n");
    const reader = new Reader(page, {
      PATH: process.env.PATH,
      PWD: dir,
      CURL_HOME: dir,
    });
    await reader.type(newApp!.code);
    return reader.env;
  }

  for (const page of pages)
    test(page, async () => runExamples(`docs/${page}`, await setUp()));

  test.for([
    ["~sh\nfalse\n~", ":1: it failed"],
    ["~sh\nfalse | cat\n~", ":1: it failed"],
    ["~sh\nsleep 600 &\n~\n~sh\nfalse\n~", ":4: it failed"],
    ["~ts\n~\n~ts\nthrow 1;\n~", ":3: it failed"],
    ["~sh\necho abc\n~\n\n~text\na…b\n~", ":1: it printed\nabc"],
    ["~sh\ncurl -d {} $QUORATE_URL/v1/history\n~", ":1: it printed"],
    ["- a\n  ~json\n  {}\n  ~", ":2: put <!-- not run"],
    ["<!-- run by: gone.ts -->\n~go\n~", ":2: there is no file"],
  ])("a faulty page fails: %j", async ([text, error]) => {
    const page = path.join(cluster.dir, "faulty.md");
    writeFileSync(page, text!.replaceAll("~", "```"));
    await expect(runExamples(page, await setUp())).rejects.toThrow(
      page + error,
    );
  });
});
