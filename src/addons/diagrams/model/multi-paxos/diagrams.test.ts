// Each case in testdata/diagrams.txt has a heading with its right result.
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { samplesByTier } from '../../../../base/tier-testing.ts';
import { openSteppedScenario } from '../../../../core/steps/testing.ts';
import { BlockScan } from '../../../../core/steps/block-scan.ts';
import { answerSubject } from '../../../tables/model/answer-subject.ts';
import { chooseReader } from '../../../tables/model/table-input.ts';
import { readAnySequence } from '../parse/read-any-sequence.ts';
import { judgeDiagram } from './testing.ts';

const CASES = readFileSync(new URL('testdata/diagrams.txt', import.meta.url), 'utf8')
  .split(/^=== /m)
  .slice(1)
  .map((block) => {
    const [, title = '', result = '', text = ''] = /^(.+?): (.+)\n([^]+)/.exec(block)!;
    return { title, result, text };
  });

const textOf = (title: string): string => CASES.find((each) => each.title === title)!.text;

it.each(CASES)('judges $title', ({ result, text }) => {
  const { verdict, rule, line, scenario, chosen, reason, runNotes = [] } = judgeDiagram(text);
  const entries = chosen.join(', ').replaceAll('slot ', '');
  const actual = verdict === 'yes' ? `${scenario === null ? 'legal' : 'plays'} ${entries}` : `${rule ?? verdict} at ${line!}`;
  expect(actual, [reason, ...runNotes].join(' ')).toBe(result);
});

it.each([
  ['S1', 5, 5, 'Slots 1–4 are assumed to be chosen'],
  ['P1', 5, 5, 'Slots 1–4 are assumed to be chosen'],
  ['S1', 0, 1, 'In the run, slot 0 is slot 1'],
])('plays the Accepts of %s from slot %i in slot %i', (leader, slot, runSlot, note) => {
  const { scenario, runNotes } = judgeDiagram(
    `${leader} -> S2, S3: Accept(1, slot=${slot}, red)\n${leader} -> S2, S3: Accept(1, slot=${slot + 1}, blue)`,
  );
  expect(scenario, runNotes!.join(' ')).toContain(`expect chosen ${runSlot} v=red in fact\nexpect chosen ${runSlot + 1} v=blue in fact`);
  expect(scenario).toContain(note);
});

it.each([
  ['a command in a gap', /cannot play line 4\..*filled that slot with a no-op\.$/, 'The run ends before line 4.'],
  ['slots out of order', /cannot play line 1\..*next free slot\.$/, undefined],
  ['a no-op without a gap', /cannot play line 1\..*only in a gap\.$/, undefined],
])('says why the engine cannot play %s, and offers any earlier lines', (title, reason, offer) => {
  const { runNotes, partialRun } = judgeDiagram(textOf(title));
  expect(runNotes![0]).toMatch(reason);
  expect(partialRun?.description.slice(0, offer?.length)).toBe(offer);
});

const failoverWith = (...lines: string[]): string =>
  [
    'S1 -> S2: Accept(1, slot=1, x)',
    'S2 -> S1: Accepted(1, slot=1)',
    ...lines,
    'S1 -> S2: Accept(1, slot=2, y)',
    'S1 crashes',
    'S3 -> S2: Prepare(2)',
    'S3 -> S2: Accept(2, slot=1, x)',
    'S3 -> S2: Accept(2, slot=2, y)',
    'S2 -> S3: Accepted(2, slots 1-2)',
  ].join('\n');

it('delays an Accepted so that a new leader proposes a chosen entry again', () => {
  const { scenario, runNotes } = judgeDiagram(failoverWith());
  expect(scenario!.match(/deliver Accept \d n3 -> n2/g)).toHaveLength(2);
  expect(runNotes!.join()).toContain('The Accepted on line 2 arrives later than drawn.');
});

it.each([
  ['note over S1, S2', 'S1 -> S2: Accept(1, slot=1, z)', 'end note'],
  ['hnote across #red', '- S1 prepares → S2 answers', 'else', 'end', 'endhnote'],
  ['/ note over S2', 'S1 -> S2: Accept(1, slot=1, z)', 'end note'],
  ['rnote <<aside>> right of S2', 'S1 -> S2: Accept(1, slot=1, z)', 'end rnote'],
  ['note over S2 [[https://example.org]]', 'S1 -> S2: Accept(1, slot=1, z)', 'end note'],
  ['note bottom', 'S1 -> S2: Accept(1, slot=1, z)', 'end note'],
  ['ref over S1, S2', 'S1 -> S2: Accept(1, slot=1, z)', 'end ref'],
  ['legend right', 'S1 -> S2: Accept(1, slot=1, z)', 'endlegend'],
  ['title', 'S1 -> S2: Accept(1, slot=1, z)', 'end title'],
  ['center footer', 'S1 -> S2: Accept(1, slot=1, z)', 'endfooter'],
  ['note left', 'Legend', 'S1 -> S2: Accept(1, slot=1, z)', 'end note'],
  ['/ note over S2: S1 -> S2: Accept(1, slot=1, z)'],
])('reads no statement inside “%s”', (...note) => {
  const lines = ['S1 -> S2: Accept(1, slot=1, x)', ...note, 'S1 -> S2: Accept(1, slot=2, y)', 'S2 -> S1: Accepted(1, slots 1-2)'];
  const { verdict, chosen } = judgeDiagram(lines.join('\n'));
  expect({ verdict, chosen }).toEqual({ verdict: 'yes', chosen: ['slot 1 (x)', 'slot 2 (y)'] });
});

