// Canonical serialization: equal states produce equal strings, regardless of map insertion order or object identity. It traverses values
// generically, so new node fields are included automatically.
import { ChunkedArray } from '../../../base/chunked-array.ts';

/** `skip` lists the fields that do not affect future behavior. */
export function toCanonicalString(value: unknown, skip: ReadonlySet<string>): string {
  switch (typeof value) {
    case 'string':
      return JSON.stringify(value);
    case 'object':
      return value === null ? '~' : canonicalObject(value, skip);
    case 'undefined':
      return '';
    default:
      return String(value);
  }
}

function canonicalObject(value: object, skip: ReadonlySet<string>): string {
  if (Array.isArray(value)) return `[${value.map((item) => toCanonicalString(item, skip)).join()}]`;
  if (value instanceof Map) return `{${sorted([...value].map(([k, v]) => `${toCanonicalString(k, skip)}:${toCanonicalString(v, skip)}`))}}`;
  if (value instanceof Set) return `<${sorted([...value].map((item) => toCanonicalString(item, skip)))}>`;
  if (value instanceof ChunkedArray) return canonicalChunked(value, skip);
  let text = '(';
  for (const name of Object.keys(value).sort()) {
    if (skip.has(name)) continue;
    const field = (value as Readonly<Record<string, unknown>>)[name];
    if (field !== undefined) text += `${name}=${toCanonicalString(field, skip)};`;
  }
  return `${text})`;
}

const sorted = (texts: string[]): string => texts.sort().join();

function canonicalChunked(list: ChunkedArray<unknown>, skip: ReadonlySet<string>): string {
  let text = '';
  for (let i = 0; i < list.length; i++) {
    const item = list.get(i);
    if (item !== undefined) text += `${i}:${toCanonicalString(item, skip)};`;
  }
  return `[${text}${list.length}]`;
}
