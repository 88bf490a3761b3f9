import { describe, expect, it } from 'vitest';
import { notateProse } from './authored-prose.ts';
import { currentNotation, perNotation, setCurrentNotation, withNotation } from './current-notation.ts';
import { formatBallotIn, formatMembers, formatPossessive, nodeName, parseBallotIn, spellNode } from './names.ts';
import { nodeNamesToField, parseNodeName, parseNotation, printNotation, type Notation } from './notation.ts';

const COURSE: Notation = { names: 'S1', ballots: '2.5', values: 'plain', words: 'proposal' };

describe('the syntax of a notation', () => {
  it.each(['', 'names=S1 ballots=2.5 values=plain words=proposal', 'names=Ann,Bob,Zoë', 'names=n1 ballots=25'])(
    'reads and prints “%s”',
    (line) => {
      const parsed = parseNotation(line);
      expect(parsed.ok && printNotation(parsed.value)).toBe(line);
    },
  );

  it.each([
    ['name=S1', 'expected names='],
    ['constructor=1', 'expected names='],
    ['ballots=2', 'ballots=2.n5 or ballots=2.5 or ballots=25'],
    ['names=A names=B', 'only one'],
    ['names=', 'a letter'],
    ['names=Ann,Ann', 'twice'],
    ['names=n2,n1', 'another meaning'],
    ['names=c1', 'another meaning'],
    ['names=Constantinople', 'at most 10'],
    ['names=<b>', 'a letter'],
  ])('rejects “%s”', (line, message) => {
    expect(parseNotation(line)).toEqual({ ok: false, error: expect.stringContaining(message) });
  });

  it.each([
    ['S1 S2 S3', 'S1'],
    ['P0 P1', 'P0'],
    ['a b c', 'a'],
    ['n1 n2', 'n1'],
    ['S1 S3', 'S1,S3'],
    ['leader a b', 'leader,a,b'],
  ])('shortens %s to %s', (names, field) => {
    expect(nodeNamesToField(names.split(' '))).toEqual({ ok: true, value: field });
  });

  it('reads the course’s names and the default names', () => {
    expect(['S3', 'n3', 'S0', 's3'].map((word) => parseNodeName(word, COURSE))).toEqual([3, 3, null, null]);
  });
});

describe('names', () => {
  it('are formatted in the current notation, and spelled in the default one', () => {
    const write = () => [nodeName(2), formatPossessive(2), formatPossessive(101), formatMembers([1, 3]), spellNode(2)];
    expect(withNotation(COURSE, write)).toEqual(['S2', 'S2’s', 'c1’s', '{S1 S3}', 'n2']);
    expect(write()).toEqual(['n2', 'n2’s', 'c1’s', '{n1 n3}', 'n2']);
  });

  it('are written once for each notation in a table of sentences', () => {
    const table = perNotation(() => [nodeName(1)]);
    expect([table(), withNotation(COURSE, table), withNotation({ ...COURSE, names: 'A' }, table)]).toEqual([['n1'], ['S1'], ['A']]);
    expect(withNotation({ names: 'n1' }, table)).toBe(table());
  });
});

describe('authored prose', () => {
  it.each([
    [{ names: 'S1' }, 'S2’s ballot 3.S2, {S1 S12}, v=add'],
    [{ names: 'Alice,Bob' }, 'Bob’s ballot 3.2, {Alice n12}, v=add'],
    [{ names: 'A', ballots: '25' }, 'B’s ballot 32, {A L}, v=add'],
    [{ names: 'Ann,Bob', ballots: '2.5', values: 'plain' }, 'Bob’s ballot 3.2, {Ann n12}, add'],
  ] as const)('writes %o', (notation, expected) => {
    expect(notateProse('n2’s ballot 3.n2, {n1 n12}, v=add', notation)).toBe(expected);
  });

  it('leaves keys, values and longer words alone', () => {
    const text = 'x=n1 n2=4 x=vote v=n1 v=add if v2 run1 dev=3 pre-vote';
    expect(notateProse(notateProse(text, COURSE), COURSE)).toBe(text);
  });

  it('converts no words', () => {
    expect(notateProse('n1 votes for n2 in a ballot', COURSE)).toBe('S1 votes for S2 in a ballot');
  });

  it('keeps ballots unique and ordered as one number', () => {
    const numbers = [1, 2, 9, 10, 11].flatMap((round) =>
      Array.from({ length: 15 }, (_, i) => Number(formatBallotIn({ ballots: '25' }, round, i + 1))),
    );
    expect(numbers.every((n, i) => i === 0 || n > numbers[i - 1]!)).toBe(true);
  });

  it('restores the current notation after an exception', () => {
    setCurrentNotation({});
    expect(() => withNotation(COURSE, () => JSON.parse('{'))).toThrow();
    expect(currentNotation()).toEqual({});
  });
});

describe('ballot labels', () => {
  const notation: Notation = { names: 'S1', ballots: '2.5', labels: '1.4:0,3.5:n+1,6.4:6.2' };

  it('replace only their own ballots, and never make two ballots look alike', () => {
    expect(notateProse('1.n4, 3.n5, 6.n4, 6.n2, 11.n4', notation)).toBe('0, n+1, 6.2, 6.S2, 11.4');
    expect(notateProse('n1 promises 1.n4', { labels: '1.4:7' })).toBe('n1 promises 7');
    expect(parseNotation(printNotation(notation))).toEqual({ ok: true, value: notation });
  });

  it('are read back if they look like another ballot', () => {
    expect(parseBallotIn(notation, '6.2')).toEqual({ round: 6, node: 4 });
    expect(parseBallotIn(notation, '6.S2')).toEqual({ round: 6, node: 2 });
  });

  it.each(['', '3:a', '0.1:a', '1.1:', '1.1:<b>', '1.1:a,1.1:b', '1.1:a,2.1:a'])('refuse labels=%s', (labels) => {
    expect(parseNotation(`labels=${labels}`).ok).toBe(false);
  });
});
