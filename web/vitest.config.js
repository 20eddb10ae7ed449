import path from "node:path";
import process from "node:process";
import { defineConfig } from "vitest/config";

export default defineConfig({
  resolve: {
    alias: {
      "@quorate/client": path.join(import.meta.dirname, "client/src/index.ts"),
    },
  },
  test: {
    include: ["test/**/*.test.{ts,tsx}"],
    fileParallelism: false, // one cluster at a time
    // Tests wait for what they expect. These only end a test that hangs.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    // WAIT=8000 lets a failing test end sooner, while you work on it.
    expect: {
      poll: { timeout: Number(process.env.WAIT ?? 60_000), interval: 50 },
    },
  },
});
