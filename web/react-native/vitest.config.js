import { defineConfig } from "vitest/config";
import web from "../vitest.config.js";

export default defineConfig({
  test: {
    ...web.test,
    projects: undefined,
    include: ["test/**/*.test.ts"],
  },
});
