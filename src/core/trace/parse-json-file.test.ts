import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { samplesByTier } from '../../base/tier-testing.ts';
import { parseJsonFile, type JsonLimits } from './parse-json-file.ts';

function errorOf(text: string, limits: JsonLimits = { depth: 3 }): string | undefined {
  const parsed = parseJsonFile(text, 'a.json', limits);
  return parsed.ok ? undefined : parsed.error;
}

it.each([
  ['{\n "a": [1,\n 2,\n ]\n}', 'line 3, column 3: found a comma before “]”'],
  ['{\r\n "a": 1,\r\n}', 'line 2, column 8: found a comma before “}”'],
  ['{\n // Week 3\n "a": 1}', 'line 2, column 2: found a comment'],
  ['{"a": 1\n "b": 2}', 'line 2, column 2: found “"b": 2}”; expected a comma or “}”'],
  ['{\n“a”: 1}', 'line 2, column 1: found ““a”: 1}”; expected the name of a field in straight double quotes'],
  ['{"a":\u00a01}', 'line 1, column 6: found the character U+00A0'],
  ['{"a": "one\ntwo"}', 'line 1, column 11: found a line break'],
  ['{"a": "C:\\users"}', 'line 1, column 10: found “\\users"}”; expected an escape'],
  ['{"a": "\u2028",\n"b" 2}', 'line 2, column 5: found “2}”; expected a colon'],
  ['{}\n{}', 'line 2, column 1: found “{}”; expected the end of the file'],
  ['{"a": "one\n', 'line 1, column 11: found the end of the file; expected a closing quote. The file is incomplete'],
])('names the position of the mistake in %j', (text, message) => expect(errorOf(text)).toContain(`a.json, ${message}`));

it('accepts a text at each limit, and refuses one beyond it without reading on', () => {
  const limits = { depth: 2, values: 5, containers: 3 };
  expect(errorOf('[[1],{"a":2}]', limits)).toBeUndefined();
  expect(errorOf('[[[', limits)).toContain('at most 2 levels');
  expect(errorOf('[1,2,3,4,5', limits)).toContain('too many values; expected at most 5');
  expect(errorOf('[[],[],[', limits)).toContain('too many objects and lists; expected at most 3');
});

const pieces = fc.constantFrom(...'{}[]",:\\/-+.0eEu \n\t\r\v\0\u2028\ufeff\ud800', 'null', '\\u12', '');
const editedJson = fc
  .tuple(fc.jsonValue({ stringUnit: 'binary' }), fc.nat(2), fc.array(fc.tuple(fc.nat(), fc.nat(2), pieces), { maxLength: 3 }))
  .map(([value, indent, edits]) =>
    edits.reduce(
      (text, [at, removed, piece]) =>
        text
          .split('')
          .toSpliced(at % (text.length + 1), removed, piece)
          .join(''),
      JSON.stringify(value, null, indent),
    ),
  );

function parseNatively(text: string): unknown {
  try {
    return { ok: true, value: JSON.parse(text) as unknown };
  } catch {
    return { ok: false, error: expect.stringMatching(/^a\.json, line \d+, column \d+: found .+; expected .+\.$/) };
  }
}

for (const { size, tags } of samplesByTier({ slow: 300, soak: 50_000 }))
  it(`agrees with JSON.parse on ${size} edited texts`, { tags }, async () => {
    const agrees = (text: string): void => void expect(parseJsonFile(text, 'a.json', { depth: 100 })).toEqual(parseNatively(text));
    await fc.assert(fc.property(editedJson, agrees), { numRuns: size });
  });
