import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MAX_LECTURE_PARTS, readLectureFile, writeLectureFile } from './lecture-file.ts';

const LECTURE = { title: 'Week 3: “failover” <b>', parts: ['{"format":"synod-trace"}\n', 'שלום\n'] };

function errorOf(text: string): string | undefined {
  const read = readLectureFile(text, 'week3');
  return read.ok ? undefined : read.error;
}

describe('a lecture file', () => {
  it('keeps the title and the order of the parts', () => {
    expect(readLectureFile(writeLectureFile(LECTURE), 'week3')).toEqual({ ok: true, value: LECTURE });
  });

  it('is refused if it is cut anywhere', () => {
    const text = writeLectureFile(LECTURE).trimEnd();
    for (let length = 0; length < text.length; length++)
      expect(errorOf(text.slice(0, length))).toMatch(/^week3, line \d.* incomplete or damaged/);
  });

  it('names the line of a typing error, and the field with a wrong type', () => {
    const text = writeLectureFile(LECTURE);
    expect(errorOf(text.replace('"\n ]', '",\n ]'))).toMatch(/^week3, line 7, column \d+: found a comma before/);
    expect(errorOf(text.replace('"version": 1', '"version": "1"'))).toBe('week3, at version: found "1"; expected number.');
  });

  it('is refused before it is parsed if it is nested deeply or has many values', () => {
    const head = '{"format":"synod-lecture","version":1,"title":"","parts":[';
    expect(errorOf(head + '['.repeat(20))).toContain('at most 12 levels');
    for (const part of ['{},', '0,', '"",']) expect(errorOf(head + part.repeat(20_000))).toContain('too many values');
  });

  it('names a newer version, and each limit', () => {
    expect(errorOf('{"format":"synod-lecture","version":2}')).toMatch(/newer version/);
    expect(errorOf(writeLectureFile({ ...LECTURE, parts: [] }))).toBe('week3 has no parts.');
    expect(errorOf(writeLectureFile({ ...LECTURE, parts: Array(MAX_LECTURE_PARTS + 1).fill('') }))).toMatch(/limit of 100 parts/);
    expect(errorOf(writeLectureFile({ ...LECTURE, title: 'x'.repeat(201) }))).toMatch(/limit of 200 characters/);
  });

  it('accepts only a title and a list of texts', async () => {
    const fields = fc.record({ title: fc.oneof(fc.string(), fc.jsonValue()), parts: fc.oneof(fc.array(fc.string()), fc.jsonValue()) });
    await fc.assert(
      fc.property(fields, (body) => {
        const read = readLectureFile(JSON.stringify({ format: 'synod-lecture', version: 1, ...body }), 'week3');
        const hasParts = Array.isArray(body.parts) && body.parts.length > 0 && body.parts.every((part) => typeof part === 'string');
        expect(read.ok).toBe(typeof body.title === 'string' && hasParts);
      }),
    );
  });
});
