// @module-tag slow
// Fills every text field of a lecture up to its limit, and looks for each text in the outputs that show it.
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { strFromU8, unzipSync } from 'fflate';
import { create as openFont } from 'fontkit';
import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { parseLesson } from '../addons/classroom/lessons/model/parse-lesson.ts';
import { samplesByTier } from '../base/tier-testing.ts';
import { ANNOTATION_LIMITS } from '../core/history/run-annotations.ts';
import { blocksToPlainText } from '../core/markdown/markup.ts';
import { optionLabel } from '../core/print/document.ts';
import { flattenShapes } from '../core/print/flatten-shapes.ts';
import { writeLectureFile } from '../core/trace/lecture-file.ts';
import { findEmbeddedTrace } from '../core/trace/standalone-page.ts';
import { writeTrace } from '../core/trace/trace-writer.ts';
import type { TextShape, VectorImage } from '../core/view/drawing/shapes.ts';
import { boxesOverlap, type TextBox } from '../core/view/drawing/text-width.ts';
import { toSvg } from '../core/view/drawing/to-svg.ts';
import { writePart } from '../features/export/job/deck-testing.ts';
import { planLectureDeck } from '../features/export/job/plan-deck.ts';
import { writePptx } from '../features/export/job/pptx/write-pptx.ts';
import { drawDeck, type Deck } from '../features/export/job/slide-deck.ts';
import { PdfTypesetter } from '../runtime/pdf/pdf-text.ts';
import { readTraceOrThrow } from '../runtime/traces/open-source.ts';
import { CLI_EXPORT_FORMAT_IDS } from './commands.ts';
import { runCli, setUpTempFolder } from './testing.ts';

const { at } = setUpTempFolder();

vi.mock('./built-page.ts', async (importOriginal) => ({
  ...(await importOriginal<object>()),
  resolveDistFile: () => 'tools/build/standalone/template.html',
  resolveCurrentDist: () => at('dist'),
}));

beforeAll(() => {
  for (const folder of ['course', 'dist']) mkdirSync(at(folder));
  copyFileSync('index.html', at('dist/index.html'));
});
afterEach(() => void vi.restoreAllMocks());

const ALPHABETS = [
  'abcdefghijklmnopqrstuvwxyz',
  'W',
  'HMNOQ@%',
  'щжшюыфмЩЖШЮ',
  'αβγδωΩΨΦ',
  '共识算法领导者。',
  'שלוםעברי',
  '🎉🚀👍',
  'éüßŒǄ‱',
  '<>&"\'*_`#[](){}|\\$~-+.:!=1',
].map((letters) => [...letters]);
/** What each kind of field can hold between two words. The files of earlier releases have line separators in all of them. */
const IN_LINE = [' ', ' ', ' ', '\u2028', '\u2029'];
const IN_NOTES = [...IN_LINE, '\n', '\n\n', '\t'];
const IN_TITLE = [...IN_NOTES, '\v', '\f', '\r', '\u0085'];

/** Repeats a few words. Half of the texts have the largest length. */
function arbitraryText(limit: number, separators: readonly string[]): fc.Arbitrary<string> {
  const wordOf = (letters: readonly string[]): fc.Arbitrary<string> =>
    fc.string({ unit: fc.constantFrom(...letters), minLength: 1, maxLength: 12 });
  const phrase = fc
    .tuple(fc.subarray(ALPHABETS, { minLength: 1, maxLength: 2 }), fc.constantFrom(separators, separators, ['']))
    .chain(([alphabets, between]) => fc.array(fc.tuple(fc.oneof(...alphabets.map(wordOf)), fc.constantFrom(...between)), { minLength: 1 }));
  return fc.tuple(phrase, fc.oneof(fc.constant(limit), fc.integer({ min: 2, max: limit }))).map(([words, length]) =>
    ''
      .padEnd(length, words.flat().join(''))
      .replace(/\p{Surrogate}$/u, '')
      .replace(/[\s\u0085]+$/, ''),
  );
}

