import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import reactHooks from "eslint-plugin-react-hooks";
import ts from "typescript-eslint";

export default defineConfig(
  {
    ignores: [
      "**/dist",
      "client/src/gen",
      "server/src/gen",
      "*/page",
      "react-native", // it has its own dependencies and configuration
      "test/packaging/types",
      "test/packaging/server",
    ],
  },
  js.configs.recommended,
  {
    files: ["test/packaging/**/*.{js,jsx}"],
    languageOptions: {
      parserOptions: { ecmaFeatures: { jsx: true } },
      globals: { require: false, process: false, test: false, expect: false },
    },
    // The plain rule does not see names that JSX uses.
    rules: { "no-unused-vars": ["error", { varsIgnorePattern: "^[A-Z]" }] },
  },
  {
    files: ["examples/**/*.{js,jsx}"],
    languageOptions: {
      parserOptions: { ecmaFeatures: { jsx: true } },
      globals: Object.fromEntries(
        "console document fetch location process Response URL URLSearchParams"
          .split(" ")
          .map((name) => [name, false]),
      ),
    },
    rules: { "no-unused-vars": ["error", { varsIgnorePattern: "^[A-Z]" }] },
  },
  {
    files: ["**/*.{ts,tsx}"],
    extends: [ts.configs.recommendedTypeChecked],
    plugins: { "react-hooks": reactHooks },
    rules: {
      "react-hooks/rules-of-hooks": "error",
      "react-hooks/exhaustive-deps": "error",
    },
    languageOptions: {
      parserOptions: {
        // One program for all files. With one for each directory, the shared types are checked five times.
        project: ["tsconfig.eslint.json", "examples/marketplace/tsconfig.json"],
        tsconfigRootDir: import.meta.dirname,
      },
    },
  },
);
