// Reduces a command's JSON output to the parts that programs rely on.

/** Only the type of these fields is compared: sentences, whose wording may change, and the path of a temporary file. */
const MASKED_FIELDS = ['why', 'says', 'out'];
/** Discriminator fields of tagged unions. */
const TAG_FIELDS = ['type', 'kind', 'ph', 'cat'];
/** JSON fields that hold maps whose keys vary from run to run. */
const COUNTER_FIELDS = ['coverage'];

const maskText = (key: string, value: unknown): unknown => (MASKED_FIELDS.includes(key) && typeof value === 'string' ? '(text)' : value);

/** The JSON documents in the output: one document, one per line, or one on the last line after a table. */
export function parseJsonOutput(output: string): unknown[] {
  const lines = output.trimEnd().split('\n');
  const documents = !/^[[{]/.test(output) ? lines.slice(-1) : lines[0]!.endsWith('}') ? lines : [output];
  return documents.map((text): unknown => JSON.parse(text, maskText));
}

/** Every field with its type, such as `.shown[](kind=chosen).slot: number`. */
export const listJsonFields = (documents: readonly unknown[], tagFields: readonly string[] = TAG_FIELDS): string[] =>
  [...new Set(documents.flatMap((document) => fieldsOf(document, '', tagFields)))].sort();

function fieldsOf(value: unknown, path: string, tagFields: readonly string[]): string[] {
  if (value === null || typeof value !== 'object') return [`${path}: ${value === null ? 'null' : typeof value}`];
  if (Array.isArray(value)) return [`${path}: array`, ...value.flatMap((item) => fieldsOf(item, `${path}[]`, tagFields))];
  const object = value as Record<string, unknown>;
  const tags = tagFields.flatMap((tag) => (typeof object[tag] === 'string' ? `(${tag}=${object[tag]})` : [])).join('');
  const isCounter = COUNTER_FIELDS.some((name) => path.endsWith(`.${name}`));
  return [
    `${path}: object`,
    ...Object.entries(object).flatMap(([key, field]) => fieldsOf(field, `${path}${tags}.${isCounter ? '*' : key}`, tagFields)),
  ];
}