const arbitraryTexts = fc.record({
  lectureTitle: arbitraryText(ANNOTATION_LIMITS.title, IN_TITLE),
  title: arbitraryText(ANNOTATION_LIMITS.title, IN_TITLE),
  branch: arbitraryText(ANNOTATION_LIMITS.title, IN_TITLE),
  author: arbitraryText(ANNOTATION_LIMITS.author, IN_LINE),
  notes: arbitraryText(ANNOTATION_LIMITS.notes, IN_NOTES),
  privateNotes: arbitraryText(ANNOTATION_LIMITS.notes, IN_NOTES),
  note: arbitraryText(ANNOTATION_LIMITS.bookmarkText, IN_NOTES),
  caption: arbitraryText(ANNOTATION_LIMITS.bookmarkTitle, IN_LINE),
  loneCaption: arbitraryText(ANNOTATION_LIMITS.bookmarkTitle, IN_LINE),
  questionCaption: arbitraryText(ANNOTATION_LIMITS.bookmarkTitle, IN_LINE),
  explanation: arbitraryText(ANNOTATION_LIMITS.explanation, IN_LINE),
  ask: arbitraryText(ANNOTATION_LIMITS.ask, IN_LINE),
  why: arbitraryText(ANNOTATION_LIMITS.why, IN_LINE),
  answers: fc.uniqueArray(arbitraryText(ANNOTATION_LIMITS.answer, IN_LINE), { minLength: 2, maxLength: ANNOTATION_LIMITS.answers }),
});
type Texts = typeof arbitraryTexts extends fc.Arbitrary<infer Value> ? Value : never;

function writeRun(texts: Texts): string {
  const { title, author, notes, privateNotes, explanation, ask, why } = texts;
  const question = { ask, why, answers: texts.answers.map((text, i) => ({ text, right: i === 0 })) };
  const stops = [
    { title: texts.caption, explanation, text: texts.note },
    { title: texts.loneCaption, explanation: '' },
    { title: texts.questionCaption, question },
  ];
  const { run, digests } = readTraceOrThrow({ name: 'The run', text: writePart(title, stops) });
  const branches = run.branches.map((branch) => ({ ...branch, name: texts.branch }));
  return writeTrace({ ...run, author, notes, privateNotes, branches }, digests);
}

const listStepTexts = (texts: Texts): string[] => [
  ...[texts.title, texts.caption, texts.explanation, texts.loneCaption, texts.questionCaption],
  ...[texts.ask, ...texts.answers, texts.why],
];

const toWords = (text: string): string => text.replace(/[\s\u0085]+/g, ' ').trim();

