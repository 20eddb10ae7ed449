// The scenarios of test/features in Node, against a cluster. ../features.test.ts runs them in Chromium.
import { test } from "vitest";
import { WebSocket } from "ws";
import * as features from "../features/index.js";
import { Cluster } from "../lib/cluster.js";

const cluster = Cluster.forTests({
  args: ["--app-setting=messages.retention-grace=0s"],
});

for (const name of features.names)
  test(name, () =>
    features.run(name, {
      servers: cluster.servers,
      app: cluster.app,
      WebSocket,
    }),
  );
