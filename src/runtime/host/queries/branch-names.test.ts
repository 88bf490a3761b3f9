import { expect, it } from 'vitest';
import { withNotation } from '../../../base/index.ts';
import { COURSE_NOTATION } from '../../../base/notation/testing.ts';
import { advanceTimeline, makeTestTimeline } from '../../../core/history/testing.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import { describeInput } from '../../../core/narration/describe-input.ts';
import { formatBranchName } from './branch-names.ts';

function startTimeline(): Timeline {
  const timeline = makeTestTimeline({}, { describeAction: describeInput });
  advanceTimeline(timeline, 20);
  return timeline;
}

function readKeyAt(timeline: Timeline, event: number): void {
  timeline.seek(event);
  withNotation(COURSE_NOTATION, () => timeline.act({ kind: 'command', operation: { op: 'get', key: 'n2' }, to: 1 }, 0));
  advanceTimeline(timeline, 2);
}

const displayedName = ({ current, header }: Timeline): string =>
  withNotation(COURSE_NOTATION, () => formatBranchName(current, header.config));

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
