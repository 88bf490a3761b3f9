import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { BUILT_IN_SCENARIOS } from '../../core/scenario/built-in-scenarios.ts';
import { isScenarioFile } from '../../core/syntax/detect-format.ts';
import { classifyText, describeWrongKind } from './file-kinds.ts';

test.each([
  ['{"type":"header","format":"synod-trace"}\n{"type":"end"}', 'trace'],
  ['```json\n{“format”: “synod-scenario”}\n```', 'scenario'],
  ['# why\nTitle A\ncluster 3', 'scenario'],
  ['Title A\nGoal leader n1', 'challenge'],
  ['# a\n## b\nquestion Why?\ngoal leader\nfrom world:calm', 'challenge'],
  ['# A\n\n## One\n\n```scenario\ncluster 3\n```', 'lesson'],
  ['{"items":[],"runs":[],"format":"synod-backup"}', 'backup'],
  ['{"format":"synod-answers"}', 'answers'],
  ['{"format":"synod-events","version":1}', 'events'],
  ['# note\n{:process 0, :type :invoke, :f :read}', 'history'],
  ['#jepsen.history.Op{:process 0, :type :invoke, :f :read}', 'history'],
  ['[{"process":0,"type":"invoke","f":"read"}]', 'history'],
  ['n1 starts\nn2 starts\nINFO jepsen.util - 0\t:invoke\t:read\tnil', 'history'],
  ['start\na {"a":1}', 'log'],
  ['Node,1,2\nS1,1,1\nS2,1,2', 'table'],
  ['| Slot | A1 | A2 |\n|---|---|---|\n| 1 | 1.1 x | |', 'table'],
  ['Vorname;Nachname;E-Mail;Aufgabe\nAda;L;ada@example.edu;-', 'gradebook'],
  ['Student,ID,Section,Homework (1)', 'gradebook'],
  // Scenarios without a heading, and damaged files, are left to their parsers.
  ['# a\n## b\nrun 1s\n----\nn1 leads\nn2 follows', null],
  ['clustr n1 n2 n3', null],
  ['{"version":1,"steps":[]}', null],
  [JSON.stringify({ notes: '{"format":"synod-scenario"}' }), null],
  ['Dear all,\nsee below.', null],
])('%j is %s', (text, kind) => expect(classifyText(text)).toBe(kind));

test('every built-in scenario is a scenario', () => {
  expect(new Set(BUILT_IN_SCENARIOS.map(({ text }) => classifyText(text)))).toEqual(new Set(['scenario']));
});

test('a message names the kind, as a guess if it is one, and where the file can go', () => {
  expect(describeWrongKind('{:type :invoke}', 'h.edn', ['trace', 'scenario'])).toBe(
    'h.edn is a client history; expected a saved run or a scenario. Check it on the command line with “synod check”.',
  );
  expect(describeWrongKind('S1 1\nS2 1', 't', ['trace'])).toMatch(/^t looks like a table of logs; .*synod table/);
  expect(describeWrongKind('S1 1\nS2 1', 't', ['table'])).toBeNull();
});

test.each([
  '{"traceEvents":[]}',
  '<!doctype html>\n<title>Log in</title>',
  '{\\rtf1\\ansi\ncluster 3\\par}',
  '% A figure\n\\begin{tikzpicture}',
  'https://example.org/synod/#trace=abc',
])('%j gets the list of files that Synod opens', (text) => {
  expect(describeWrongKind(text, 'x', ['trace', 'scenario'])).toMatch(
    /^x was not recognized; it begins with “.+”\. Synod opens saved runs/,
  );
});

test('a text that starts with a directive is never refused as a scenario', async () => {
  const line = fc.constantFrom('n1 1 1', 'S2,1', '0 :invoke :read', 'a,b@c.org,', '## x', '\\begin{tabular}', '{"a":"b"}', '');
  await fc.assert(
    fc.property(fc.constantFrom('run 1s', 'about n1, n2, n3', '# c\nheal'), fc.array(line), (first, rest) => {
      expect(describeWrongKind([first, '----', ...rest].join('\n'), 'x', ['scenario'])).toBeNull();
    }),
  );
});

test('a trace whose notes quote the tag of a scenario is not run as one', () => {
  for (const notes of ['"format": "synod-scenario"', '“format”: “synod-scenario”'])
    expect(isScenarioFile(JSON.stringify({ format: 'synod-trace', notes }))).toBe(false);
});

test.each([
  '### Ballots\n\nevery attempt has a number.',
  'these are my notes.\n\n# Ballots\n\n## Promises',
  '### Ballots\n\nset the number first.',
  '{% include header.html %}\n\n## Ballots',
  '[TOC]\n\n## Ballots',
  'set up a cluster.\n\n## Start\n\n```scenario\ncluster 3\n```',
])('the notes %j are asked for a title', (text) => {
  expect(describeWrongKind(text, 'x', ['trace', 'scenario'])).toMatch(/^x looks like a lesson that does not start with its title\./);
});

test('prose is not given to the parser of scenarios, but a scenario with a mistake in its first line is', () => {
  expect(describeWrongKind('every attempt has a number.', 'x', ['scenario'])).toMatch(/^x was not recognized/);
  for (const text of ['clustr 3', 'cluster five', '## setup\nclustr 3\nrun 1s', 'hello\ncluster 3'])
    expect(describeWrongKind(text, 'x', ['scenario'])).toBeNull();
  expect(classifyText('titel A\ncluster 3')).toBe('scenario');
});
