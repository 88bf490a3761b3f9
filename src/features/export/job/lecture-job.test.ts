import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { BOARD_VIEWS, type Bookmark } from '../../../core/history/run-annotations.ts';
import { DEFAULT_SCENARIO } from '../../../core/scenario/worlds.ts';
import type { RunCursor } from '../../../runtime/engines/engine.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import type { SlidesAudience } from '../model/bookmark-slides.ts';
import { exportLectureSlides } from './lecture-job.ts';

const openFailover = (): RunCursor => makeRunCursor({ name: 'test', text: `${DEFAULT_SCENARIO.text}\nrun 150ms` });
const noOp = [...openFailover().steps!(0, Infinity)].findLast(({ kind }) => kind === 'no-op')!;
const question = { ask: 'Which value goes into slot 8?', answers: [], why: 'Nobody reported a vote.' };
const AT_ELECTION: Bookmark = { branch: 0, event: noOp.event, title: 'A new leader', text: 'A private note', question };
const ANSWER = /no-op|∅|global view|proposes|Accepted 8 to n1/i;

/** Returns the SVG of each slide, which includes its alt text. */
async function exportSlides(bookmarks: readonly Bookmark[], audience: SlidesAudience = 'presenter'): Promise<string[]> {
  const job = { kind: 'slides', as: 'svg', theme: 'light', source: { bookmarks }, audience } as const;
  const { file } = await exportLectureSlides(job, '共识', openFailover(), () => undefined);
  return Object.values(unzipSync(new Uint8Array(await file.arrayBuffer()))).map((bytes) => strFromU8(bytes));
}

describe('a question slide', () => {
  it.each(BOARD_VIEWS.filter((view) => view !== 'chart'))(
    "hides a new leader's proposals and the global view in the view %s",
    async (view) => {
      for (const step of [{}, { step: noOp.index }]) {
        const [asked, answered] = await exportSlides([{ ...AT_ELECTION, view, ...step }]);
        expect(asked).toContain('A new leader');
        expect(asked).not.toMatch(ANSWER);
        expect(asked).not.toContain(question.why);
        expect(answered).toMatch(ANSWER);
        expect(answered).toContain(question.why);
      }
    },
  );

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

it('leaves the answer and the outcome of each question out of a student copy', async () => {
  const plain = (offset: number, title: string): Bookmark => ({ branch: 0, event: noOp.event + offset, title, text: 'A private note' });
  const bookmarks = [plain(-5, 'Before'), AT_ELECTION, { ...plain(1, 'Asked next'), question }, plain(2, 'Outcome'), plain(3, 'After')];
  const titleOf = (svg: string): string => /<title id="title">(.*?)</.exec(svg)![1]!;
  expect(await exportSlides(bookmarks)).toHaveLength(7);
  const slides = await exportSlides(bookmarks, 'students');
  expect(slides.map(titleOf)).toEqual(['Before', 'A new leader', 'Asked next', 'After']);
  expect(slides.join('')).not.toMatch(/A private note|Nobody reported/);
  expect(slides[1]).toMatch(/>共识<.*>2 \/ 4</s);
});
