import { expect, it } from 'vitest';
import { BARE_VALUE_KEY, NOOP, type Entry } from './entry.ts';
import { valueEntry, valueOfEntry } from './one-value.ts';

it('valueOfEntry is the inverse of valueEntry, and returns null for an entry that writes no value', () => {
  const read: Entry = { type: 'commands', commands: [{ session: 101_000, sequence: 1, operation: { op: 'get', key: BARE_VALUE_KEY } }] };
  expect([valueEntry('tea'), read, NOOP].map(valueOfEntry)).toEqual(['tea', null, null]);
});
