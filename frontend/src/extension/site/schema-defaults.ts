// The default values of a JSON schema, as JupyterLab's validator (Ajv with `useDefaults`) fills them in.

// biome-ignore lint/suspicious/noExplicitAny: a schema and its data are arbitrary JSON.
type Json = any;

/** Add the missing defaults to `value` and to everything in it, and return it. */
export function fillDefaults<Value>(value: Value, schema: Json, root: Json = schema): Value {
  if (!value || typeof value !== "object" || !schema) return value;
  const data: Json = value;
  const [, ...steps] = schema.$ref?.split("/") ?? [];
  const referenced = steps.length && steps.reduce((found: Json, step: string) => found?.[step], root);
  for (const part of [referenced, ...(schema.allOf ?? []), ...(schema.oneOf ?? [])]) fillDefaults(data, part, root);
  if (Array.isArray(data)) {
    for (const item of data) fillDefaults(item, schema.items, root);
    return value;
  }
  for (const [name, property] of Object.entries<Json>(schema.properties ?? {})) {
    if (data[name] === undefined && property.default !== undefined) data[name] = structuredClone(property.default);
  }
  for (const name of Object.keys(data)) {
    fillDefaults(data[name], schema.properties?.[name] ?? schema.additionalProperties, root);
  }
  return value;
}
