// Shows the consequence of an input in a paused run, so that delivering a message takes one click.
import type { Address } from '../../../base/index.ts';
import type { AnyWorld, SimulationInput } from '../../../core/sim/types.ts';
import { LAST_STEP_INDEX } from '../../../core/view/board/step.ts';
import type { LiveRun } from '../live-run.ts';
import type { Playhead } from '../playback/playhead.ts';

/** Under load, a node always has more work. */
const MAX_EVENTS = 256;

/** Whether a running node has a message to handle, or one that waits for its fsync. */
function hasPendingWork(world: AnyWorld, address: Address | undefined): boolean {
  const node = world.nodes.find(({ id }) => id === address);
  if (node?.status !== 'up') return false;
  return node.disk.held.length > 0 || node.inbox.length > 0 || world.agenda.localMessages().some(({ to }) => to === address);
}

/** Continues after `input`, which is the last event, until the node that it reaches has sent its messages. Stops at a substep. */
export async function settleInput(run: LiveRun, playhead: Playhead, input: SimulationInput): Promise<void> {
  const { timeline, steps } = run;
  const start = timeline.shown.event - 1;
  const findDelivered = () => timeline.shown.world.flights().find(({ id }) => input.kind === 'deliver' && id === input.flight);
  const receiver = findDelivered()?.to ?? timeline.shown.record?.actor;
  while (findDelivered() !== undefined || hasPendingWork(timeline.shown.world, receiver)) {
    if (timeline.shown.event - start >= MAX_EVENTS || run.forward() === null) break;
  }
  const { event } = timeline.shown;
  steps.select(steps.index.at(event, 'stepped').find(({ substep }) => substep !== undefined) ?? { event, index: LAST_STEP_INDEX }, start);
  playhead.set(timeline.shown.at);
  await run.recorder.commitAtTip(timeline);
}
