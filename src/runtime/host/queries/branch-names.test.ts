import { expect, it } from 'vitest';
import { withNotation } from '../../../base/index.ts';
import { COURSE_NOTATION } from '../../../base/notation/testing.ts';
import { advanceTimeline, makeTestTimeline } from '../../../core/history/testing.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import { nameAction } from '../../../core/narration/name-action.ts';
import { describeDivergence, formatBranchName } from './branch-names.ts';

function startTimeline(): Timeline {
  const timeline = makeTestTimeline({}, { nameAction });
  advanceTimeline(timeline, 20);
  return timeline;
}

function readKeyAt(timeline: Timeline, event: number): void {
  timeline.seek(event);
  withNotation(COURSE_NOTATION, () => timeline.act({ kind: 'command', operation: { op: 'get', key: 'n2' }, to: 1 }, 0));
  advanceTimeline(timeline, 2);
}

const displayedName = (timeline: Timeline): string => withNotation(COURSE_NOTATION, () => formatBranchName(timeline, timeline.current));

it('converts the node in a suggested name, but not the key', () => {
  const timeline = startTimeline();
  readKeyAt(timeline, 10);
  expect(timeline.current.name).toBe('Send n2? to n1');
  expect(displayedName(timeline)).toBe('Send n2? to S1');
  readKeyAt(timeline, 5);
  expect(displayedName(timeline)).toBe('Send n2? to S1 (2)');
});

it('keeps the key in the name of a branch that undoes an action, also after another action', () => {
  const timeline = startTimeline();
  readKeyAt(timeline, 20);
  timeline.undo();
  timeline.act({ kind: 'crash', node: 3 }, 0);
  expect(displayedName(timeline)).toBe('Without “Send n2? to S1”');
});

it('does not convert a name that the user wrote', () => {
  const timeline = startTimeline();
  readKeyAt(timeline, 10);
  timeline.branches.rename(timeline.current.id, 'n2 votes for v=add in 2.n1');
  expect(displayedName(timeline)).toBe('n2 votes for v=add in 2.n1');
});

/** Returns a timeline that has run on, and that displays an earlier state with the message in flight. */
function goBackToMessage(type: string, node: number): { timeline: Timeline; flight: number } {
  const timeline = makeTestTimeline({}, { nameAction });
  const find = () => timeline.live.world.flights().find(({ message, from, to }) => message.type === type && [from, to].includes(node));
  timeline.act({ kind: 'campaign', node: 1 }, 0);
  while (find() === undefined) timeline.forward();
  const [flight, event] = [find()!.id, timeline.tipEvent];
  advanceTimeline(timeline, 30);
  timeline.seek(event);
  return { timeline, flight };
}

it.each([
  ['Accept', { kind: 'drop' }, 'Accept to n3 lost'],
  ['Accepted', { kind: 'drop' }, 'Accepted from n3 lost'],
  ['Promise', { kind: 'delay', byMicros: 20_000 }, 'Promise from n3 delayed by 20 ms'],
  ['Prepare', { kind: 'duplicate' }, 'Prepare to n3 duplicated'],
  ['Accept', { kind: 'hold' }, 'Accept to n3 held'],
] as const)('names a branch after its %s message, and not after the number of that message', (type, action, name) => {
  const { timeline, flight } = goBackToMessage(type, 3);
  timeline.act({ ...action, flight }, 0);
  advanceTimeline(timeline, 60);
  expect(timeline.current.name).toBe(name);
  expect(describeDivergence(timeline, timeline.current)).toBe(name);
  expect(displayedName(timeline)).toBe(name.replace('n3', 'S3'));
});
