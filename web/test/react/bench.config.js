import base from "../../vitest.config.js";

export default {
  ...base,
  test: {
    ...base.test,
    projects: undefined,
    include: ["test/react/*.bench.ts"],
    testTimeout: 900_000,
  },
};
