// @module-tag slow
import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import type { Audience } from '../../../core/documents/student-copy.ts';
import { ANNOTATION_LIMITS, BOARD_VIEWS, type Bookmark } from '../../../core/history/run-annotations.ts';
import { findTextCollisions, textsOf } from '../../../core/print/figure-testing.ts';
import { flattenShapes } from '../../../core/print/flatten-shapes.ts';
import { DEFAULT_SCENARIO } from '../../../core/scenario/built-in-scenarios.ts';
import { drawLectureSlide } from '../../../core/view/board/draw-slide.ts';
import type { TextShape } from '../../../core/view/drawing/shapes.ts';
import type { RunCursor } from '../../../runtime/traces/trace-operations.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import { exportLectureSlides } from './slides-job.ts';

const openFailover = (): RunCursor => makeRunCursor({ name: 'test', text: `${DEFAULT_SCENARIO.text}\nrun 150ms` });
const noOp = [...openFailover().steps(0, Infinity)].findLast(({ kind }) => kind === 'fill')!;
const question = { ask: 'Which value goes into slot 8?', answers: [], why: 'Nobody reported a vote.' };
const AT_ELECTION: Bookmark = { branch: 0, event: noOp.event, title: 'A new leader', text: 'A private note', question };
const ANSWER = /no-op|∅|global view|proposes|Accepted 8 to n1/i;

/** Returns the SVG of each slide, which includes its alt text. */
async function exportSlides(bookmarks: readonly Bookmark[], audience: Audience = 'teacher'): Promise<string[]> {
  const job = { kind: 'slides', as: 'svg', theme: 'light', source: { bookmarks }, audience } as const;
  const { file } = await exportLectureSlides(job, '共识', openFailover(), () => undefined);
  return Object.values(unzipSync(new Uint8Array(await file.arrayBuffer()))).map((bytes) => strFromU8(bytes));
}

describe('a question slide', () => {
  eachByTier(
    it,
    { slow: 1 },
    BOARD_VIEWS.filter((view) => view !== 'chart'),
  )("hides a new leader's proposals and the global view in the view %s", async (view) => {
    for (const step of [{}, { step: noOp.index }]) {
      const [asked, answered] = await exportSlides([{ ...AT_ELECTION, view, ...step }]);
      expect(asked).toContain('A new leader');
      expect(asked).not.toMatch(ANSWER);
      expect(asked).not.toContain(question.why);
      expect(answered).toMatch(ANSWER);
      expect(answered).toContain(question.why);
    }
  });

  it.each(['Which value is safe? ', 'Какое значение безопасно? ', '哪个值是安全的'])(
    'fits the longest texts, and moves nothing for the answer: %s',
    (words) => {
      const fill = (length: number): string => words.repeat(length).slice(0, length);
      const { bookmarkTitle, ask, answers, answer, why } = ANNOTATION_LIMITS;
      const options = Array.from({ length: answers }, (_, i) => ({ text: fill(answer), right: i === 0 }));
      const content = { sentence: fill(bookmarkTitle), question: { ask: fill(ask), answers: options, why: fill(why) } };
      const footer = { title: fill(ANNOTATION_LIMITS.title), page: '200 / 200' };
      const frame = openFailover().frame();
      const [asked, answered] = [false, true].map((revealed) =>
        drawLectureSlide(frame, { ...content, revealed }, { theme: 'light', view: 'log', footer }),
      );
      expect(findTextCollisions(answered!)).toEqual([]);
      expect(textsOf(answered!).filter((text) => text.endsWith('…'))).toEqual([]);
      const lastOption = [asked!, answered!].map(({ shapes }) =>
        flattenShapes(shapes).find(({ shape }) => shape.kind === 'text' && shape.text === 'F'),
      );
      expect(lastOption[1]).toMatchObject({ ...lastOption[0], shape: { y: (lastOption[0]!.shape as TextShape).y } });
    },
  );

  it('says why the row of a running node is faded', async () => {
    const [asked] = await exportSlides([{ ...AT_ELECTION, view: 'log' }]);
    expect(asked).toContain('Faded: not reported');
  });

  it('keeps the nodes where the other slides have them', () => {
    const frame = openFailover().frame();
    const positions = [{ question: null }, { question: null, reason: 'A reason.' }, { question }].map((content) => {
      const { shapes } = drawLectureSlide(frame, { sentence: 'A title', revealed: false, ...content }, { theme: 'light', view: 'both' });
      const { x, y } = flattenShapes(shapes).find(({ shape }) => shape.kind === 'text' && shape.text === 'n3')!;
      return `${x} ${y}`;
    });
    expect(new Set(positions).size).toBe(1);
  });

  it('hides a title that Synod suggested', async () => {
    const cursor = openFailover();
    cursor.to(noOp.event, () => undefined);
    for (const suggested of [{ title: noOp.headline, step: noOp.index }, { title: `${cursor.frame().sentence.slice(0, 40)}…` }]) {
      const [asked, answered] = await exportSlides([{ ...AT_ELECTION, ...suggested }]);
      expect(asked).toContain('>Question<');
      expect(asked).not.toContain(suggested.title);
      expect(answered).toContain(suggested.title);
    }
  });
});

