// @module-tag slow
import { strFromU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { currentNotation } from '../../../base/index.ts';
import { eachByTier } from '../../../base/tier-testing.ts';
import { BUILT_IN_SCENARIOS } from '../../../core/scenario/built-in-scenarios.ts';
import { positionOf } from '../../../core/view/board/step.ts';
import { HostTestPage } from '../../../runtime/host/testing.ts';
import { planExport } from '../model/export-plan.ts';
import { findDefaultRange, startAtOpening } from '../model/step-range.ts';
import { MAX_EXPORTED_STEPS } from '../model/video-timing.ts';
import { ANSWER, makeLecture, PRIVATE_NOTE, QUESTION } from './deck-testing.ts';
import type { DeckJob } from './export-types.ts';
import { exportFileName } from './export.ts';
import { planRunDeck } from './plan-deck.ts';
import { exportDeck } from './slides-job.ts';

const makeJob = (change: Partial<DeckJob>): DeckJob => ({
  kind: 'deck',
  as: 'svg',
  theme: 'light',
  audience: 'teacher',
  lecture: makeLecture(),
  ...change,
});

async function exportSvgs(change: Partial<DeckJob>): Promise<{ slides: string[]; note: string }> {
  const { file, note } = await exportDeck(makeJob(change), () => undefined);
  return { slides: Object.values(unzipSync(new Uint8Array(await file.arrayBuffer()))).map((bytes) => strFromU8(bytes)), note };
}

const titleOf = (svg: string): string => /<title[^>]*>(.*?)<\/title>/.exec(svg)![1]!;

it('introduces the lecture and each part, and numbers all slides', async () => {
  const { slides, note } = await exportSvgs({});
  const any = expect.any(String) as string;
  expect(slides.map(titleOf)).toEqual([
    'Consensus, week 3',
    'A failover',
    'Before the vote',
    'Question',
    any,
    'After the vote',
    'Other names',
    any,
    any,
  ]);
  for (const [i, slide] of slides.entries()) expect(slide).toContain(`>${i + 1} / 9<`);
  expect(slides[6]).toContain('Part 2 of 2');
  expect(slides.map((slide) => slide.includes(ANSWER)).indexOf(true)).toBe(4);
  expect(slides.join('')).not.toContain(PRIVATE_NOTE);
  expect(note).toBe('9 slides from 2 parts. Includes the answer to 1 question.');
});

it('draws each part in its own notation', async () => {
  const { slides } = await exportSvgs({});
  expect([slides[2], slides[8]].map((slide) => [/\bn2\b/.test(slide!), /\bS2\b/.test(slide!)])).toEqual([
    [true, false],
    [false, true],
  ]);
  expect(currentNotation()).toEqual({});
});

it('stops a part at its first question without answers, and goes on with the next part', async () => {
  const { slides, note } = await exportSvgs({ audience: 'students' });
  expect(slides.slice(2, 5).map(titleOf)).toEqual(['Before the vote', 'Question', 'Other names']);
  expect(slides[3]).toContain(QUESTION.ask);
  expect(slides[3]).toContain('Stops at the first question');
  expect(slides.join('')).not.toContain(ANSWER);
  expect(note).toMatch(/^7 slides from 2 parts. Leaves out the answer to 1 question. Each part stops/);
});

it('has no title slides if it shows only the board', async () => expect((await exportSvgs({ isBoardOnly: true })).slides).toHaveLength(6));

it('names a damaged part', async () => {
  const { title, parts } = makeLecture();
  await expect(async () => exportSvgs({ lecture: { title, parts: [parts[0]!, parts[1]!.slice(0, 300)] } })).rejects.toThrow(/^Part 2: /);
});

it.each<[Partial<DeckJob>, string]>([
  [{ as: 'pptx' }, 'week-3-lecture'],
  [{ as: 'pptx', audience: 'students' }, 'week-3-student-copy'],
  [{ as: 'pptx', hasSpeakerNotes: true }, 'week-3-teacher-copy'],
])('the file of %j is named %s', (change, name) =>
  expect(exportFileName({ title: 'Week 3', trace: '', fonts: [], job: makeJob(change) })).toBe(name),
);

eachByTier(
  it,
  { slow: (id) => id === 'failover' },
  BUILT_IN_SCENARIOS.map(({ id }) => id),
)('the scenario %s has the same slides as a part and in the export dialog', async (id) => {
  const page = await HostTestPage.open();
  await page.request('open-scenario', {
    title: '',
    scenario: BUILT_IN_SCENARIOS.find((each) => each.id === id)!.text,
    hasIntroduction: true,
  });
  const trace = await page.request('shared-trace', { scope: 'lecture' });
  const steps = await page.request('shared-steps', { scope: 'lecture' });
  const source = startAtOpening({ ...steps, extent: trace.extent, stops: [trace.extent.opening ?? []].flat(), shownEvent: trace.event });
  const { items } = planExport(source, findDefaultRange(source, 'steps'));
  if (steps.isPartial || items.length >= MAX_EXPORTED_STEPS) return;
  const { pauses } = planRunDeck(trace, { audience: 'teacher' }).parts[0]!;
  expect(pauses.map(positionOf)).toEqual(items.map(positionOf));
  if (id === 'failover')
    expect(pauses.slice(0, 2).map(({ stills }) => stills[0]!.shown)).toMatchObject([
      { reason: page.frame.frame.openingCaption!.description },
      { sentence: 'The leader n5 crashes.' },
    ]);
});
