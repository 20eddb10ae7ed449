// Runs the programs of docs/guides/tokens.md, and signs in with what they print.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { connect } from "@quorate/client";
import { beforeAll, expect, test } from "vitest";
import { WebSocket } from "ws";
import { Cluster } from "./lib/cluster.js";
import { codeBlocks, installed, shell } from "./lib/manual.js";
import { program, web } from "./lib/paths.js";

const cluster = Cluster.forTests({ args: ["--nodes=1"] });
const code = (language: string) =>
  codeBlocks("docs/guides/tokens.md").find(
    (block) => block.language === language,
  )!.code;
const pom = `<project><modelVersion>4.0.0</modelVersion><groupId>example</groupId><artifactId>token</artifactId><version>1</version><dependencies>${code("xml")}</dependencies></project>`;
let key: string;

beforeAll(async () => {
  key = await shell(`${code("sh")}printf %s "$QUORATE_KEY"`, cluster.dir, {
    PATH: `${path.dirname(program("quorate"))}:${process.env.PATH}`,
    QUORATE_PROFILE: path.join(cluster.dir, "profile.json"),
  });
});

// The libraries for Node.js and Go are dependencies of this repository. The others are downloaded once.
test.for([
  { language: "js", needs: ["node"], file: "sign.mjs", run: "node" },
  { language: "go", needs: ["go"], file: "sign.go", run: "go run" },
  {
    language: "python",
    needs: ["pip3"],
    file: "sign.py",
    install: "pip3 install --quiet --target lib PyJWT==2.10.1",
    run: "PYTHONPATH=lib python3",
  },
  {
    language: "java",
    needs: ["mvn", "javac"],
    file: "ChatToken.java",
    install: `echo '${pom}' >pom.xml; mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:2.8:copy-dependencies -DoutputDirectory=lib >&2`,
    run: "java -XX:TieredStopAtLevel=1 -cp 'lib/*'",
  },
])(
  "the token from $language signs in",
  async ({ language, needs, file, install = "", run }, { skip }) => {
    skip(!needs.every(installed), `needs ${needs.join(" and ")}`);
    const dir = path.join(
      web,
      "node_modules/.cache/token-guide",
      createHash("sha256").update(install).digest("hex"),
    );
    mkdirSync(dir, { recursive: true });
    if (!existsSync(path.join(dir, "installed")))
      await shell(`${install}\ntouch installed`, dir);
    writeFileSync(path.join(dir, file), code(language));
    const token = await shell(`${run} ${file}`, dir, {
      ...process.env,
      QUORATE_APP: cluster.app.id,
      QUORATE_KEY: key,
    });
    const client = await connect({
      servers: cluster.servers,
      app: cluster.app.id,
      token: token.trim(),
      WebSocket,
    });
    expect(client.user).toBe("tom");
    await client.close();
  },
);
