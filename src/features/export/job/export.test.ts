// Tests the parts of the export worker that do not need a browser.
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { loadAndSetUpScenario } from '../../../core/scenario/open-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../../../core/scenario/built-in-scenarios.ts';
import { EXPORT_FORMATS } from '../../../core/trace/exports/exports.ts';
import type { ProgressCallback, TraceOperationInput } from '../../../runtime/traces/trace-operations.ts';
import { writeTrace } from '../../../core/trace/trace-file.ts';
import { videoFrameTime, countAnimatedFrames } from '../model/video-timing.ts';
import { THEME_COLORS } from '../../../core/view/drawing/colors.ts';
import type { ExportedFile, TextExportJob } from './export-types.ts';
import { writeRunExport } from '../../../runtime/traces/replay-trace.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import { generateVideoFrames } from './video-job.ts';
import { buildGifPalette } from './gif.ts';
import { exportMessagePictures, renderHtmlIndex, renderMarkdownIndex } from './message-pictures-job.ts';
import { exportFileName, exportTextFile } from './export.ts';

const quiet = (): void => undefined;
const STYLE = { theme: 'light', showsLog: true } as const;

function traceOf(world: string): TraceOperationInput {
  const opened = loadAndSetUpScenario(BUILT_IN_SCENARIOS.find((w) => w.id === world)!.text);
  if (!opened.ok) throw new Error(opened.error);
  const { title, header, journal, startEvent } = opened.value;
  const branch = { id: 0, name: 'First run', parent: null, forkEvent: 0, tip: startEvent };
  const written = { author: '', notes: '', bookmarks: [] };
  const text = writeTrace({ title, ...written, header, branches: [branch], journal: new Map([[0, journal]]), current: 0 }, new Map());
  return { name: world, text };
}

describe('video export', () => {
  it("shows exactly the events up to each frame's time", () => {
    const cursor = makeRunCursor(traceOf('leader-dies'));
    cursor.to(60, quiet);
    const ahead = cursor.fork();
    ahead.to(120, quiet);
    const plan = { from: cursor.at, to: ahead.at, speed: 0.05, fps: 24 };
    const frames = [...generateVideoFrames(cursor, plan)];
    expect(frames.length).toBe(countAnimatedFrames(plan));
    frames.forEach(({ frame, timeMicros }, k) => {
      expect(timeMicros).toBe(videoFrameTime(plan, k));
      expect(frame.at).toBeLessThanOrEqual(timeMicros);
      expect(frame.nextAt ?? Infinity).toBeGreaterThan(timeMicros);
    });
    expect(frames.at(-1)!.frame.event).toBeGreaterThanOrEqual(120);
    expect(frames.at(-1)!.frame.sentence).toMatch(/^[\d,]+\.\d{3} ms: /);
  });

  it('does not move the original cursor when a fork advances', () => {
    const cursor = makeRunCursor(traceOf('calm'));
    cursor.to(10, quiet);
    cursor.fork().to(40, quiet);
    expect(cursor.event).toBe(10);
  });
});

describe('pictures of messages', () => {
  const job = { kind: 'messages', as: 'svg', scale: 1, from: 30, to: 90, messages: 'arrive', ...STYLE } as const;

  it('produces a reproducible ZIP of numbered images and two index files', { tags: ['slow'] }, async () => {
    const trace = traceOf('leader-dies');
    const make = async (): Promise<Uint8Array> =>
      new Uint8Array(await (await exportMessagePictures(job, 'A <run>', makeRunCursor(trace), quiet)).file.arrayBuffer());
    const first = await make();
    expect(await make()).toEqual(first);
    const files = unzipSync(first);
    const pictures = Object.keys(files).filter((n) => n.endsWith('.svg'));
    expect(pictures.length).toBeGreaterThan(5);
    expect(pictures.map((n) => Number(n.split('-')[0]))).toEqual(pictures.map((_, i) => i + 1));
    expect(strFromU8(files['index.html']!)).toContain('<h1>A &lt;run&gt;</h1>');
    expect(strFromU8(files['index.md']!)).toContain('# A \\<run\\>');
  });

  it('produces more slides when sends count, and rejects a range with no deliveries', { tags: ['slow'] }, async () => {
    const trace = traceOf('leader-dies');
    const noteOf = async (messages: 'arrive' | 'all'): Promise<number> =>
      Number.parseInt((await exportMessagePictures({ ...job, messages }, '', makeRunCursor(trace), quiet)).note, 10);
    expect(await noteOf('all')).toBeGreaterThan(await noteOf('arrive'));
    await expect(exportMessagePictures({ ...job, from: 30, to: 30 }, '', makeRunCursor(trace), quiet)).rejects.toThrow(
      'No message arrives from event 30 to event 30.',
    );
  });
});

