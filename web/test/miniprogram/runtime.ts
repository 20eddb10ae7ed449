// The JavaScript runtime of a mini program, as WeChat documents it: ECMAScript without eval, timers,
// console, CommonJS modules, and `wx` or `uni`. It has no web API.
import { readFileSync } from "node:fs";
import vm from "node:vm";
import { Phone, type PhoneOptions } from "./phone.js";

/** One start of a mini program. */
export class Runtime {
  readonly phone: Phone;
  /** What the program has written to the console. */
  readonly logged: string[] = [];
  readonly context: vm.Context;
  readonly #modules = new Map<string, { exports: unknown }>();
  #lastTimer = 0;
  readonly #timers = new Map<number, NodeJS.Timeout>();

  /** @param resolve Returns the file for an argument of `require` in another file. */
  constructor(
    options: PhoneOptions,
    private readonly resolve: (name: string, from: string) => string,
    log: (line: string) => unknown = (line) => this.logged.push(line),
  ) {
    const write = (...values: unknown[]) => log(values.map(String).join(" "));
    const clear = (id: number) => {
      clearTimeout(this.#timers.get(id));
      this.#timers.delete(id);
    };
    this.context = vm.createContext(
      {
        console: { log: write, warn: write, error: write },
        setTimeout: (task: () => void, millis: number) => {
          const id: number = this.#keep(
            setTimeout(() => (clear(id), task()), millis),
          );
          return id;
        },
        setInterval: (task: () => void, millis: number) =>
          this.#keep(setInterval(task, millis)),
        clearTimeout: clear,
        clearInterval: clear,
      },
      { codeGeneration: { strings: false, wasm: false } },
    );
    const ownBuffer = this.run<(length: number) => ArrayBuffer>(
      "(length) => new ArrayBuffer(length)",
    );
    this.phone = new Phone(options, (bytes) => {
      const buffer = ownBuffer(bytes.length);
      new Uint8Array(buffer).set(bytes);
      return buffer;
    });
    this.context[options.name] = this.phone.api;
    // The documentation promises none of these.
    this.run(
      "for (const name of ['Intl', 'Proxy', 'WeakRef', 'WebAssembly', 'globalThis']) delete this[name]",
    );
  }

  /** Runs a script in the global scope. */
  run<Result>(script: string): Result {
    return vm.runInContext(script, this.context) as Result;
  }

  /** Runs a file as a module, once, and returns its exports. */
  load<Exports>(file: string): Exports {
    let module = this.#modules.get(file);
    if (!module) {
      this.#modules.set(
        file,
        (module = this.run<{ exports: unknown }>("({ exports: {} })")),
      );
      const require = (name: string) => this.load(this.resolve(name, file));
      this.run<(...scope: unknown[]) => void>(
        `(function (require, module, exports) {${readFileSync(file, "utf8")}\n})`,
      )(require, module, module.exports);
    }
    return module.exports as Exports;
  }

  /** Ends the program without telling it. */
  stop(): void {
    for (const timer of this.#timers.values()) clearTimeout(timer);
    for (const socket of this.phone.sockets)
      socket
        .removeAllListeners()
        .on("error", () => {})
        .terminate();
  }

  /** A timer is a number. */
  #keep(timer: NodeJS.Timeout): number {
    this.#timers.set(++this.#lastTimer, timer);
    return this.#lastTimer;
  }
}