it('keeps every selected step in a student copy, but no answer', async () => {
  const plain = (offset: number, title: string): Bookmark => ({ branch: 0, event: noOp.event + offset, title, text: 'A private note' });
  const bookmarks = [plain(-5, 'Before'), AT_ELECTION, { ...plain(1, 'Asked next'), question }, plain(2, 'Outcome'), plain(3, 'After')];
  const titleOf = (svg: string): string => /<title id="title">(.*?)</.exec(svg)![1]!;
  expect(await exportSlides(bookmarks)).toHaveLength(7);
  const slides = await exportSlides(bookmarks, 'students');
  expect(slides.map(titleOf)).toEqual(['Before', 'A new leader', 'Asked next', 'Outcome', 'After']);
  expect(slides.join('')).not.toMatch(/A private note|Nobody reported/);
  expect(slides[1]).toMatch(/>共识<.*>2 \/ 5</s);
});

it.each([2, 4])('shows a reason of %i long sentences in full', (count) => {
  const reason = 'n1 receives Promise from n3, which reports its votes in slots 3 and 5. '.repeat(count).trim();
  const shown = { sentence: 'n1 is the leader.', reason, question: null, revealed: false };
  const slide = drawLectureSlide(openFailover().frame(), shown, { theme: 'light', view: 'both' });
  expect(textsOf(slide).join(' ')).toContain(reason);
  expect(findTextCollisions(slide)).toEqual([]);
});

describe('edited slides', () => {
  const steps = [...openFailover().steps(noOp.event - 12, noOp.event + 12)];
  async function exportEdited(options: object, more = {}, stops: Bookmark[] = []): Promise<string[]> {
    const source = { first: { event: noOp.event - 12, index: 0 }, last: { event: noOp.event + 12, index: Infinity }, stops, ...options };
    const job = { kind: 'slides', as: 'svg', theme: 'light', source, audience: 'teacher', ...more } as const;
    const { file } = await exportLectureSlides(job, 'My run', openFailover(), () => undefined);
    return Object.values(unzipSync(new Uint8Array(await file.arrayBuffer()))).map((bytes) => strFromU8(bytes));
  }
  const visibleTexts = (svg: string): string[] => [...svg.matchAll(/<text[^>]*>(.*?)<\/text>/g)].map(([, text]) => text!);

  it('have only the selected steps, numbered without gaps, and the edited captions', async () => {
    const [first, second] = steps.map(({ event, index }) => ({ branch: 1, event, step: index, text: '' }));
    const slides = await exportSlides([
      { ...first!, title: 'Outdated', generatedTitle: true },
      { ...second!, title: 'Who <leads>?', explanation: 'My words.' },
    ]);
    expect(slides.map((svg) => visibleTexts(svg).join(' '))).toEqual([
      expect.stringContaining(steps[0]!.headline),
      expect.stringMatching(/^Who &lt;leads&gt;\? My words\./),
    ]);
    expect(visibleTexts(slides[1]!)).toContain('2 / 2');
    await expect(exportSlides([])).rejects.toThrow('No step is selected.');
  });

  it.each([
    [2, 3],
    [1, 12],
  ])('show the slots from %i in %i columns at every step', async (firstSlot, slots) => {
    const expected = Array.from({ length: slots }, (_, i) => firstSlot + i);
    for (const svg of await exportEdited({ slots: { firstSlot, slots } })) {
      const texts = visibleTexts(svg);
      const headings = texts.slice(0, texts.lastIndexOf('fsync'));
      expect(headings.slice(headings.lastIndexOf('promised') + 1).map((text) => Number(text.replace(/\D/g, '')))).toEqual(expected);
    }
  });

  it('can be the board alone, which still hides the answer of a question', async () => {
    const slides = await exportEdited({}, { isBoardOnly: true }, [{ ...AT_ELECTION, step: noOp.index }]);
    const texts = slides.flatMap(visibleTexts);
    for (const text of ['My run', 'A new leader', question.ask, `1 / ${slides.length}`, steps[0]!.headline])
      expect(texts).not.toContain(text);
    // A question at a whole step leaves out the substeps before it.
    const asked = steps.filter(({ substep }) => substep === undefined).findIndex(({ kind }) => kind === 'fill');
    expect(slides[asked]).not.toMatch(ANSWER);
    expect(slides[asked + 1]).toMatch(ANSWER);
  });
});