/** A line can end inside a word, but two words must not be joined. */
function expectWhole(output: string, lines: readonly string[], texts: readonly string[]): void {
  const shown = lines.map(toWords).join('\n');
  const toPattern = (character: string): string => (character === ' ' ? '[ \\n]' : `\\u{${character.codePointAt(0)!.toString(16)}}\\n?`);
  const isShown = (text: string): boolean =>
    text.length > ANNOTATION_LIMITS.explanation
      ? toWords(shown).includes(text)
      : new RegExp([...text].map(toPattern).join(''), 'u').test(shown);
  expect(
    texts.map(toWords).filter((text) => !isShown(text)),
    output,
  ).toEqual([]);
}

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", '#39': "'" };
const unescapeXml = (xml: string): string => xml.replaceAll(/&(#?\w+);/g, (entity, name: string) => ENTITIES[name] ?? entity);
const listElementTexts = (xml: string, name: string): string[] =>
  [...xml.matchAll(new RegExp(`<${name}[ >].*?</${name}>`, 'gs'))].map(([element]) => unescapeXml(element.replaceAll(/<[^>]*>/g, '')));

/** The widest fonts in which an SVG file is shown. */
const [REGULAR, BOLD] = ['', '-Bold'].map((style) => openFont(readFileSync(`node_modules/dejavu-fonts-ttf/ttf/DejaVuSans${style}.ttf`)));

function measureText({ text, size, weight = 400 }: TextShape): number {
  const font = weight >= 600 ? BOLD! : REGULAR!;
  const widthOf = (code: number): number =>
    font.hasGlyphForCodePoint(code) ? font.glyphForCodePoint(code).advanceWidth / font.unitsPerEm : 1;
  return size * [...text].reduce((sum, character) => sum + widthOf(character.codePointAt(0)!), 0);
}

function expectReadable(slide: VectorImage): void {
  const boxes: TextBox[] = [];
  for (const { shape, x, y } of flattenShapes(slide.shapes)) {
    if (shape.kind !== 'text' || shape.maxWidth === undefined) continue;
    const [left, baseline] = [x + shape.x, y + shape.y];
    const box = { left, right: left + shape.maxWidth, top: baseline - shape.size * 0.8, bottom: baseline + shape.size * 0.2 };
    expect(measureText(shape), shape.text).toBeLessThanOrEqual(shape.maxWidth + 0.01);
    expect(shape.size, shape.text).toBeGreaterThan(9);
    const isInside = box.left >= 0 && box.top >= 0 && box.right <= slide.width && box.bottom <= slide.height;
    expect([isInside, boxes.some((other) => boxesOverlap(box, other))], shape.text).toEqual([true, false]);
    boxes.push(box);
  }
}

function planDeck(texts: Texts): Deck {
  const part = { name: 'Part', text: writeRun(texts) };
  return planLectureDeck(texts.lectureTitle, [part], { audience: 'teacher', hasTitleSlides: true }, () => undefined);
}

// PNG slides and videos paint the same shapes.
function expectWholeOnSlides(texts: Texts): void {
  const slides = [...drawDeck(planDeck(texts), { theme: 'light' }, () => undefined)];
  slides.forEach(expectReadable);
  const [titleSlide, first, second, open, answered] = slides.map((slide) => listElementTexts(toSvg(slide), 'text'));
  expectWhole('title slide', titleSlide!, [texts.lectureTitle, texts.title]);
  expectWhole('first slide', first!, [texts.title, texts.caption, texts.explanation]);
  expectWhole('second slide', second!, [texts.loneCaption]);
  expectWhole('question', open!, [texts.questionCaption, texts.ask, ...texts.answers]);
  expectWhole('answer', answered!, [texts.questionCaption, texts.ask, ...texts.answers, texts.why]);
}

async function expectWholeInPowerPoint(texts: Texts): Promise<void> {
  const encodePng = (): Promise<Blob> => Promise.resolve(new Blob(['png']));
  const file = await writePptx(planDeck(texts), { theme: 'light', hasSpeakerNotes: true }, encodePng, () => undefined);
  const xml = Object.values(unzipSync(new Uint8Array(await file.arrayBuffer()))).map((bytes) => strFromU8(bytes));
  expectWhole('PowerPoint', listElementTexts(xml.join(''), 'a:p'), [texts.lectureTitle, texts.note, ...listStepTexts(texts)]);
}

async function synod(...args: string[]): Promise<string> {
  const { code, out, err } = await runCli(args);
  expect(code, `${args.join(' ')}: ${err}${out.slice(0, 1_000)}`).toBe(0);
  return out;
}

/** The text of a PDF is encoded as glyphs, so this lists the lines that its typesetter draws. */
async function listPdfLines(...args: string[]): Promise<string[]> {
  const draw = vi.spyOn(PdfTypesetter.prototype, 'draw');
  await synod(...args, '--out', at('out.pdf'), '--force');
  const lines = draw.mock.calls.map(([spans]) => spans.map(({ text }) => text).join(''));
  draw.mockRestore();
  return lines;
}

async function expectWholeInRunExports(texts: Texts, run: string): Promise<void> {
  expectWhole('show', [await synod('show', run)], [...listStepTexts(texts), texts.author, texts.notes, texts.note, texts.branch]);
  expect(findEmbeddedTrace(await synod('export', run, '--format', 'html', '--teacher-copy')).replaceAll('\\u003c', '<')).toBe(
    readFileSync(run, 'utf8'),
  );
  expectWhole('PDF slides', await listPdfLines('export', run, '--format', 'slides', '--answers'), listStepTexts(texts));
  const figure = await synod('export', run, '--format', 'svg', '--title', '--teacher-copy');
  expectWhole('figure', listElementTexts(figure, 'text'), [texts.title]);
  for (const format of CLI_EXPORT_FORMAT_IDS.filter((id) => id !== 'slides'))
    await synod('export', run, '--format', format, '--teacher-copy', '--out', at(format), '--force');
}

async function expectWholeInHandouts(texts: Texts, run: string): Promise<void> {
  const lesson = at('lesson.md');
  writeFileSync(lesson, await synod('export', run, '--format', 'lesson', '--teacher-copy'));
  await synod('lesson', lesson);
  const parsed = parseLesson(readFileSync(lesson, 'utf8')).lesson!;
  const stopTexts = parsed.stops.flatMap(({ title, prose }) => [title, ...prose.map(blocksToPlainText)]);
  const captions = [texts.caption, texts.loneCaption, texts.questionCaption];
  expectWhole(
    'lesson',
    [parsed.title, ...parsed.intro.map(blocksToPlainText), ...stopTexts],
    [texts.title, texts.notes, ...captions, texts.explanation, texts.note],
  );
  const question = [texts.ask, ...texts.answers];
  const html = async (id: string): Promise<string[]> =>
    listElementTexts((await synod('handout', id, lesson)).replaceAll('</', '\n</'), 'body');
  expectWhole('worksheet', await html('worksheet'), [texts.title, ...question]);
  expectWhole('notes', await html('notes'), [texts.title, texts.ask, texts.why]);
  // The label of an option is drawn after the first line of its text.
  const labels = texts.answers.map((_, i) => optionLabel(i));
  const lines = (await listPdfLines('handout', 'worksheet', lesson, '--format', 'pdf')).filter((line) => !labels.includes(line));
  expectWhole('PDF worksheet', lines, [texts.title, ...question]);
  const moodle = listElementTexts(await synod('handout', 'moodle', lesson), 'text').map((text) =>
    unescapeXml(text.replaceAll(/<[^>]*>/g, ' ')),
  );
  expectWhole('Moodle', moodle, [...question, texts.why]);
}

async function expectWholeOnSite(texts: Texts, trace: string): Promise<void> {
  writeFileSync(at('course/week.synod-lecture.json'), writeLectureFile({ title: texts.lectureTitle, parts: [trace] }));
  writeFileSync(at('course/course.txt'), 'publish week.synod-lecture.json\n');
  await synod('site', at('course'), '--out', at('site'));
  const files = readdirSync(at('site'), { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const site = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8')).join('\n');
  const isPublished = (text: string): boolean => site.includes(JSON.stringify(JSON.stringify(text)).slice(1, -1));
  expect([...listStepTexts(texts), texts.author, texts.notes].filter((text) => !isPublished(text))).toEqual([]);
}

async function expectWholeInFiles(texts: Texts): Promise<void> {
  const [run, trace] = [at('run.synod.json'), writeRun(texts)];
  writeFileSync(run, trace);
  await expectWholeInPowerPoint(texts);
  await expectWholeInRunExports(texts, run);
  await expectWholeInHandouts(texts, run);
  await expectWholeOnSite(texts, trace);
}

for (const { size, tags } of samplesByTier({ slow: 4, soak: 100 }))
  it(`the slides of ${size} lectures show every text whole and inside the slide`, { tags }, async () => {
    await fc.assert(fc.property(arbitraryTexts, expectWholeOnSlides), { numRuns: size, endOnFailure: true });
  });

for (const { size, tags } of samplesByTier({ slow: 1, soak: 15 }))
  it(`the files of ${size} lectures have every text whole`, { tags }, async () => {
    await fc.assert(fc.property(arbitraryTexts, expectWholeInFiles), { numRuns: size, endOnFailure: true });
  });
