import * as fc from 'fast-check';
import { zipSync } from 'fflate';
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
    ['CR', utf8(SCENARIO.replaceAll('\n', '\r'))],
    ['Word’s Shift+Enter', utf8(SCENARIO.replaceAll('\n', '\v'))],
  ])('decodes to the same text from %s', (_, bytes) => {
    expect(decodeTextFile(bytes, 'x')).toEqual({ ok: true, value: SCENARIO });
  });

  it.each([
    [utf8(''), 'x is empty'],
    [utf8(' \r\n\u00a0'), 'x is empty'],
    [utf8('title Mine cluster 3 run until leader'), 'x is one line, and all of it a title'],
    [zipSync({ 'xl/workbook.xml': utf8('') }), 'x is an Excel workbook'],
  ])('%#: is rejected: %s %s', (bytes, expectedError) => {
    expect(decodeTextFile(bytes, 'x')).toMatchObject({ error: expect.stringContaining(expectedError) as string });
  });

  it.each([
    ['Latin-1', latin1('title Élection\ncluster 3\n')],
    ['UTF-16 without a mark', utf16('cluster 3\n', 'little')],
    ['UTF-16, big end first, without a mark', utf16('cluster 3\n', 'big')],
    ['UTF-32', latin1('\xff\xfe\0\0c\0\0\0')],
    ['UTF-8 that ends within a character', utf8('title É').subarray(0, -1)],
    ['a Word document', zipSync({ 'word/document.xml': utf8('cluster 3') })],
  ])('is refused with the fix if it is %s', (_, bytes) => {
    const error = /^x is not UTF-8 text: .*Save text as plain UTF-8\. Synod opens /;
    expect(decodeTextFile(bytes, 'x')).toMatchObject({ error: expect.stringMatching(error) as string });
  });

  it('yields text or a one-line error for arbitrary bytes', { tags: ['slow'] }, async () => {
    const beginnings = ['', 'PK\u0003\u0004', '{"format":', 'title A\n', '# A\n', '\u00ff\u00fe', '```\n', 'p1 {"p1":1}\n'].map(latin1);
    await fc.assert(
      fc.property(fc.constantFrom(...beginnings), fc.uint8Array({ maxLength: 60 }), (prefix, rest) => {
        const read = decodeTextFile(Uint8Array.from([...prefix, ...rest]), 'x');
        expect(read.ok ? '.' : read.error).toMatch(/^[^\n]*\.$/);
      }),
      { numRuns: 500 },
    );
  });
});
