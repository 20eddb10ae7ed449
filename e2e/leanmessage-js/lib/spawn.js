import { spawn as spawnUnbound } from 'node:child_process';

/** Starts a process that Linux kills when this one ends, even if this one is killed and runs no cleanup. */
export function spawn(program, args, options) {
  return spawnUnbound('setpriv', ['--pdeathsig', 'KILL', '--', program, ...args], options);
}
