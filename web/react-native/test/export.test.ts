// Builds apps from the packed packages, outside the checkout. It installs from the npm registry.
import {
  cpSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { codeBlocks, shell } from "../../test/lib/manual.js";
import { web } from "../../test/lib/paths.js";

const kit = path.join(web, "react-native");
const home = mkdtempSync(path.join(tmpdir(), "quorate-export-"));
const app = path.join(home, "app");
// "npm run" and Vitest set variables that an app's developer does not have.
const env = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^(npm_|NODE_ENV|NODE_PATH)/.test(name),
  ),
) as NodeJS.ProcessEnv;
const hermesMagic = "c61fbc03c103191f";
const timeout = 900_000;

beforeAll(async () => {
  await shell(
    `npm pack --silent --pack-destination ${home} ./client ./react ./react-native`,
    web,
    env,
  );
  cpSync(path.join(kit, "example"), app, {
    recursive: true,
    filter: (file) => !/metro\.config\.js$|\.expo$/.test(file),
  });
  await shell(
    "npm install --no-audit --no-fund --ignore-scripts --prefer-offline ../quorate-*.tgz",
    app,
    env,
  );
}, timeout);
afterAll(() => rmSync(home, { recursive: true, force: true }));

/** Exports the app, and returns the files of which each platform's bytecode was made. */
async function exportApp(platforms: string[]): Promise<string[][]> {
  const flags = platforms.map((one) => `--platform ${one}`).join(" ");
  await shell(
    `${kit}/test/offline.sh npx expo export --source-maps ${flags}`,
    app,
    env,
  );
  return platforms.map((platform) => {
    const dir = path.join(app, "dist/_expo/static/js", platform);
    const bundle = path.join(
      dir,
      readdirSync(dir).find((name) => name.endsWith(".hbc"))!,
    );
    expect(readFileSync(bundle).toString("hex", 0, 8)).toBe(hermesMagic);
    return (
      JSON.parse(readFileSync(`${bundle}.map`, "utf8")) as { sources: string[] }
    ).sources;
  });
}

test(
  "the example builds for iOS and Android, without the HTML kit",
  { timeout },
  async () => {
    for (const sources of await exportApp(["ios", "android"])) {
      expect(sources).toContainEqual(
        expect.stringContaining("@quorate/react-native/dist/messenger.js"),
      );
      expect(
        sources.filter((file) =>
          /node_modules\/(react-dom|virtua|react-markdown|yet-another)|\.css$|\.dom\.js$/.test(
            file,
          ),
        ),
      ).toEqual([]);
      const shared = sources.filter((file) => file.includes("@quorate/react/"));
      expect(shared.length).toBeGreaterThan(50);
      const html = shared.filter((file) =>
        /jsx-runtime|createElement\(\s*"|qr-/.test(
          readFileSync(path.join(app, file), "utf8"),
        ),
      );
      expect(html).toEqual([]);
      // A second copy would have its own contexts.
      expect(
        sources.filter((file) => /@quorate\/.*\/cjs\//.test(file)),
      ).toEqual([]);
    }
  },
);

test(
  "the guide's app builds, and with one adapter it has only that module",
  { timeout },
  async () => {
    const { code } = codeBlocks("docs/guides/react-native.md").find(
      ({ code }) => code.includes("<Messenger"),
    )!;
    const all = 'import { expoAdapters } from "@quorate/react-native/expo";';
    expect(code).toContain(all);
    writeFileSync(
      path.join(app, "app.tsx"),
      code.replace(
        all,
        'import { storage } from "@quorate/react-native/expo/storage"; const expoAdapters = { storage };',
      ),
    );
    const [sources] = await exportApp(["android"]);
    expect(sources).toContainEqual(expect.stringContaining("expo-sqlite"));
    expect(
      sources!.filter((file) =>
        /expo-(audio|image|document|notifications|network|clipboard)/.test(
          file,
        ),
      ),
    ).toEqual([]);
  },
);
