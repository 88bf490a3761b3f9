import { expect, it } from 'vitest';
import { attachStops } from '../../../core/view/board/sequence.ts';
import type { StoryChapter } from '../../../core/view/board/story-frame.ts';
import { fitEpisodes, foldFinishedStory, groupByEpisode, sharesOneTitle, withChapters } from './episode-layout.ts';

const STEPS = Array.from({ length: 30 }, (_, event) => {
  const episode = event < 4 ? 'Election' : event < 22 ? 'Failover' : 'Recovery';
  return { event, index: 0, at: event, kind: 'start' as const, role: 'overview' as const, label: '', headline: '', episode };
});
const ITEMS = attachStops(STEPS, [{ event: 25, title: 'Why?' }]);

function makeChapter(title: string, event: number | null, end: number | null): StoryChapter {
  return { title, script: 'send', first: event === null ? null : { event, index: 0 }, end };
}

const CHAPTERS = [
  makeChapter('Election', 0, 3),
  makeChapter('Failover', 4, 21),
  makeChapter('Recovery', 22, 29),
  makeChapter('A checkpoint', null, null),
];
const EPISODES = withChapters(groupByEpisode(ITEMS), CHAPTERS);

it('begins an episode at each new name and at each stop', () => {
  expect(groupByEpisode(ITEMS).map(({ items }) => items[0]!.event)).toEqual([0, 4, 22, 25]);
});

it('adds the chapters that are far from the playhead, in order', () => {
  const episodes = withChapters(groupByEpisode(ITEMS.slice(8, 12)), CHAPTERS);
  expect(episodes.map(({ chapter }) => chapter)).toEqual(CHAPTERS);
  expect(episodes.map(({ items }) => items.length)).toEqual([0, 4, 0, 0]);
});

it.each([
  [60, 'full compact full full compact'],
  [25, 'compact compact full sliver compact'],
  [9, 'sliver compact sliver sliver sliver'],
])('gives up the buttons of steps before the titles of chapters in %i rem', (room, forms) => {
  expect(fitEpisodes(EPISODES, ITEMS[10], room).map(({ form }) => form)).toEqual(forms.split(' '));
});

it.each([7, 12, 30])('always shows every chapter and the current step within %i rem', (room) => {
  for (const current of ITEMS) {
    const shown = fitEpisodes(EPISODES, current, room);
    expect(shown.flatMap(({ chapter }) => chapter ?? [])).toEqual(CHAPTERS);
    expect(shown.flatMap(({ items, form }) => (form === 'sliver' ? [] : items))).toContain(current);
    expect(shown.reduce((sum, { width }) => sum + width, 0)).toBeLessThan(room + 0.001);
  }
});

it.each([8, 20, 80])('keeps the widths of the chapters while the story plays in %i rem', (room) => {
  const widthsAt = (event: number): number[] => {
    const known = CHAPTERS.map((chapter) =>
      chapter.first !== null && chapter.first.event <= event ? chapter : { ...chapter, first: null },
    );
    const items = attachStops(STEPS.slice(0, event + 1), []);
    const episodes = withChapters(groupByEpisode(items), known);
    expect(sharesOneTitle(episodes, room)).toBe(room < 80);
    return fitEpisodes(episodes, items.at(-1), room).map(({ width }) => width);
  };
  for (const { event } of STEPS) expect(widthsAt(event)).toEqual(widthsAt(0));
});

it('does not list a skipped election among the chapters to come', () => {
  expect(withChapters([], [{ ...makeChapter('Election', null, null), script: 'election' }])).toEqual([]);
});

it('ends with a sliver on each side that has more episodes', () => {
  const episodes = ITEMS.map((item) => ({ title: 'A write', items: [item] }));
  const endsAt = (index: number) => [0, -1].map((end) => fitEpisodes(episodes, ITEMS[index], 30).at(end)!.form);
  expect(endsAt(0)).toEqual(['full', 'sliver']);
  expect(endsAt(15)).toEqual(['sliver', 'sliver']);
  expect(endsAt(29)).toEqual(['sliver', 'full']);
});

it('folds the story only after its last chapter', () => {
  const finished = withChapters(groupByEpisode(ITEMS), CHAPTERS.slice(0, 2));
  expect(foldFinishedStory(finished, ITEMS[23])).toEqual([{ title: 'The story', items: [], chapter: CHAPTERS[0] }, ...finished.slice(2)]);
  expect(foldFinishedStory(finished, ITEMS[21])).toBe(finished);
  expect(foldFinishedStory(EPISODES, ITEMS[29])).toBe(EPISODES);
});

it('names the user’s episodes before the chapters during a detour', () => {
  const shown = fitEpisodes(withChapters(groupByEpisode(ITEMS), [CHAPTERS[0]!, CHAPTERS[3]!]), ITEMS[23], 17);
  expect(shown.map(({ form }) => form === 'sliver')).toEqual([true, false, false, false, true]);
});
