import { expect, it } from 'vitest';
import { attachStops } from '../../../core/view/board/sequence.ts';
import { episodeWidthOf, fitEpisodes, groupByEpisode, itemKeyOf } from './episode-layout.ts';

const STEPS = Array.from({ length: 30 }, (_, event) => {
  const episode = event < 4 ? 'Election' : event < 22 ? 'Failover' : 'Recovery';
  return { event, index: 0, at: event, kind: 'start' as const, label: '', headline: '', episode };
});
const ITEMS = attachStops(STEPS, [{ event: 25, title: 'Why?' }]);
const EPISODES = [...groupByEpisode(ITEMS), { title: 'A checkpoint', items: [] }];

it('begins an episode at each new name and at each stop', () => {
  expect(groupByEpisode(ITEMS).map(({ items }) => items[0]!.event)).toEqual([0, 4, 22, 25]);
});

it('shows all episodes and the chapters to come if they fit', () => {
  expect(fitEpisodes(EPISODES, ITEMS[28], 60, '22 0')).toEqual(EPISODES);
});

it('keeps the bar in place until the next step would be out of view', () => {
  const firstAt = (at: number) => fitEpisodes(EPISODES, ITEMS[at], 20, '0 0')[0]!.items[0]!.event;
  expect([0, 5, 11, 12].map(firstAt)).toEqual([0, 0, 0, 4]);
});

it.each([7, 12, 30])('always shows the current step within %i rem, and settles', (room) => {
  for (const current of ITEMS)
    for (const first of ITEMS) {
      const shown = fitEpisodes(EPISODES, current, room, itemKeyOf(first));
      expect(shown.flatMap(({ items }) => items)).toContain(current);
      expect(shown.reduce((sum, episode) => sum + episodeWidthOf(episode), 0)).toBeLessThanOrEqual(room);
      expect(fitEpisodes(EPISODES, current, room, itemKeyOf(shown[0]!.items[0]!))).toEqual(shown);
    }
});
