import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeTextFile } from './file-text.ts';

const SCENARIO = 'title Élection – n2\ncluster 3\nrun until leader\n';
const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);
const latin1 = (text: string): Uint8Array => Uint8Array.from(text, (c) => c.charCodeAt(0));

function utf16(text: string, order: 'little' | 'big'): Uint8Array {
  const bytes = new DataView(new ArrayBuffer(2 * text.length));
  [...text].forEach((c, i) => bytes.setUint16(2 * i, c.charCodeAt(0), order === 'little'));
  return new Uint8Array(bytes.buffer);
}

describe('a file', () => {
  it.each([
    ['UTF-8', utf8(SCENARIO)],
    ['UTF-8 with its mark', utf8(`\ufeff${SCENARIO}`)],
    ['UTF-16 with its mark', utf16(`\ufeff${SCENARIO}`, 'little')],
    ['UTF-16, big end first, with its mark', utf16(`\ufeff${SCENARIO}`, 'big')],
    ['UTF-16 without a mark', utf16(SCENARIO, 'little')],
    ['UTF-16, big end first, without a mark', utf16(SCENARIO, 'big')],
    ['CR', utf8(SCENARIO.replaceAll('\n', '\r'))],
    ['Word’s Shift+Enter', utf8(SCENARIO.replaceAll('\n', '\v'))],
  ])('decodes to the same text from %s', (_, bytes) => {
    expect(decodeTextFile(bytes, 'x')).toEqual({ ok: true, value: SCENARIO });
  });

  it.each([
    [utf8(''), 'x is empty'],
    [utf8(' \r\n\u00a0'), 'x is empty'],
    [latin1(SCENARIO.replace('–', '-').replace('title', '# one\r\ntitle')), 'x, line 2: found bytes that are no text in UTF-8'],
    [utf8('cluster 3\nrun\0 1s'), 'x, line 2: found a NUL'],
    [utf8('title Mine cluster 3 run until leader'), 'x is one line, and all of it a title'],
    [latin1(`PK\u0003\u0004${'.'.repeat(26)}[Content_Types].xml`), 'x is an Office document'],
    [latin1('PK\u0003\u0004.........homework/a.synod.json'), 'x is a ZIP archive'],
    [latin1('%PDF-1.7'), 'x is a PDF'],
    [latin1('{\\rtf1\\ansi title'), 'x is formatted text (RTF)'],
    [utf8('<!doctype html>\n<title>A</title><script type="application/x-ndjson" id="synod-run">'), 'x is a web page saved by Synod'],
    [utf8('<!DOCTYPE html><title>Log in</title>'), 'x is a page or a picture'],
    [utf8('https://example.org/synod/#trace=abc&event=4'), 'x holds a link'],
    [utf8('[InternetShortcut]\r\nURL=https://example.org/#trace=abc'), 'x holds a link'],
    [utf8('My answer: https://example.org/#trace=abc'), 'x holds a link'],
  ])('%#: is rejected: %s %s', (bytes, expectedError) => {
    const read = decodeTextFile(bytes, 'x');
    expect(read.ok ? '' : read.error).toContain(expectedError);
    expect(read.ok ? '' : read.error).toMatch(/expected .*\.$/);
  });

  it('yields text or a one-line error for arbitrary bytes', { tags: ['slow'] }, () => {
    const beginnings = ['', 'PK\u0003\u0004', '{"format":', 'title A\n', '# A\n', '\u00ff\u00fe', '```\n', 'p1 {"p1":1}\n'].map(latin1);
    fc.assert(
      fc.property(fc.constantFrom(...beginnings), fc.uint8Array({ maxLength: 60 }), (prefix, rest) => {
        const read = decodeTextFile(Uint8Array.from([...prefix, ...rest]), 'x');
        expect(read.ok ? '.' : read.error).toMatch(/^[^\n]*\.$/);
      }),
      { numRuns: 500 },
    );
  });

  it('may contain a link in a title or comment', () => {
    for (const text of ['title See https://example.org/#trace=abc\ncluster 3\n', '# https://example.org/#trace=abc\ncluster 3\n'])
      expect(decodeTextFile(utf8(text), 'x')).toEqual({ ok: true, value: text });
  });
});
