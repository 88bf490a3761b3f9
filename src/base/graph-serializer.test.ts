import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { deserializeGraph, listSerializedShapes, serializeGraph } from './graph-serializer.ts';

class Point {
  private x = 1;
  next: Point | null = null;
  moved(by: number): Point {
    this.x += by;
    return this;
  }
}
const CLASSES = { Point };
const roundTrip = (value: unknown): unknown => deserializeGraph(serializeGraph(value, CLASSES), CLASSES);

describe('object graph serialization', () => {
  it('round-trips arbitrary data', async () => {
    const value = fc.letrec((tie) => ({
      any: fc.oneof(
        { maxDepth: 4 },
        fc.double(),
        fc.integer(),
        fc.string(),
        fc.boolean(),
        fc.constantFrom(null, undefined, NaN, Infinity, -Infinity, -0),
        fc.array(tie('any'), { maxLength: 4 }),
        fc.dictionary(fc.stringMatching(/^[a-z]\w{0,8}$/), tie('any'), { maxKeys: 4, noNullPrototype: true }),
        fc.array(fc.tuple(tie('any'), tie('any')), { maxLength: 3 }).map((pairs) => new Map(pairs)),
        fc.array(tie('any'), { maxLength: 3 }).map((items) => new Set(items)),
      ),
    })).any;
    await fc.assert(
      fc.property(value, (v) => {
        expect(roundTrip(v)).toStrictEqual(v);
      }),
    );
  });

  it('preserves classes, shared references and cycles', () => {
    const point = new Point().moved(2);
    point.next = new Point();
    point.next.next = point;
    const found = roundTrip({ a: point, b: [point] }) as { a: Point; b: Point[] };
    expect(found.a).toBeInstanceOf(Point);
    expect(found.b[0]).toBe(found.a);
    expect(found.a.next!.next).toBe(found.a);
    expect(found.a.moved(0)).toEqual(point);
  });

  it('rejects functions and instances of unknown classes', () => {
    expect(() => serializeGraph({ f: () => 1 }, CLASSES)).toThrow(/a graph holds data/);
    expect(() => serializeGraph([new Point()], {})).toThrow(/known classes only/);
  });

  it('lists the object shapes in a serialized graph', () => {
    expect(listSerializedShapes(serializeGraph([{ a: 1, b: { a: 2 } }, new Point()], CLASSES))).toEqual([
      ' a',
      ' a b',
      'Map',
      'Point x next',
      'Set',
      '[]',
    ]);
  });
});