it('reads the arrows after a title that has no end', () => {
  expect(judgeDiagram(failoverWith('title', 'S1 -> S2: Accept(1, slot=1, z)', 'note left', 'text', 'end note')).verdict).toBe('no');
});

it.each([
  [['A2'], 'Depends on the history'],
  [['A2', 'A3'], 'Not chosen by these messages'],
])('counts %j out of an earlier vote if they report the slot as empty', (deniers, outcome) => {
  const lines = ['L -> A1, A2, A3: Prepare(9)', 'A1 -> L: Promise(9, slot 1: (4, x), slot 2: (4, y))'];
  const denials = deniers.map((name) => `${name} -> L: Promise(9, slot 1: (4, x), slot 2: none)`);
  const read = readAnySequence([...lines, ...denials].join('\n'));
  expect(read.ok && answerSubject(read.value)[1]!.findings).toMatchObject([{ outcome: 'Chosen' }, { outcome }]);
});

it('omits the new proposal of a committed entry', () => {
  const { scenario, runNotes } = judgeDiagram(failoverWith('S1 -> S2: Commit(slot=1)'));
  expect(scenario!.match(/deliver Accept \d n3 -> n2/g)).toHaveLength(1);
  expect(runNotes!.join()).toContain('omits the proposal on line 7');
});

it.each([
  ['an overwritten entry', 'On line 4, S3 proposes b in slot 2 instead.', 'deliver Accept 2 n3 -> n2'],
  ['a hidden vote', 'On line 4, S2 reports its actual votes instead. On line 5, S3 proposes a in slot 1 instead.', 'expect chosen 1 v=a'],
  ['a lower promise', 'The run ends before line 4.', 'expect chosen 2 v=b'],
  ['an early commit', 'The run ends before line 3.', 'drop Accept'],
])('plays what really happens after %s', (title, description, directive) => {
  const { correctedRun } = judgeDiagram(textOf(title));
  expect(correctedRun!.description).toContain(description);
  expect(correctedRun!.scenario).toContain(directive);
});

it('treats the unanswered Accepts before and after an unread note alike', () => {
  const text = 'S1 -> S2: Accept(1, slot=1, a)\nNote over S2: das Kabel ist defekt\nS1 -> S2: Accept(1, slot=2, b)';
  expect(judgeDiagram(text)).toMatchObject({ verdict: 'yes', chosen: [] });
  expect(judgeDiagram(`${text}\nS2 -> S1: Accepted(1, slot=2)`).chosen).toEqual(['slot 2 (b)']);
});

it('plays the Reject that an acceptor really sends', () => {
  const { correctedRun } = judgeDiagram(textOf('a deposed leader').replace(', from slot 1', '').replace('Nack(2)', 'Accepted(1, slot=2)'));
  expect(correctedRun!.scenario).toContain('deliver Reject n2 -> n1');
});

it('ends the steps at the last arrow, before any heartbeat or retry', () => {
  const { source, start } = openSteppedScenario(judgeDiagram(textOf('a failover with a gap')).scenario!);
  const { steps, isLast } = new BlockScan(source, 0).finish(undefined);
  expect(isLast).toBe(true);
  expect(steps.at(-1)!.kind).toBe('summary');
  expect(steps.at(-1)!.event).toBeLessThanOrEqual(start);
});

it('follows the chosen roles and cluster size', () => {
  const text = 'S1 -> S2, S3: Accept(1, slot=1, a)\nS1 -> S2: Accept(1, slot=2, b)';
  expect(judgeDiagram(text).chosen).toEqual(['slot 1 (a)', 'slot 2 (b)']);
  expect(judgeDiagram(text, { roles: [], acceptorCount: 5 }).chosen).toEqual(['slot 1 (a)']);
  expect(judgeDiagram(text, { roles: [{ lifelineId: 'S1', isAcceptor: false }], acceptorCount: null }).chosen).toEqual(['slot 1 (a)']);
});

it.each(['AppendEntries(term=1, index=1)', 'request_vote(2)'])('refuses %s with a pointer to tables', (label) => {
  expect(() => judgeDiagram(`sequenceDiagram\nS1->>S2: ${label}\nS2->>S1: OK(index=2)`)).toThrow(/^Line 2: .*Raft.* as a table/);
  expect(chooseReader(`S1 -> S2: ${label}`, 'multi-paxos')).toBe('sequence');
});

it('refuses more messages than its limit', { tags: ['slow'] }, () => {
  const lines = Array.from({ length: 30 }, (_, i) => `S1 -> S2, S3: Accept(1, slots ${20 * i + 1}-${20 * i + 20})`);
  expect(() => judgeDiagram(lines.join('\n'))).toThrow('at most 1000');
});

for (const { size, tags } of samplesByTier({ slow: 40, soak: 400 }))
  it(`refuses or answers any edited diagram (${size} diagrams)`, { tags }, async () => {
    const split = (text: string): string[] => text.split(/(\w+|\n)/);
    const pieces = CASES.flatMap(({ text }) => [...split(text), ...text.split('\n').map((line) => `\n${line}\n`)]);
    const edits = fc.array(fc.tuple(fc.nat(), fc.constantFrom(...new Set(pieces), '999999999', '"', '\ue000')), { maxLength: 3 });
    const property = fc.property(fc.constantFrom(...CASES), edits, ({ text }, changes) => {
      const edited = changes.reduce((parts, [index, piece]) => parts.with(index % parts.length, piece), split(text)).join('');
      if (readAnySequence(edited).ok) expect(judgeDiagram(edited).reason).not.toMatch(/undefined|NaN/);
    });
    await fc.assert(property, { numRuns: size });
  });
