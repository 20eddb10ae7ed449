import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { codeBlocks, shell } from "./manual.js";

/** Follows a page of the manual as its reader would: types its commands into one terminal, and saves its files. */
export class Reader {
  readonly #page: string;
  #env: NodeJS.ProcessEnv;
  #vite?: ChildProcess;
  /** The address that Vite has printed. */
  url = "";

  constructor(page: string, env: NodeJS.ProcessEnv & { PWD: string }) {
    this.#page = page;
    this.#env = env;
  }

  /** The terminal's directory. */
  get dir(): string {
    return this.#env.PWD!;
  }

  /** The terminal's variables. */
  get env(): NodeJS.ProcessEnv {
    return this.#env;
  }

  /** Follows the sections whose headings match. */
  async follow(headings: RegExp): Promise<void> {
    for (const { heading, language, code } of codeBlocks(this.#page)) {
      if (!headings.test(heading)) continue;
      if (code === "npx vite\n") await this.#serve(code);
      else if (language === "sh") await this.type(code);
      else
        writeFileSync(
          path.join(this.dir, /^(?:\/\/|<!--) (\S+)/.exec(code)![1]!),
          code,
        );
    }
  }

  /** Runs commands, keeps the directory and the variables that they leave, and returns their output. */
  async type(commands: string): Promise<string> {
    const [output, ...variables] = (
      await shell(`${commands}\nprintf '\\0'; env -0`, this.dir, this.#env)
    ).split("\0");
    this.#env = Object.fromEntries(
      variables
        .filter(Boolean)
        .map((pair) => pair.split(/=(.*)/s, 2) as [string, string]),
    );
    return output!;
  }

  /** Presses Ctrl-C. */
  async interrupt(): Promise<void> {
    if (!this.#vite) return;
    process.kill(-this.#vite.pid!, "SIGINT");
    await once(this.#vite, "close");
  }

  async #serve(command: string): Promise<void> {
    const vite = spawn(command, {
      cwd: this.dir,
      // Unless CI is "true", Vite exits when its input closes, so it does not outlive an interrupted run.
      env: { ...this.#env, CI: "" },
      shell: true,
      detached: true,
    });
    this.#vite = vite;
    let output = "";
    this.url = await new Promise((resolve, reject) => {
      vite.stderr.on("data", (text) => (output += text));
      vite.stdout.on("data", (text) => {
        const url = /http:\/\/127\.0\.0\.1:\d+\//.exec((output += text));
        if (url) resolve(url[0]);
      });
      vite.once("close", () => {
        this.#vite = undefined;
        reject(new Error(`Vite has ended: ${output}`));
      });
    });
  }
}
