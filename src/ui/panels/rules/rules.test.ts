import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseSpecRules } from './rules.ts';

const read = (path: string): string => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8');
const rules = parseSpecRules(read('protocols/paxos/SPEC.md'));

it('parses the text and heading of each rule', () => {
  expect(rules.get('L3')).toEqual({ code: 'L3', about: 'Leader', text: expect.stringMatching(/^For each slot .*\. \[PMS §3\]/) });
  for (const { text } of rules.values()) expect(text).toMatch(/^\S[^\n]{20,}[.\])]$/);
});

it.each(['paxos', 'raft'])('includes every example of a %s rule, which a blank line would cut off', (protocol) => {
  const spec = read(`protocols/${protocol}/SPEC.md`);
  const [sectionsWithRules] = spec.split('## Recoverability');
  const shown = [...parseSpecRules(spec).values()].map(({ text }) => text).join(' ');
  expect(sectionsWithRules!.match(/^\*Example:\*.*/gm)!.filter((example) => !shown.includes(example))).toEqual([]);
});

it('includes every rule that an event refers to', () => {
  const named = new Set(
    [...read('core/narration/testdata/sentences.txt').matchAll(/\. \[((?:[A-Z]\d+ ?)+)\] ·/g)].flatMap((m) => m[1]!.split(' ')),
  );
  expect(named.size).toBeGreaterThan(30);
  for (const code of named) expect([...rules.keys()]).toContain(code);
});

it.each(['paxos', 'raft'])('reads the %s rules with CRLF line endings', (protocol) => {
  const spec = read(`protocols/${protocol}/SPEC.md`).replaceAll('\r\n', '\n');
  expect(parseSpecRules(spec).size).toBeGreaterThan(10);
  expect(parseSpecRules(spec.replaceAll('\n', '\r\n'))).toEqual(parseSpecRules(spec));
});
