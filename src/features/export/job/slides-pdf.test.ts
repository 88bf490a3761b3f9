// @module-tag slow
import { readFileSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { ANSWERS_KEYWORD, readPdfInfo } from '../../../runtime/pdf/pdf-info.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import { exportLectureSlides } from './slides-job.ts';

afterEach(() => void vi.unstubAllGlobals());

it.each([
  ['teacher', ANSWERS_KEYWORD],
  ['students', ''],
] as const)('a PDF for the %s says whether it has answer slides', async (audience, keywords) => {
  vi.stubGlobal('fetch', async (font: URL) => new Response(readFileSync(font)));
  const bookmarks = [{ branch: 0, event: 3, title: 'Prepare', text: '', question: { ask: 'Who leads?', answers: [], why: 'Nobody.' } }];
  const job = { kind: 'slides', as: 'pdf', theme: 'light', source: { bookmarks }, audience } as const;
  const { file } = await exportLectureSlides(
    job,
    '共识',
    makeRunCursor({ name: 'test', text: 'cluster 3\nrun until leader' }),
    () => undefined,
  );
  expect(readPdfInfo(Buffer.from(await file.arrayBuffer()).toString('latin1'))).toEqual({ title: '共识', keywords });
});
