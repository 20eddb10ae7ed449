import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import net from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import readline from "node:readline";
import { afterAll, beforeAll } from "vitest";
import { program } from "./paths.js";
import { spawnBound } from "./spawn.js";
import { until } from "./until.js";

interface Node {
  name: string;
  pid: number;
  http: string;
  dir: string;
}

/** Further flags and environment variables of "quorate dev". */
interface DevOptions {
  args?: string[];
  env?: Record<string, string>;
}

/** The settings for users who name their groups and never pause. The demo, with its samples, runs without them. */
const unlimited = [
  "conversation.ids=anyone",
  ..."send write read search conversations friend-requests sign-ins background upload-bytes"
    .split(" ")
    .map((name) => `rate.${name}=0`),
].map((setting) => `--app-setting=${setting}`);

/** Three processes of "quorate dev". */
export class Cluster {
  nodes: Node[] = [];
  app = { id: "", key: "", master_key: "" };
  /** The URL of the demo. */
  chat = "";
  #dir = "";
  readonly #children: ChildProcess[] = [];

  /** Returns a cluster that runs while the tests of the calling file or suite do. */
  static forTests(options: DevOptions = {}): Cluster {
    const cluster = new Cluster();
    beforeAll(() => cluster.#start(options));
    afterAll(() => cluster.#stop());
    return cluster;
  }

  get servers(): string[] {
    return this.nodes.map((node) => node.http);
  }

  /** The directory of "quorate dev". */
  get dir(): string {
    return this.#dir;
  }

  /** Stops "quorate dev", and starts it again with the same data. */
  async startAgain(options: DevOptions): Promise<void> {
    const dev = this.#children.shift()!;
    dev.kill();
    await once(dev, "exit");
    await this.#start(options);
  }

  /** Calls the server API with the master key. */
  async admin(method: string, route: string, body: unknown): Promise<void> {
    const response = await fetch(`${this.servers[0]}/v1/${route}`, {
      method,
      headers: {
        "X-Quorate-App": this.app.id,
        Authorization: `Bearer ${this.app.master_key}`,
      },
      body: JSON.stringify(body),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} /v1/${route}: ${text}`);
  }

  /** Ends a node, and resolves when its process is gone. */
  async kill(
    name: string,
    signal: "SIGKILL" | "SIGTERM" = "SIGKILL",
  ): Promise<void> {
    const { pid } = this.#node(name);
    if (!pid) throw new Error(`${name} is dead already`);
    process.kill(pid, signal);
    await until(() => !lives(pid));
    this.#node(name).pid = 0; // another process may get the number
  }

  /** Starts a killed node again, and resolves when it serves. */
  async restart(name: string): Promise<void> {
    const node = this.#node(name);
    const child = spawnBound(
      program("quorate"),
      ["serve", "--config", path.join(node.dir, "quorate.toml")],
      { stdio: "ignore" },
    );
    this.#children.push(child);
    node.pid = child.pid!;
    await until(() =>
      fetch(`${node.http}/healthz`).then(
        (answer) => answer.ok,
        () => false,
      ),
    );
  }

  async #start({ args = [], env }: DevOptions): Promise<void> {
    this.#dir ||= mkdtempSync(path.join(tmpdir(), "quorate-web-"));
    const dev = spawnBound(
      program("quorate"),
      [
        "dev",
        "--json",
        ...(args.includes("--samples") ? [] : unlimited),
        ...args,
        "--dir",
        this.#dir,
        "--port",
        process.env.WEB_PORT ?? `${await freePorts()}`,
      ],
      {
        stdio: ["ignore", "pipe", "pipe"],
        env: {
          ...process.env,
          ...env,
          QUORATE_PROFILE: path.join(this.#dir, "profile.json"),
        },
      },
    );
    this.#children.unshift(dev);
    let said = "";
    dev.stderr!.on("data", (text) => (said += text));
    const line = await new Promise<string>((resolve, reject) => {
      readline.createInterface(dev.stdout!).once("line", resolve);
      dev
        .once("error", reject)
        .once("close", () =>
          reject(new Error(`quorate dev has ended: ${said}`)),
        );
    });
    Object.assign(this, JSON.parse(line));
  }

  async #stop(): Promise<void> {
    const running = this.#children.filter(
      (child) =>
        child.pid && child.exitCode === null && child.signalCode === null,
    );
    // Nodes that stop in order would hand their shards to each other, which takes seconds.
    for (const { pid } of this.nodes)
      if (pid && lives(pid)) process.kill(pid, "SIGKILL");
    for (const child of running) child.kill();
    await Promise.all(running.map((child) => once(child, "exit")));
    if (process.env.KEEP) console.log(`kept ${this.#dir}`);
    else rmSync(this.#dir, { recursive: true, force: true });
  }

  #node(name: string): Node {
    const node = this.nodes.find((node) => node.name === name);
    if (!node) throw new Error(`no node ${name}`);
    return node;
  }
}

function lives(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** Returns a port with thirty free ones from it on, below those of the other tests, which run meanwhile. */
async function freePorts(): Promise<number> {
  const free = (port: number) =>
    new Promise<boolean>((resolve) => {
      const probe = net.createServer().once("error", () => resolve(false));
      probe.listen(port, "127.0.0.1", () => probe.close(() => resolve(true)));
    });
  for (;;) {
    const base = 5100 + 50 * Math.floor(Math.random() * 18); // browsers refuse 5060 and 6000
    const all = await Promise.all(
      Array.from({ length: 30 }, (_, i) => free(base + i)),
    );
    if (all.every(Boolean)) return base;
  }
}
