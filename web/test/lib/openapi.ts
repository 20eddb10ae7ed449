import { Ajv2020 } from "ajv/dist/2020.js";
import { expect } from "vitest";

/** Returns a check of values against the schemas of an OpenAPI document. It also refuses a field that is not documented. */
export function schemaCheck(document: {
  components: { schemas: Record<string, object> };
}): (schema: { $ref?: string }, value: unknown) => void {
  const ajv = new Ajv2020({
    strict: false,
    formats: {
      int64: /^-?\d+$/,
      uint64: /^\d+$/,
      "date-time": /^\d{4}-\d\d-\d\dT[\d:.]+Z$/,
    },
  });
  const closed = structuredClone(document);
  for (const schema of Object.values(closed.components.schemas))
    Object.assign(schema, { additionalProperties: false });
  ajv.addSchema(closed, "api");
  return ({ $ref }, value) => {
    expect
      .soft(
        ajv.validate(`api${$ref}`, value),
        `${$ref}: ${ajv.errorsText()} in ${JSON.stringify(value)}`,
      )
      .toBe(true);
  };
}
