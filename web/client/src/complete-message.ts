import {
  create,
  type DescField,
  type DescMessage,
  type MessageInitShape,
  type MessageShape,
} from "@bufbuild/protobuf";

type Fields = Record<string, unknown>;

/**
 * Like protobuf's `create`, but also completes what has a `$typeName` already, at any depth. It changes no argument.
 *
 * `create` trusts such a value, and `toBinary` then throws or writes "undefined" for a missing string. A message that
 * an earlier release has stored lacks the newer fields, and a program may put plain objects into a copy of a message.
 */
export function completeMessage<Schema extends DescMessage>(
  schema: Schema,
  init: MessageInitShape<Schema>,
): MessageShape<Schema> {
  let message = create(schema, init);
  if (message === init) {
    const { $unknown } = message;
    message = create(schema, { ...init, $typeName: undefined });
    if ($unknown) message.$unknown = $unknown;
  }
  const fields: Fields = message;
  for (const member of schema.members) {
    const value = fields[member.localName];
    if (member.kind === "oneof") {
      const choice = value as Fields; // `create` has made it
      const field = member.fields.find((one) => one.localName === choice.case);
      if (field) choice.value = completeField(field, choice.value);
    } else if (value !== undefined)
      fields[member.localName] = completeField(member, value);
  }
  return message;
}

function completeField({ message, fieldKind }: DescField, value: unknown) {
  if (!message) return value;
  const complete = (item: unknown) => completeMessage(message, item as Fields);
  if (fieldKind === "list") return (value as unknown[]).map(complete);
  if (fieldKind !== "map") return complete(value);
  return Object.fromEntries(
    Object.entries(value as Fields).map(([key, item]) => [key, complete(item)]),
  );
}
