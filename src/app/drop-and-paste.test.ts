import { expect, test } from 'vitest';
import { classifyImportedText } from './drop-and-paste.ts';

const PAGE = 'https://example.org/courses/synod/';

const linkWith = (params: Record<string, string>): unknown => ({ kind: 'link', params: new Map(Object.entries(params)) });

test('finds a link on its own, inside a sentence, or wrapped across lines', () => {
  const link = linkWith({ trace: 'abc-_123', event: '1204' });
  const url = `${PAGE}#trace=abc-_123&event=1204`;
  for (const text of [
    url,
    `  ${url}\n`,
    `Look at this: ${url} – what happens next?`,
    `(${url})`,
    `See ${url}.`,
    '#trace=abc-_123&event=1204',
  ])
    expect(classifyImportedText(text)).toEqual(link);
  expect(classifyImportedText(`${url.slice(0, 50)}\n${url.slice(50)}`)).toEqual(link);
  expect(classifyImportedText(`${PAGE}#trace=abc`)).toEqual(linkWith({ trace: 'abc' }));
  // A link's `trace` parameter is not validated until it is decompressed.
  expect(classifyImportedText(`${PAGE}#trace=%20!`)).toEqual(linkWith({ trace: ' !' }));
});

test('finds the links of features', () => {
  expect(classifyImportedText(`Start with ${PAGE}#lesson=majority.`)).toEqual(linkWith({ lesson: 'majority' }));
  expect(classifyImportedText(`${PAGE}#practise=leader&seed=7`)).toEqual(linkWith({ practise: 'leader', seed: '7' }));
  expect(classifyImportedText(`${PAGE}#compare=costs&with=nodes=3+delay=5ms`)).toEqual(
    linkWith({ compare: 'costs', with: 'nodes=3 delay=5ms' }),
  );
});

test('opens a lesson or a trace that contains a link, instead of following the link', () => {
  for (const text of [`# Mine\n\nFirst take ${PAGE}#lesson=majority\n\n## A stop`, `{"format":"synod-trace","notes":"${PAGE}#trace=abc"}`])
    expect(classifyImportedText(text)).toEqual({ kind: 'trace', text });
});

test('recognizes a trace by its first character', () => {
  expect(classifyImportedText('\n {"format":"synod-trace"}\n')).toEqual({ kind: 'trace', text: '{"format":"synod-trace"}' });
});

test('recognizes a scenario by its first line or as JSON', () => {
  for (const text of ['title Mine\ncluster 3', '# why it exists\n\ncluster n1 n2 n3 exact', '{ "format": "synod-scenario", "version": 1 }'])
    expect(classifyImportedText(text)).toEqual({ kind: 'trace', text });
});

test('recognizes a scenario autoformatted by Word or a phone', () => {
  expect(classifyImportedText('Title Mine\vCluster\u00a03\vRun until leader')).toEqual({
    kind: 'trace',
    text: 'Title Mine\vCluster\u00a03\vRun until leader',
  });
});

test('rejects a URL or file name that does not contain the run, with an explanation', () => {
  expect(classifyImportedText(`${PAGE}#world=the-leader-dies&event=1204`)).toMatchObject({
    kind: 'refused',
    why: expect.stringMatching(/does not contain the run/),
  });
  expect(classifyImportedText(`${PAGE}#world=a&event=3&what-if=window%3D1`)).toMatchObject({ kind: 'refused' });
  expect(classifyImportedText('leader-dies.synod.json')).toMatchObject({ kind: 'refused', why: expect.stringMatching(/name of a file/) });
});

test('ignores an empty paste', () => {
  expect(classifyImportedText(' \n')).toEqual({ kind: 'nothing' });
});

test('answers unrecognized text with an example of what it reads', () => {
  for (const text of [
    'What happens if the leader crashes after Phase 1?',
    'graph LR\n  A --> B',
    'Paxos',
    'try this',
    'https://example.org/#section',
    'x = y && event=3',
    'import x from "y"',
    'cluster analysis',
    'The title Paxos',
  ])
    expect(classifyImportedText(text)).toMatchObject({ kind: 'refused', why: expect.stringContaining('“S1: 1:x 2:y”') });
});

test.each([
  'Node\t1\t2\nA\t1\t1\nB\t1\t1\nC\t1\t',
  '\t1\t2\nA\t1:x\t1:y\nB\t1:x\t\nC\t\t',
  '| Node | Promised | 1 |\n|---|---|---|\n| A | 1 | 1:x |\n| B | 1 | 1:x |\n| C | | |',
  '<b>Node</b>,1,2\nA,1,1\nB,1,',
  'Alice 1 1 2\nBob 1 1',
  'a: [1, 1]\nb: [1]',
  'slot  1  2\nA     x  y\nB     x',
])('gives %j to the reader of tables, whatever its names', (text) => {
  expect(classifyImportedText(text)).toEqual({ kind: 'table' });
});
