import { describe, expect, it } from 'vitest';
import { SAMPLE_TRACE } from '../testing.ts';
import { makeEventLinesWriter } from './event-lines.ts';
import { toFlattenedRun, replayFlattenedRun } from './replay-events.ts';
import { EXPORT_FORMATS, findExportFormat, exportFlattenedRun } from './exports.ts';
import { writeExportLines } from './testing.ts';

describe('an export', () => {
  it('yields chunks with monotonic progress that concatenate to the full text', { tags: ['slow'] }, () => {
    for (const { id, extension } of EXPORT_FORMATS) {
      const parts = [...exportFlattenedRun(toFlattenedRun(SAMPLE_TRACE.run), id)];
      expect(parts.length).toBeGreaterThan(1);
      parts.forEach((p, i) => expect(p.done).toBeGreaterThanOrEqual(parts[i - 1]?.done ?? 0));
      expect(parts.at(-1)!.done).toBe(300);
      expect(parts.map((p) => p.text).join('')).toMatch(/\n$/);
      expect(findExportFormat(id)?.extension).toBe(extension);
    }
    const fullText = [
      ...writeExportLines(makeEventLinesWriter(SAMPLE_TRACE.run.header), replayFlattenedRun(toFlattenedRun(SAMPLE_TRACE.run))),
    ]
      .map((l) => `${l}\n`)
      .join('');
    expect([...exportFlattenedRun(toFlattenedRun(SAMPLE_TRACE.run), 'events')].map((p) => p.text).join('')).toBe(fullText);
  });

  it('uses the requested branch', () => {
    const fork = { id: 1, name: 'before', parent: 0, forkEvent: 20, tip: 20 };
    const run = { ...SAMPLE_TRACE.run, branches: [SAMPLE_TRACE.run.branches[0]!, fork] };
    expect([...exportFlattenedRun(toFlattenedRun(run, 1), 'events')]).toMatchObject([{ done: 20, total: 20 }]);
  });

  it('stops when the generator is closed', () => {
    const parts = exportFlattenedRun(toFlattenedRun(SAMPLE_TRACE.run), 'events');
    expect(parts.next().value).toMatchObject({ total: 300 });
    parts.return(undefined);
    expect(parts.next()).toEqual({ done: true, value: undefined });
  });
});
