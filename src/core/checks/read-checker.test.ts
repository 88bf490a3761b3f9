import { describe, expect, it } from 'vitest';
import { ReadChecker } from './read-checker.ts';

/** n1 leads, n2 is then elected in each given configuration, and n1 answers a lease read in configuration `readIn`. */
function checkLeaseRead(electedIn: readonly number[], readIn: number) {
  const checker = new ReadChecker();
  const ballot = { round: 1, node: 1 };
  checker.onLead({ ballot, configuration: 0, event: 1 });
  electedIn.forEach((configuration, i) => checker.onLead({ ballot: { round: 2 + i, node: 2 }, configuration, event: 2 + i }));
  const read = { session: 1, sequence: 1, ballot };
  checker.onLeaseRead(1, { ...read, stage: 'confirmed', by: 'lease' }, readIn, 10, { I11: 0 });
  return checker.onLeaseRead(1, { ...read, stage: 'answered' }, readIn, 11, { I11: 0 })?.invariant ?? null;
}

describe('I11 across membership changes', () => {
  it.each([
    ['no other election', [], 0, null],
    ['an election by the same members', [0], 0, 'I11'],
    ['an election by later members', [6], 0, 'I11'],
    ['an election by members that have been replaced', [0], 6, null],
    ['elections by the former and the current members', [0, 6], 6, 'I11'],
  ])('judges a lease read after %s', (_name, electedIn, readIn, expected) => {
    expect(checkLeaseRead(electedIn, readIn)).toBe(expected);
  });
});
