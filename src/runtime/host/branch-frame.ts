// Summarizes a branch for the page: its fork point, its tip and the input that made it diverge.
import type { Branch } from '../../core/history/branch.ts';
import { doneAtFork } from '../../core/history/parting.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import { describeInput } from '../../core/narration/say-input.ts';
import type { BranchFrame } from './protocol.ts';

export const branchFrame = (t: Timeline, b: Branch): BranchFrame => ({
  id: b.id,
  name: b.name,
  parent: b.parent?.id ?? null,
  forkEvent: b.forkEvent,
  forkAt: b.forkAt,
  tipEvent: b.tipEvent,
  tipAt: b.tipAt,
  current: b === t.current,
  did: didIn(b),
  acts: t.actsOf(b),
  stops: b.halt !== null ? 'halt' : b.violated ? 'violation' : null,
});

function didIn(b: Branch): string {
  const done = doneAtFork(b);
  if (done === null) return '';
  const words = describeInput(done.entry.input);
  return done.without ? `Without “${words}”` : words;
}
