// Serializes graphs of plain objects, arrays, maps, sets and instances of known classes, preserving shared references. Intended for
// snapshots: it is fast and does not validate, so the text must be read only by the code that wrote it. Any other reader must treat the
// text as untrusted.
import { assert } from './assert.ts';

/** The serializable classes, keyed by their name in the serialized text. */
export type SerializableClasses = Readonly<Record<string, new (...args: never[]) => object>>;

/** An object's class or container type, followed by its field names. */
type ObjectShape = readonly [kind: string, ...fields: string[]];

const PLAIN = '';
const ARRAY = '[]';
const MAP = 'Map';
const SET = 'Set';

/** Values that JSON cannot represent. */
const SPECIAL_VALUES: readonly (readonly [string, unknown])[] = [
  ['undefined', undefined],
  ['NaN', NaN],
  ['Infinity', Infinity],
  ['-Infinity', -Infinity],
  ['-0', -0],
];

// Encoding: JSON primitives are written as is. The first occurrence of an object is [shape, ...values], and [-1 - n] refers back to the nth
// object visited. Special values are written as ['NaN'] and so on.

/** @throws AssertionFailure if the graph contains a function or an instance of an unknown class. */
export function serializeGraph(root: unknown, classes: SerializableClasses): string {
  const names = new Map<object, string>(Object.entries(classes).map(([name, c]) => [c.prototype as object, name]));
  const visited = new Map<object, number>();
  const shapes = new Map<string, number>();
  const shapeOf = (shape: ObjectShape): number => {
    const key = shape.join(' ');
    let n = shapes.get(key);
    if (n === undefined) shapes.set(key, (n = shapes.size));
    return n;
  };
  const containers = {
    [ARRAY]: shapeOf([ARRAY]),
    [MAP]: shapeOf([MAP]),
    [SET]: shapeOf([SET]),
  };
  const write = (value: unknown): unknown => {
    if (typeof value === 'number') return Number.isFinite(value) && !Object.is(value, -0) ? value : encodeSpecialValue(value);
    if (value === undefined) return encodeSpecialValue(value);
    if (typeof value === 'string' || typeof value === 'boolean' || value === null) return value;
    assert(typeof value === 'object', 'a graph holds data', {
      type: typeof value,
    });
    const known = visited.get(value);
    if (known !== undefined) return [-1 - known];
    visited.set(value, visited.size);
    if (Array.isArray(value)) {
      const out: unknown[] = [containers[ARRAY]];
      for (let i = 0; i < value.length; i++) out.push(write(value[i]));
      return out;
    }
    if (value instanceof Map) {
      const out: unknown[] = [containers[MAP]];
      for (const [key, item] of value) out.push(write(key), write(item));
      return out;
    }
    if (value instanceof Set) {
      const out: unknown[] = [containers[SET]];
      for (const item of value) out.push(write(item));
      return out;
    }
    const proto = Object.getPrototypeOf(value) as object;
    const kind = proto === Object.prototype ? PLAIN : names.get(proto);
    assert(kind !== undefined, 'a graph has instances of known classes only', {
      class: proto.constructor.name,
    });
    const fields = Object.keys(value);
    const out: unknown[] = [shapeOf([kind, ...fields])];
    for (const field of fields) out.push(write((value as Record<string, unknown>)[field]));
    return out;
  };
  const body = write(root);
  return JSON.stringify([[...shapes.keys()], body]);
}

function encodeSpecialValue(value: unknown): readonly [string] {
  return [SPECIAL_VALUES.find(([, v]) => Object.is(v, value))![0]];
}

/**
 * Inverse of `serializeGraph`.
 * @throws if the text is malformed or names an unknown class.
 */
export function deserializeGraph(text: string, classes: SerializableClasses): unknown {
  const [keys, body] = JSON.parse(text) as [string[], unknown];
  const shapes = keys.map((key) => key.split(' ') as unknown as ObjectShape);
  const visited: object[] = [];
  const read = (value: unknown): unknown => {
    if (!Array.isArray(value)) return value;
    const n = value[0] as number | string;
    if (typeof n === 'string') return SPECIAL_VALUES.find(([name]) => name === n)![1];
    if (n < 0) return visited[-1 - n];
    const [kind, ...fields] = shapes[n]!;
    if (kind === ARRAY) {
      const items: unknown[] = [];
      visited.push(items);
      for (let i = 1; i < value.length; i++) items.push(read(value[i]));
      return items;
    }
    if (kind === MAP) {
      const map = new Map();
      visited.push(map);
      for (let i = 1; i < value.length; i += 2) map.set(read(value[i]), read(value[i + 1]));
      return map;
    }
    if (kind === SET) {
      const set = new Set();
      visited.push(set);
      for (let i = 1; i < value.length; i++) set.add(read(value[i]));
      return set;
    }
    const instance = (kind === PLAIN ? {} : Object.create(classes[kind]!.prototype as object)) as Record<string, unknown>;
    visited.push(instance);
    for (let i = 0; i < fields.length; i++) instance[fields[i]!] = read(value[i + 1]);
    return instance;
  };
  return read(body);
}

/** Returns the shapes (class and field names) in a serialized graph, sorted. Changing a shape makes older texts unreadable. */
export const listSerializedShapes = (text: string): readonly string[] => [...(JSON.parse(text) as [string[], unknown])[0]].sort();
