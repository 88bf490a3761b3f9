import { describe, expect, it } from 'vitest';
import type { Entry, Operation } from '../../consensus/index.ts';
import { joinClauses, nameEntries } from './parts.ts';
import { nameOperation } from './entry-names.ts';

describe('nameOperation', () => {
  it('keeps the condition of a compare-and-set whose value is shortened', () => {
    const name = nameOperation({ op: 'cas', key: 'x', value: 'a'.repeat(40), expect: 12 });
    expect(name).toMatch(/^x=a+… \(if the key has version 12\)$/);
  });
});

describe('nameEntries', () => {
  const noop: Entry = { type: 'noop' };
  const command = (operation: Operation): Entry => ({ type: 'commands', commands: [{ session: 1, sequence: 1, operation }] });
  const put = command({ op: 'put', key: 'y', value: '2' });

  it.each([
    ['a no-op and y=2', [noop, put]],
    ['2 no-ops and y=2', [noop, noop, put]],
    ['y=2, 3 no-ops and y=2', [put, noop, noop, noop, put]],
    ['y=2, y=2, y=2 and 3 more', [put, put, put, noop, noop, put]],
    ['y=27', [command({ op: 'cas', key: 'y', value: '27', expect: 359 })]],
  ])('says “%s”', (text, entries) => {
    expect(nameEntries(entries.map((entry, i) => ({ slot: i + 1, entry })))).toBe(text);
  });
});

describe('joinClauses', () => {
  it('puts a comma before the last clause, and leaves the lists within clauses alone', () => {
    expect(joinClauses(['n1 is paused'])).toBe('n1 is paused');
    expect(joinClauses(['n1 is paused', 'n2 and n3 are down'])).toBe('n1 is paused, and n2 and n3 are down');
  });
});
