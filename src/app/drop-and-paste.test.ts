import { expect, test } from 'vitest';
import { classifyImportedText } from './drop-and-paste.ts';
import { buildTraceFragment } from '../ui/state/share-link.ts';

const PAGE = 'https://example.org/courses/synod/';

test('finds a link on its own, inside a sentence, or wrapped across lines', () => {
  const link = { kind: 'link', packed: 'abc-_123', event: 1204 };
  const url = `${PAGE}#${buildTraceFragment('abc-_123', 1204)}`;
  for (const text of [url, `  ${url}\n`, `Look at this: ${url} – what happens next?`, `#${buildTraceFragment('abc-_123', 1204)}`])
    expect(classifyImportedText(text)).toEqual(link);
  expect(classifyImportedText(`${url.slice(0, 50)}\n${url.slice(50)}`)).toEqual(link);
  expect(classifyImportedText(`${PAGE}#trace=abc`)).toEqual({ kind: 'link', packed: 'abc', event: null });
  // The payload is not validated until it is decompressed.
  expect(classifyImportedText(`${PAGE}#trace=%20!`)).toMatchObject({ kind: 'link', packed: '%20!' });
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
    text: 'title Mine\ncluster\u00a03\nrun until leader',
  });
});

test('rejects a URL or file name that does not contain the run, with an explanation', () => {
  expect(classifyImportedText(`${PAGE}#world=the-leader-dies&event=1204`)).toMatchObject({
    kind: 'refused',
    why: expect.stringMatching(/does not carry the run/),
  });
  expect(classifyImportedText('leader-dies.synod.json')).toMatchObject({ kind: 'refused', why: expect.stringMatching(/name of a file/) });
});

test('ignores unrelated text', () => {
  for (const text of [
    '',
    'Paxos',
    'https://example.org/#section',
    'x = y && event=3',
    'import x from "y"',
    'cluster analysis',
    'The title Paxos',
  ])
    expect(classifyImportedText(text)).toEqual({ kind: 'nothing' });
});
