import { describe, expect, it } from 'vitest';
import { notate } from '../../base/index.ts';
import { joinClauses } from './parts.ts';
import { nameOperation } from './entry-names.ts';

describe('nameOperation', () => {
  it('keeps the condition of a compare-and-set whose value is shortened', () => {
    const name = notate(nameOperation({ op: 'cas', key: 'x', value: 'a'.repeat(40), expect: 12 }));
    expect(name).toMatch(/^x=a+… \(if the key has version 12\)$/);
  });
});

describe('joinClauses', () => {
  it('puts a comma before the last clause, and leaves the lists within clauses alone', () => {
    expect(joinClauses(['n1 is paused'])).toBe('n1 is paused');
    expect(joinClauses(['n1 is paused', 'n2 and n3 are down'])).toBe('n1 is paused, and n2 and n3 are down');
  });
});
