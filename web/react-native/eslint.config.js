import { defineConfig } from "eslint/config";
import web from "../eslint.config.js";

export default defineConfig(
  { ignores: ["dist"] },
  web,
  {
    files: ["**/*.{ts,tsx}"],
    languageOptions: {
      parserOptions: {
        project: "test/tsconfig.json",
        tsconfigRootDir: import.meta.dirname,
      },
    },
  },
  {
    // Jest's `expect` takes mocked methods, and never calls them.
    files: ["test/jest/**"],
    rules: { "@typescript-eslint/unbound-method": "off" },
  },
  {
    files: ["example/*.js"],
    languageOptions: {
      sourceType: "commonjs",
      globals: { __dirname: false, __filename: false },
    },
  },
);