describe('slide index pages', () => {
  const slide = { name: '1-event-7.svg', event: 7, at: 1500, sentence: 'n1 <b> proposes x=*1* | "y"' };

  it('escapes user-written text', () => {
    expect(renderHtmlIndex('t', 'dark', [slide])).toContain('n1 &lt;b&gt; proposes x=*1* | &quot;y&quot;');
    expect(renderMarkdownIndex('t', [slide])).toContain('n1 \\<b\\> proposes x=\\*1\\* \\| "y"');
    expect(renderMarkdownIndex('t', [slide])).toContain('## 1.500 ms, event 7');
  });
});

describe('text export', () => {
  const written = (job: TextExportJob, source: TraceOperationInput, report: ProgressCallback = quiet): ExportedFile =>
    exportTextFile(job, writeRunExport(source, job), report);

  it('ends at the requested event in every format', async () => {
    const trace = traceOf('leader-dies');
    for (const { id, extension } of EXPORT_FORMATS) {
      const progress: number[] = [];
      const exported = written({ kind: 'text', format: id, from: 0, to: 80, rowIntervalMicros: 100_000 }, trace, (_, done) =>
        progress.push(done),
      );
      expect([id, exported.extension, exported.file.size > 50, progress.at(-1)]).toEqual([id, extension, true, 80]);
    }
  });

  it('can start a diagram in the middle of the run', async () => {
    const trace = traceOf('leader-dies');
    const diagram = async (from: number): Promise<string[]> =>
      (await written({ kind: 'text', format: 'mermaid', from, to: 120, rowIntervalMicros: 1 }, trace).file.text()).split('\n');
    const [full, part] = [await diagram(0), await diagram(80)];
    expect(part.find((l) => l.includes('Note'))).toBe('  Note over n1: 80 events of the run lie before.');
    expect(full.slice(-3)).toEqual(part.slice(-3));
    expect(part.length).toBeLessThan(full.length);
  });

  it("rejects an unreadable trace with the parser's error message", () => {
    const text = '{"format":"synod-trace","version":99}\n';
    expect(() => written({ kind: 'text', format: 'csv', from: 0, to: 1, rowIntervalMicros: 1 }, { name: 'x', text })).toThrow(
      /^x: .*A newer Synod wrote this file/,
    );
  });
});

describe('GIF palette', () => {
  it("contains the theme's exact colors and has 256 entries", () => {
    for (const theme of ['light', 'dark'] as const) {
      const palette = buildGifPalette(theme);
      expect(palette.length).toBe(256);
      const has = new Set(palette.slice(0, 255).map((c) => c.join()));
      const { surface, ink, bg, nodes } = THEME_COLORS[theme];
      for (const hex of [surface, ink, bg, ...nodes]) expect(has).toContain([1, 3, 5].map((i) => parseInt(hex.slice(i, i + 2), 16)).join());
    }
  });
});

it.each(['Failover', 'Failover lecture'])('names the slides of “%s” with one “lecture”', (title) => {
  const request = { title, job: { kind: 'slides', audience: 'teacher' } } as Parameters<typeof exportFileName>[0];
  expect(exportFileName(request)).toBe('failover-lecture');
});
