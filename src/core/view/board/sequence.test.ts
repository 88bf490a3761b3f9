import { expect, it } from 'vitest';
import { attachStops, sequenceAround, sequenceUpToQuestion, type SequenceItem } from './sequence.ts';

const marker = (event: number, index = 0) => ({
  event,
  index,
  at: 0,
  kind: 'start' as const,
  role: 'overview' as const,
  label: '',
  headline: '',
  episode: '',
});
const names = (items: readonly (SequenceItem | null)[]): string[] =>
  items.map((item) => (item === null ? 'none' : `${item.step === null ? '' : `${item.event}.${item.index}`}${item.stop?.title ?? ''}`));

it('attaches a stop to its step, and gives a stop without a step its own position', () => {
  const stops = [
    { event: 2, title: 'a' },
    { event: 4, step: 1, title: 'b' },
    { event: 7, title: 'c' },
    { event: 9, step: 1, title: 'd' },
    { event: 9, step: 2, title: 'e' },
    { event: 9, step: 5, title: 'f' },
  ];
  const steps = [marker(0), marker(4), marker(4, 1), marker(7), marker(7, 1), marker(9), marker(9, 1)];
  expect(names(attachStops(steps, stops))).toEqual(['0.0', 'a', '4.0', '4.1b', '7.0c', '7.1', '9.0', '9.1d', 'e', 'f']);
});

it('finds the neighbors of the playhead, and leaves out stops beyond the listed steps', () => {
  const stops = [1, 5, 7, 20].map((event) => ({ event, title: `s${event}` }));
  const { earlier, current, later } = sequenceAround({ event: 5, board: { earlier: [marker(3)], step: null, later: [marker(9)] } }, stops);
  expect([earlier, [current], later].map(names)).toEqual([['3.0'], ['s5'], ['s7', '9.0']]);
});

it('shows a stop only at its own step of an event, or at the event if the frame has no steps', () => {
  const stops = [{ event: 4, step: 1, title: 'b' }];
  const atFirst = sequenceAround({ event: 4, board: { earlier: [], step: marker(4), later: [marker(4, 1)] } }, stops);
  expect(names([atFirst.current, ...atFirst.later])).toEqual(['4.0', '4.1b']);
  expect(names([sequenceAround({ event: 4 }, stops).current, sequenceAround({ event: 5 }, stops).current])).toEqual(['b', 'none']);
});

it('tells apart the stops of an event that has no steps', () => {
  const stops = [0, 1, 2].map((step) => ({ event: 4, step, title: `s${step}` }));
  const { earlier, current, later } = sequenceAround(
    { event: 4, board: { earlier: [], step: null, missingStep: { event: 4, index: 1 }, later: [] } },
    stops,
  );
  expect([earlier, [current], later].map(names)).toEqual([['s0'], ['s1'], ['s2']]);
});

it('ends at the next unanswered question, without its title', () => {
  const stops = [5, 7].map((event) => ({ event, title: `s${event}` }));
  const frame = { event: 3, board: { earlier: [], step: marker(3), later: [marker(7), marker(9)] } };
  expect(names(sequenceUpToQuestion(frame, stops, ({ event }) => event === 7).later)).toEqual(['s5', '7.0Question']);
  expect(names(sequenceUpToQuestion(frame, stops, () => false).later)).toEqual(['s5', '7.0s7', '9.0']);
});
