// @module-tag slow
// Writes one run in every format that people read, under a course's notation. The page's views are in app/notation.test.tsx.
import { strFromU8, unzipSync } from 'fflate';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { printNotation, setCurrentNotation } from '../base/index.ts';
import { COURSE_NOTATION, findDefaultNotation } from '../base/notation/testing.ts';
import { BOARD_VIEWS } from '../core/history/run-annotations.ts';
import { readTrace, writeTrace } from '../core/trace/trace-file.ts';
import { exportMessagePictures } from '../features/export/job/message-pictures-job.ts';
import { exportLectureSlides } from '../features/export/job/slides-job.ts';
import { unwrapOrReject } from '../runtime/host/rejected-error.ts';
import { makeRunCursor } from '../runtime/traces/run-walker.ts';
import type { CLI_EXPORT_FORMAT_IDS } from './commands.ts';
import { runCli } from './testing.ts';

const TITLE = 'Plan n1 for v=add';
const SCENARIO = `title ${TITLE}
cluster 3 clients=0
timeout n1
run until leader n1
command v=add to n1
run until acknowledged 1
crash n1
timeout n2
run until leader n2`;
const OPTION = ['--notation', printNotation(COURSE_NOTATION)];

let trace = '';

beforeAll(async () => {
  const { run, digests } = unwrapOrReject(readTrace((await runCli(['run', '-'], SCENARIO)).out));
  const bookmark = { branch: 0, event: run.branches[0]!.tip, title: 'The end', text: '', generatedTitle: true } as const;
  trace = writeTrace({ ...run, bookmarks: [bookmark] }, digests);
});

async function write(command: string, ...options: string[]): Promise<string> {
  const { code, out, err } = await runCli([command, '-', ...options], trace);
  expect(code, err).toBe(0);
  return out;
}

function expectConverted(text: string): void {
  expect(text).toContain('S2');
  expect(text).not.toContain('Plan S1');
  expect(findDefaultNotation(text.replaceAll(TITLE, '').split('\n'))).toEqual([]);
}

const textOfSvg = (svg: string): string => [...svg.matchAll(/>([^<>]+)</g)].map((match) => match[1]!).join('\n');

/** For each format, the part that people read. A new format must say whether it has one. */
const READ_PARTS: Record<(typeof CLI_EXPORT_FORMAT_IDS)[number], ((file: string) => string) | 'data' | 'the same shapes or page'> = {
  shiviz: (file) => file,
  chrome: (file) => file,
  // A participant's ID is not displayed.
  mermaid: (file) => file.match(/(: | as ).*/g)!.join('\n'),
  svg: textOfSvg,
  tikz: (file) => file,
  lesson: (file) => file.replace(/```scenario.*?```/gs, ''),
  pdf: 'the same shapes or page',
  slides: 'the same shapes or page',
  html: 'the same shapes or page',
  history: 'data',
  edn: 'data',
  csv: 'data',
  events: 'data',
  itf: 'data',
};

describe('in a course’s notation', () => {
  for (const [format, read] of Object.entries(READ_PARTS)) {
    if (read === 'data')
      it(`the export ${format} is unchanged`, async () =>
        expect(await write('export', '--format', format, ...OPTION)).toBe(await write('export', '--format', format)));
    else if (typeof read === 'function')
      it(`the export ${format} has no default name`, async () =>
        expectConverted(read(await write('export', '--format', format, ...OPTION))));
  }

  it.each(BOARD_VIEWS.filter((view) => view !== 'chart'))('the figure %s has no default name, and keeps the title', async (view) => {
    const text = textOfSvg(await write('export', '--format', 'svg', '--figure', view, '--title', '--caption', ...OPTION));
    expect(text).toContain(TITLE);
    expectConverted(text);
  });

  it.each([['show', '--events'], ['show', '--steps'], ['table']])('%s %s prints no default name', async (command, ...options) =>
    expectConverted(await write(command, ...options, ...OPTION)),
  );

  it('slides and pictures of messages have no default name', async () => {
    setCurrentNotation(COURSE_NOTATION);
    onTestFinished(() => setCurrentNotation({}));
    const open = () => makeRunCursor({ name: 'A run', text: SCENARIO });
    const bookmarks = [{ branch: 0, event: open().end, title: '', text: '', generatedTitle: true } as const];
    const slides = { kind: 'slides', as: 'svg', theme: 'light', source: { bookmarks }, audience: 'teacher' } as const;
    const pictures = { kind: 'messages', as: 'svg', theme: 'light', showsLog: true, scale: 1, messages: 'arrive', from: 0, to: 8 } as const;
    for (const { file } of [
      await exportLectureSlides(slides, TITLE, open(), () => undefined),
      await exportMessagePictures(pictures, TITLE, open(), () => undefined),
    ]) {
      const members = Object.entries(unzipSync(new Uint8Array(await file.arrayBuffer())));
      expectConverted(members.map(([name, bytes]) => (name.endsWith('.md') ? strFromU8(bytes) : textOfSvg(strFromU8(bytes)))).join('\n'));
    }
  });
});
