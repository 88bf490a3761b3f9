import { expect, it } from 'vitest';
import { NOOP, sameEntry, type Entry } from './entry.ts';

it('an entry equals its copy, but no entry of another type', () => {
  const entries: readonly Entry[] = [
    NOOP,
    { type: 'commands', commands: [{ session: 101_000, sequence: 1, operation: { op: 'put', key: 'x', value: '1' } }] },
    { type: 'configuration', members: [1, 2, 3], after: 8 },
  ];
  for (const a of entries) for (const b of entries) expect(sameEntry(a, { ...b }), `${a.type} and ${b.type}`).toBe(a === b);
});
