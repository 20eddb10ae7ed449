import {
  spawn,
  type ChildProcess,
  type SpawnOptions,
} from "node:child_process";

// Vitest's worker would outlive a killed Vitest, and keep its own children alive.
process.once("disconnect", () => process.kill(process.pid, "SIGKILL"));

/** Starts a process that Linux kills when this one ends, even if this one is killed and runs no cleanup. */
export function spawnBound(
  program: string,
  args: string[],
  options: SpawnOptions,
): ChildProcess {
  return spawn("setpriv", ["--pdeathsig", "KILL", program, ...args], options);
}
