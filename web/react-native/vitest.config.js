import { defineConfig } from "vitest/config";
import web from "../vitest.config.js";

export default defineConfig({
  test: {
    ...web.test,
    projects: undefined,
    hookTimeout: 600_000, // Metro starts without a cache
    include: ["test/**/*.test.ts"],
  },
});
