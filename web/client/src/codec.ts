// Protobuf's binary format, for the part of proto3 that scripts/generate.js admits. The library's `toBinary`
// and `fromBinary` give the same results, but bring its reflection layer into every page.
import {
  ScalarType,
  create,
  type DescField,
  type DescMessage,
  type MessageInitShape,
  type MessageShape,
} from "@bufbuild/protobuf";
import { isScalarZeroValue, scalarZeroValue } from "@bufbuild/protobuf/reflect";
import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { implicit } from "./descriptors.js";
import { asError } from "./errors.js";

type Fields = Record<string, unknown>;
type Choice = { case?: string; value?: unknown };

/** Names the reader's and the writer's method for a scalar or an enum. It is typed as one of them. */
const methodOf = ({ scalar = ScalarType.INT32 }: DescField) =>
  ScalarType[scalar].toLowerCase() as "string";

const wireTypeOf = ({ message, scalar }: DescField) =>
  message || scalar === ScalarType.STRING || scalar === ScalarType.BYTES
    ? WireType.LengthDelimited
    : scalar === ScalarType.DOUBLE
      ? WireType.Bit64
      : WireType.Varint;

const numbered = /* @__PURE__ */ new Map<DescMessage, DescField[]>();

/** Returns a sparse array with each field at its number. */
function fieldsOf(schema: DescMessage): DescField[] {
  let fields = numbered.get(schema);
  if (!fields) {
    numbered.set(schema, (fields = []));
    for (const field of schema.fields) fields[field.number] = field;
  }
  return fields;
}

/** Encodes a message, with its fields in the order of their numbers. */
export function encode<Schema extends DescMessage>(
  schema: Schema,
  fields: MessageInitShape<Schema>,
): Uint8Array<ArrayBuffer> {
  const writer = new BinaryWriter();
  const message = create(schema, fields);
  fieldsOf(schema).forEach((field) => {
    const { oneof, localName } = field;
    const choice = oneof && ((message as Fields)[oneof.localName] as Choice);
    if (choice && choice.case !== localName) return;
    const value = choice ? choice.value : (message as Fields)[localName];
    try {
      if (value !== undefined) writeField(writer, field, value);
    } catch (error) {
      throw new Error(`encode ${localName}: ${asError(error).message}`);
    }
  });
  for (const { no, wireType, data } of message.$unknown ?? [])
    writer.tag(no, wireType).raw(data);
  return writer.finish();
}

function writeField(writer: BinaryWriter, field: DescField, value: unknown) {
  const write = (item: unknown) =>
    field.message
      ? writer.bytes(encode(field.message, item as Fields))
      : writer[methodOf(field)](item as string);
  const tagged = (item: unknown, number = field.number) => {
    writer.tag(number, wireTypeOf(field));
    return write(item);
  };
  const fork = () => writer.tag(field.number, WireType.LengthDelimited).fork();
  const items = value as unknown[];
  if (field.fieldKind === "map")
    for (const [key, item] of Object.entries(value as Fields)) {
      fork().tag(1, WireType.LengthDelimited).string(key);
      tagged(item, 2).join();
    }
  else if (field.fieldKind !== "list") {
    if (
      Number(field.presence) !== implicit ||
      !isScalarZeroValue(field.scalar ?? ScalarType.INT32, value)
    )
      tagged(value);
  } else if (field.packed && items.length > 0) {
    fork();
    items.forEach(write);
    writer.join();
  } else for (const item of items) tagged(item);
}

/** Decodes a message, and throws if the bytes are not one. A message that occurs twice is merged. */
export function decode<Schema extends DescMessage>(
  schema: Schema,
  bytes: Uint8Array,
  message = create(schema),
): MessageShape<Schema> {
  const fields = fieldsOf(schema);
  for (const reader = new BinaryReader(bytes); reader.pos < reader.len;) {
    const [no, wireType] = reader.tag();
    const field = fields[no];
    if (field) readField(reader, field, wireType, message);
    else {
      const data = reader.skip(wireType, no);
      (message.$unknown ??= []).push({ no, wireType, data });
    }
  }
  return message;
}

function readField(
  reader: BinaryReader,
  field: DescField,
  wireType: WireType,
  message: Fields,
): void {
  const { oneof, localName, fieldKind } = field;
  const read = (from: BinaryReader, old?: unknown): unknown =>
    field.message
      ? decode(field.message, from.bytes(), old as undefined)
      : from[methodOf(field)](true); // a string must be valid UTF-8
  const old = message[oneof?.localName ?? localName];
  if (oneof) {
    const { case: chosen, value } = old as Choice;
    message[oneof.localName] = {
      case: localName,
      value: read(reader, chosen === localName ? value : undefined),
    };
  } else if (fieldKind === "map") {
    let key = "";
    let value: unknown = field.message
      ? create(field.message)
      : scalarZeroValue(field.scalar ?? ScalarType.INT32, false);
    for (const entry = new BinaryReader(reader.bytes()); entry.pos < entry.len;)
      if (entry.tag()[0] === 1) key = entry.string(true);
      else value = read(entry);
    (old as Fields)[key] = value;
  } else if (fieldKind !== "list") message[localName] = read(reader, old);
  else if (wireType === wireTypeOf(field))
    (old as unknown[]).push(read(reader));
  else
    for (const list = new BinaryReader(reader.bytes()); list.pos < list.len;)
      (old as unknown[]).push(read(list));
}
