import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { Cluster } from "./lib/cluster.js";
import { installed, shell } from "./lib/manual.js";
import { web } from "./lib/paths.js";

describe.runIf(installed("openapi-python-client"))(
  "a generated Python client",
  () => {
    const cluster = Cluster.forTests({ args: ["--nodes=1"] });

    test("fault 15: it sends text as any user, and gets lists and named enums", async () => {
      const dir = mkdtempSync(path.join(tmpdir(), "quorate-python-"));
      onTestFinished(() => rmSync(dir, { recursive: true }));
      copyFileSync(
        path.join(web, "test/python/back_end.py"),
        path.join(dir, "back_end.py"),
      );
      writeFileSync(path.join(dir, "config.yaml"), "post_hooks: []"); // no formatter
      // The generator's own environment has the libraries that its clients need.
      const output = await shell(
        `openapi-python-client generate --url "$SERVER/v1/openapi.json" --meta none --output-path quorate --config config.yaml --fail-on-warning
      "$(dirname "$(realpath "$(command -v openapi-python-client)")")/python" back_end.py`,
        dir,
        {
          ...process.env,
          SERVER: cluster.servers[0],
          APP: cluster.app.id,
          MASTER_KEY: cluster.app.master_key,
        },
      );
      expect(output).toMatch(/^ok$/m);
    });

    test.runIf(installed("ruff"))("its test program passes ruff", async () => {
      expect(await shell("ruff check --no-cache test/python", web)).toContain(
        "All checks passed",
      );
    });
  },
);
