import type { ChildProcess } from "node:child_process";
import { randomBytes } from "node:crypto";
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import net from "node:net";
import path from "node:path";
import { spawnBound } from "./spawn.js";
import { until } from "./until.js";

const jwt = createRequire(import.meta.url)("jsonwebtoken") as {
  sign(claims: object, secret: string, options: object): string;
};

/** LiveKit's server, from LIVEKIT_SERVER or PATH. */
export const liveKitProgram =
  process.env.LIVEKIT_SERVER ||
  process.env.PATH?.split(path.delimiter)
    .map((dir) => path.join(dir, "livekit-server"))
    .find(existsSync);

/** A LiveKit server on the loopback interface. */
export class LiveKit {
  readonly #secret = randomBytes(24).toString("hex");
  #port = 0;
  #child?: ChildProcess;
  /** It answers nothing. Without a STUN server, LiveKit sends its clients to those of Google and Twilio. */
  #stun?: Socket;

  /** The settings of an app that uses it. */
  get settings(): Record<string, string> {
    return {
      "livekit.url": `ws://127.0.0.1:${this.#port}`,
      "livekit.key": "test",
      "livekit.secret": this.#secret,
    };
  }

  async start(): Promise<void> {
    const port = (this.#port ||= await freePort());
    this.#stun = createSocket("udp4").bind(0, "127.0.0.1");
    await once(this.#stun, "listening");
    const config = {
      port,
      bind_addresses: ["127.0.0.1"],
      keys: { test: this.#secret },
      rtc: {
        tcp_port: 0,
        udp_port: port,
        node_ip: "127.0.0.1",
        use_external_ip: false,
        enable_loopback_candidate: true,
        ips: { includes: ["127.0.0.1/32"] },
        stun_servers: [`127.0.0.1:${this.#stun.address().port}`],
      },
    };
    const child = (this.#child = spawnBound(liveKitProgram!, [], {
      env: { LIVEKIT_CONFIG: JSON.stringify(config) },
    }));
    let said = "";
    for (const output of [child.stdout, child.stderr])
      output!.on("data", (text) => (said = (said + text).slice(-2000)));
    await once(child, "spawn");
    await until(async () => {
      if (child.exitCode !== null)
        throw new Error(`livekit-server has ended: ${said}`);
      return fetch(`http://127.0.0.1:${port}/`).then(
        (answer) => answer.ok,
        () => false,
      );
    });
  }

  async kill(): Promise<void> {
    this.#stun?.close();
    this.#stun = undefined;
    if (this.#child?.kill("SIGKILL")) await once(this.#child, "exit");
  }

  /** Calls a method of LiveKit's RoomService about one room. */
  async api<T>(
    method: string,
    body: { room: string } & Record<string, unknown>,
  ): Promise<T> {
    const video = { roomAdmin: true, room: body.room };
    const token = jwt.sign({ video }, this.#secret, {
      issuer: "test",
      expiresIn: 60,
    });
    const response = await fetch(
      `http://127.0.0.1:${this.#port}/twirp/livekit.RoomService/${method}`,
      {
        method: "POST",
        headers: {
          Authorization: `Bearer ${token}`,
          "Content-Type": "application/json",
        },
        body: JSON.stringify(body),
      },
    );
    if (!response.ok) throw new Error(`${method}: ${await response.text()}`);
    return (await response.json()) as T;
  }
}

async function freePort(): Promise<number> {
  const probe = net.createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const { port } = probe.address() as net.AddressInfo;
  await once(probe.close(), "close");
  return port;
}
