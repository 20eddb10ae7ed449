import { QuorateError } from "./errors.js";
import type { Options } from "./options.js";

const levels = ["debug", "info", "warning", "error"] as const;

/** How important a log record is. */
export type ClientLogLevel = (typeof levels)[number];

/** A log record. Its fields are ids, codes and numbers, and never a message's body or a token. */
export interface ClientLog {
  level: ClientLogLevel;
  event: string;
  fields: Record<string, string | number>;
}

/** Of an error, only the code and the operation are logged, because its text can quote a body or a token. */
export type Log = (
  level: ClientLogLevel,
  event: string,
  about?: ClientLog["fields"] | Error,
) => void;

/** Returns the function that passes records to the app's listener. */
export function logOf({ onLog, logLevel = "info" }: Options): Log {
  if (!levels.includes(logLevel))
    throw new QuorateError(
      "invalid",
      `logLevel must be one of ${levels.join(", ")}`,
    );
  return (level, event, about = {}) => {
    if (levels.indexOf(level) < levels.indexOf(logLevel)) return;
    const fields: ClientLog["fields"] =
      about instanceof QuorateError
        ? { op: about.op, code: about.code }
        : about instanceof Error
          ? { code: about.name }
          : about;
    try {
      onLog?.({ level, event, fields });
    } catch {
      // A broken listener must not disturb the client.
    }
  };
}
