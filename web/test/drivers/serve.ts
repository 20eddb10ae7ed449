import { createInterface } from "node:readline";
import type { Command } from "./actor.js";

/** Runs a command, and returns the line of its reply. */
export type Answer = (line: string) => Promise<string>;

/** Answers the commands on standard input. Each `connect` starts a new client. */
export function serve(start: (connect: Command) => Answer): void {
  const clients = new Map<string, Answer>();
  createInterface(process.stdin)
    .on("line", (line) => {
      const command = JSON.parse(line) as Command;
      if (command.op === "connect") clients.set(command.client, start(command));
      void clients.get(command.client)!(line).then(console.log);
    })
    .on("close", () => process.exit());
}
