// Exports a lecture as a PowerPoint file, opens that in LibreOffice Impress, and reads its pages.
import '../../src/protocols/register/all.ts';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { decode } from 'fast-png';
import { unzipSync } from 'fflate';
import { ANNOTATION_LIMITS } from '../../src/core/history/run-annotations.ts';
import { writeLectureFile } from '../../src/core/trace/lecture-file.ts';
import { HEADER_HEIGHT, SLIDE_SIZE } from '../../src/core/view/board/slide-text.ts';
import { ANSWER, AWKWARD_TEXT, makeLecture, PRIVATE_NOTE, QUESTION, writePart } from '../../src/features/export/job/deck-testing.ts';
import { findExternalProgram } from '../../tools/setup/other-programs.mjs';
import { dropFiles } from '../support/drop-files.ts';
import { expect, test } from '../support/new-user.ts';
import { readPdfPages } from './print-tools.ts';

const at = (name: string): string => test.info().outputPath(name);

/** Returns a text of the given length that ends in `end`. */
const fill = (length: number, end: string): string =>
  'Which value is safe now? '
    .repeat(length)
    .slice(0, length - end.length - 1)
    .trim() + ` ${end}`;

function writeLongestPart(): string {
  const { title, bookmarkTitle, explanation, ask, answers, answer, why } = ANNOTATION_LIMITS;
  const options = Array.from({ length: answers }, (_, i) => ({ text: fill(answer, `option${i}`), right: i === 0 }));
  return writePart(fill(title, 'title'), [
    { title: AWKWARD_TEXT, explanation: 'שלום עולם, n2.' },
    { title: fill(bookmarkTitle, 'caption'), explanation: fill(explanation, 'explanation') },
    { title: 'A long question', explanation: '', question: { ask: fill(ask, 'ask'), answers: options, why: fill(why, 'why') } },
  ]);
}

/** `withNotes` appends a notes page for each slide. */
function convertToPdf(withNotes: boolean): Uint8Array {
  const options = JSON.stringify({ ExportNotesPages: { type: 'boolean', value: String(withNotes) } });
  execFileSync(findExternalProgram('impress')!, [
    `-env:UserInstallation=${pathToFileURL(at('profile')).href}`,
    ...['--headless', '--convert-to', `pdf:impress_pdf_Export:${options}`, '--outdir', at(''), at('deck.pptx')],
  ]);
  return readFileSync(at('deck.pdf'));
}

/** Returns the right and bottom edge of each word on a page, in the units of a slide. */
function readWordCorners(page: number): { readonly right: number; readonly bottom: number }[] {
  const html = execFileSync('pdftotext', ['-bbox', '-f', `${page}`, '-l', `${page}`, at('deck.pdf'), '-'], { encoding: 'utf8' });
  const scale = SLIDE_SIZE.width / Number(/<page width="([\d.]+)"/.exec(html)![1]);
  return [...html.matchAll(/xMax="([\d.]+)" yMax="([\d.]+)"/g)].map(([, x, y]) => ({
    right: Number(x) * scale,
    bottom: Number(y) * scale,
  }));
}

test('Impress shows each slide of a PowerPoint file, with its texts, its board and its notes', async ({ lab, page }) => {
  const { title, parts } = makeLecture();
  await lab.open('#world=calm');
  await dropFiles(page, [['week.synod-lecture.json', writeLectureFile({ title, parts: [...parts, writeLongestPart()] })]]);
  await expect.poll(async () => (await lab.run()).title).toBe('A failover');
  await lab.share('Slides');
  const dialog = page.getByRole('dialog', { name: 'Export' });
  for (const name of ['With answers', 'PowerPoint', 'Teacher copy']) await dialog.getByRole('radio', { name, exact: true }).click();
  const { name, bytes } = await lab.download(() => dialog.getByRole('button', { name: 'Export', exact: true }).click());
  expect(name).toBe('consensus-week-3-teacher-copy.pptx');
  writeFileSync(at('deck.pptx'), bytes);

  const board = decode(unzipSync(bytes)['ppt/media/image-3-1.png']!);
  expect(board.width).toBe(2 * SLIDE_SIZE.width);
  expect(new Set(board.data).size).toBeGreaterThan(100);
  const notesPages = readPdfPages(convertToPdf(true)).slice(14);
  expect(notesPages.flatMap((text, i) => (text.includes(PRIVATE_NOTE) ? i + 1 : []))).toEqual([3]);

  const slides = readPdfPages(convertToPdf(false));
  const expectedTexts = [
    [title, '3 parts'],
    ['A failover', 'Part 1 of 3'],
    ['Before the vote'],
    [QUESTION.ask, 'B The candidate'],
    [QUESTION.ask, '✓ The candidate', ANSWER],
    ['After the vote'],
    ['Other names', 'Part 2 of 3'],
    ['S2'],
    ['S2'],
    ['title', 'Part 3 of 3'],
    [`<b>&amp; "x" 'y' </a:t> $&`],
    ['caption', 'explanation'],
    ['ask', 'option5'],
    ['ask', 'option5', 'why'],
  ];
  expect(slides).toHaveLength(expectedTexts.length);
  for (const [i, slide] of slides.entries()) {
    for (const text of expectedTexts[i]!) expect(slide, `slide ${i + 1}`).toContain(text);
    expect(slide).toMatch(new RegExp(`\\b${i + 1}\\b`));
    expect(readWordCorners(i + 1).filter(({ right, bottom }) => right > SLIDE_SIZE.width || bottom > SLIDE_SIZE.height)).toEqual([]);
  }
  expect(slides[3]).not.toContain(ANSWER);
  const isOverBoard = ({ bottom }: { readonly bottom: number }): boolean => bottom > HEADER_HEIGHT && bottom < SLIDE_SIZE.height * 0.95;
  expect(readWordCorners(12).filter(isOverBoard)).toEqual([]);
  const images = execFileSync('pdfimages', ['-list', at('deck.pdf')], { encoding: 'utf8' });
  expect([...images.matchAll(/^ *(\d+) +\d+ image/gm)].map(([, number]) => Number(number))).toEqual(
    expect.arrayContaining([3, 4, 5, 6, 8, 9, 11, 12, 13, 14]),
  );
});
