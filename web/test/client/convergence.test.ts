// Live views equal a fresh read: after random operations, every view, store and unread total
// converges to what the cluster answers to a new client.
//
// WEB_SEEDS=n runs n seeds, starting at WEB_SEED. A seed fixes the operations, but not their timing.
import { codeOf, type Client } from "@quorate/client";
import { expect, test, vi } from "vitest";
import { compareStore, compareViews } from "./convergence/compare.js";
import { draw, weighted } from "./convergence/operations.js";
import { Run } from "./convergence/run.js";
import { isDenied, type Screen } from "./convergence/screen.js";
import { Cluster } from "../lib/cluster.js";
import { until } from "../lib/until.js";

const { WEB_SEED = "1", WEB_SEEDS = "3" } = process.env;
const seeds = Array.from(
  { length: Number(WEB_SEEDS) },
  (_, i) => Number(WEB_SEED) + i,
);
const stepsPerRound = 70;
/** The slow operation of each round. */
const rounds = ["send", "retention", "erase"];

const cluster = Cluster.forTests({
  args: ["--app-setting=messages.retention-grace=0s"],
});

/** Waits until a comparison holds for every screen. If it never does, it throws the last difference. */
async function converges(
  run: Run,
  compare: (screen: Screen, fresh: Client) => Promise<void>,
): Promise<void> {
  for (const { id, screen } of run.users) {
    if (!screen) continue;
    const fresh = await run.connect(id);
    try {
      await vi.waitFor(() => compare(screen, fresh), {
        interval: 200,
        timeout: 60_000,
      });
    } finally {
      await fresh.close();
    }
    expect(screen.errors).toEqual([]);
  }
}

/** Reconnects all screens, and waits for what is due to expire. */
async function quiesce(run: Run): Promise<void> {
  for (const screen of run.screens) screen.network.restore();
  await until(() => run.screens.every(({ client }) => client.node));
  for (const { id, temporary } of run.talks)
    if (temporary)
      await until(() =>
        run.app
          .conversation(id)
          .info()
          .then(() => false, isDenied),
      );
}

async function playRound(
  run: Run,
  round: number,
  log: string[],
): Promise<void> {
  const names = Array.from({ length: stepsPerRound }, () =>
    run.random.pick(weighted),
  );
  // Near the end, where few later operations can hide its effects.
  names.splice(-run.random.below(10) - 1, 0, rounds[round]!);
  for (const name of names) {
    const { description, perform } = await draw(run, name, log.length);
    const outcome = await perform().then(
      () => "done",
      (error: unknown) => {
        const code = codeOf(error);
        if (!code || code === "internal") throw error;
        return code;
      },
    );
    log.push(`${description}: ${outcome}`);
  }
}

test.concurrent.for(seeds)(
  "seed %i",
  async (seed, { onTestFailed, onTestFinished }) => {
    const run = new Run(cluster, seed);
    const log: string[] = [];
    onTestFailed(() => console.log(log.join("\n")));
    onTestFinished(() => run.close());
    await run.start();
    for (const round of rounds.keys()) {
      await playRound(run, round, log);
      await quiesce(run);
      await converges(run, (screen, fresh) =>
        compareViews(screen, fresh, run.ids),
      );
    }
    // A timeline that is not open is checked when the client connects.
    for (const { network } of run.screens) network.cut();
    await quiesce(run);
    const conversations = run.talks.map(({ id }) => id);
    await converges(run, async (screen, fresh) => {
      await compareStore(screen, fresh, conversations);
      await compareViews(screen, fresh, run.ids);
    });
    // If most operations were refused, the comparisons would prove little.
    const done = log.filter((line) => line.endsWith(": done"));
    expect(done.length).toBeGreaterThan(log.length / 2);
  },
);
