import type { MessageInitShape } from "@bufbuild/protobuf";
import type { Request, RequestSchema, Response } from "./gen/quorate_pb.js";
import { requests, type InternalRequests } from "./request-table.js";

export { requests };

/** Any request of wire/quorate.proto. */
export type AnyName = NonNullable<Request["op"]["case"]>;

/** The requests that `Client.call` takes. The others are `subscribe`, `messages` and `close`. */
export type Name = Exclude<AnyName, keyof InternalRequests>;

/** The fields of a request. Each may be left out. */
export type Params<N extends AnyName> = Extract<
  Extract<
    MessageInitShape<typeof RequestSchema>,
    { $typeName?: undefined }
  >["op"],
  { case: N }
>["value"];

/** What a request is answered with. */
export type Answer<N extends AnyName> = Extract<
  Response["result"],
  { case: (typeof requests)[N][0] }
>["value"];

/** A request with its fields: `name` tells the type of `params`. */
export type Operation = {
  [N in AnyName]: { name: N; params: Params<N> };
}[AnyName];

/** Where a request stands in line. */
export interface Place {
  /** Requests with one key keep their order. Undefined: it has none. */
  key?: string;
  /** The log that its answer tells of: a conversation, or "" for the user's. Only numbered commands have one. */
  log?: string;
}

/** Says where a request stands in line. */
export function placeOf(op: Operation): Place {
  const order = requests[op.name][1];
  if (order === "free" || isTransient(op)) return {};
  if (order === "user") return { key: "user", log: "" };
  if (order !== "conversation") return { key: order };
  const log =
    op.name === "createConversation"
      ? op.params.id
      : (op.params as { conversation?: string }).conversation;
  // Without an id it is a unique creation, which is harmless to repeat, or it is refused.
  return log ? { key: `conversation ${log}`, log } : {};
}

/** Tells whether a request is a transient message, which must not be sent twice. */
export function isTransient(op: Operation): boolean {
  return op.name === "sendMessage" && op.params.transient === true;
}
