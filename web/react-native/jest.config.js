import { createRequire } from "node:module";

const require = createRequire(import.meta.url);

function project(platform) {
  const preset = require(`jest-expo/${platform}/jest-preset`);
  delete preset.watchPlugins;
  const sources = "\\.[jt]sx?$";
  const [babel, options] = preset.transform[sources];
  return {
    ...preset,
    testMatch: ["<rootDir>/test/jest/*.test.tsx"],
    resolver: "react-native-worklets/jest/resolver",
    transform: {
      ...preset.transform,
      [sources]: [
        babel,
        { ...options, presets: [require.resolve("babel-preset-expo")] },
      ],
    },
    // The Markdown parser and its many parts are ES modules.
    transformIgnorePatterns: [
      "/node_modules/(@babel|@bufbuild|@testing-library|react|react-test-renderer|ws)/",
    ],
    moduleNameMapper: {
      "^@quorate/react-native$": "<rootDir>/dist/index.js",
      "^@quorate/react-native/expo$": "<rootDir>/dist/expo/index.js",
      "^@quorate/react-native/(.*)$": "<rootDir>/dist/$1.js",
      // The hooks would find the web kit's React.
      "^(react|@babel/runtime)($|/.*)": "<rootDir>/node_modules/$1$2",
      // These let web's test cluster run in Jest.
      "^vitest$": "<rootDir>/test/jest/vitest.ts",
      "^\\./paths\\.js$": "<rootDir>/test/jest/paths.ts",
      "^(\\.{1,2}/.*)\\.js$": ["$1.js", "$1"],
      ...preset.moduleNameMapper,
    },
    setupFiles: [
      "<rootDir>/test/jest/globals.ts",
      ...preset.setupFiles,
      "react-native-gesture-handler/jestSetup",
    ],
    setupFilesAfterEnv: ["<rootDir>/test/jest/setup.ts"],
  };
}

export default {
  projects: ["ios", "android"].map(project),
  maxWorkers: 1, // one cluster at a time
  testTimeout: 180_000, // it only ends a test that hangs
};
