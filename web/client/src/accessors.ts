// Values from the cluster have accessors beside their fields: `text`, a `Date` for each time, and parsed JSON.
//
// They are own properties that are not enumerable. So stores, `toPlain`, `structuredClone` and deep comparisons see only
// the fields, and nothing is decoded until it is read. Ordinary fields would change all of those, and would go stale in
// a copy such as `{ ...message, body }`. A prototype would fail strict comparisons. The price is that a copy lacks the
// accessors, so their types are optional, and a view adds them to what it publishes.
//
// scripts/generate.js declares their types by the same rules. A test compares the two.
import type { DescMessage } from "@bufbuild/protobuf";
import { getTextEncoding } from "@bufbuild/protobuf/wire";
import { textOf } from "./content.js";
import { dateName, isCustomData, isProperties, isTime } from "./field-kinds.js";
import { file_quorate, type Element, type Message } from "./gen/quorate_pb.js";
import { parseJson } from "./json.js";

type Fields = Record<string, unknown>;

/** What `withAccessors` does with one type of message. */
interface Plan {
  accessors: [name: string, PropertyDescriptor][];
  /** The fields and oneofs that can hold messages. */
  children: string[];
}

const plans = /* @__PURE__ */ new Map<unknown, Plan>();

/** The latest time that a `Date` can hold. It stands for the protocol's -1, "never". */
const endOfTime = 8.64e15;

/**
 * Adds the accessors, such as `text`, to a value of the protocol or an array of them, and returns it. The client's own
 * values have them. Call it for a copy, as from `structuredClone` or a spread, unless that is frozen.
 */
export function withAccessors<T>(value: T): T {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) {
    value.forEach(withAccessors);
    return value;
  }
  const fields = value as Fields;
  const plan = planOf(fields.$typeName);
  if (!plan) {
    if (fields.case) withAccessors(fields.value);
    return value;
  }
  if (Object.isExtensible(value))
    for (const [name, accessor] of plan.accessors)
      if (!(name in value)) Object.defineProperty(value, name, accessor);
  for (const name of plan.children) withAccessors(fields[name]);
  return value;
}

/** Like `withAccessors`, for the next state of a long list. It does not visit the items that have only moved up. */
export function withNewAccessors<T>(
  items: readonly T[],
  before: readonly T[],
): readonly T[] {
  const shift = Math.max(before.indexOf(items[0]!), 0);
  for (let i = 0; i < items.length; i++)
    if (items[i] !== before[i + shift]) withAccessors(items[i]);
  return items;
}

function planOf(typeName: unknown): Plan | undefined {
  let plan = plans.get(typeName);
  if (plan || !typeName) return plan;
  const schema = file_quorate.messages.find((one) => one.typeName === typeName);
  if (schema) plans.set(typeName, (plan = newPlan(schema)));
  return plan;
}

function newPlan(schema: DescMessage): Plan {
  const accessors: Plan["accessors"] = [];
  const add = (name: string, get: (this: never) => unknown) => {
    // A program may have a field of its own with this name.
    function set(this: object, value: unknown) {
      Reflect.deleteProperty(this, name);
      Object.assign(this, { [name]: value });
    }
    accessors.push([name, { get, set, configurable: true }]);
  };
  if (schema.name === "Message")
    add("text", function (this: Message) {
      return textOf(this);
    });
  for (const field of schema.fields) {
    const name = field.localName;
    if (schema.name === "Element")
      add(name, function (this: Element) {
        return this.what.case === name ? this.what.value : undefined;
      });
    else if (isTime(field)) add(dateName(name), decoded(name, toDate));
    else if (isCustomData(field)) add(`${name}Json`, decoded(name, parse));
    else if (isProperties(field)) add(`${name}Json`, decoded(name, parseEach));
  }
  const children = schema.members
    .filter((member) => member.kind === "oneof" || member.message)
    .map(({ localName }) => localName);
  return { accessors, children };
}

/** Returns a getter whose result keeps its identity while the field does, as React's dependency lists need. */
function decoded(field: string, decode: (source: never) => unknown) {
  const cache = new WeakMap<object, { source: unknown; result: unknown }>();
  return function (this: Fields) {
    const source = this[field];
    const key = typeof source === "object" && source ? source : this;
    let entry = cache.get(key);
    if (!entry || entry.source !== source)
      cache.set(key, (entry = { source, result: decode(source as never) }));
    return entry.result;
  };
}

function toDate(millis?: bigint): Date | undefined {
  if (!millis) return undefined;
  return new Date(
    millis < 0 || millis > endOfTime ? endOfTime : Number(millis),
  );
}

/** Returns undefined for data that is not JSON. */
function parse(data: string | Uint8Array): unknown {
  try {
    return parseJson(
      typeof data === "string" ? data : getTextEncoding().decodeUtf8(data),
    );
  } catch {
    return undefined;
  }
}

/** A record that an earlier release has stored may lack the field. */
function parseEach(properties: Record<string, Uint8Array> = {}): Fields {
  return Object.fromEntries(
    Object.entries(properties).map(([key, value]) => [key, parse(value)]),
  );
}
