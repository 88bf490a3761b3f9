// Plans the inputs that crash the leader with a gap in its log. A plain crash rarely leaves one, because all nodes usually get the same
// proposals.
import { errorResult, ok, type Result, type NodeId, type Slot } from '../../base/index.ts';
import {
  messageKindOf,
  messageSlotOf,
  nodeStateReaderOf,
  type AnyWorld,
  type InputJournalEntry,
  type SimulationInput,
} from '../sim/index.ts';
import { runningLeaders } from './connectivity.ts';

/** The longest wait for one proposal. */
const MAX_WAIT_EVENTS = 2_000;

/**
 * Returns inputs that make the leader propose two commands, lose every message for the first, and crash it just after it has sent the
 * second. `start` is not modified.
 */
export function planCrashMidWrite(start: AnyWorld): Result<readonly InputJournalEntry[]> {
  const world = start.clone();
  const [leader] = runningLeaders(world);
  if (leader === undefined) return errorResult('There is no leader to crash. Wait for an election first.');
  const plan: InputJournalEntry[] = [];
  const apply = (input: SimulationInput): void => {
    plan.push({ event: world.events, at: world.now, input });
    world.apply(input, world.now);
  };
  let gap: Slot | null = null;
  const dropGapMessages = (): void => {
    for (const { id, from, to, message } of world.flights())
      if (from === leader && to !== leader && messageKindOf(message) === 'phase2' && messageSlotOf(message) === gap)
        apply({ kind: 'drop', flight: id });
  };
  for (const key of ['a', 'b']) {
    apply({ kind: 'command', operation: { op: 'put', key, value: String(world.node(leader).node.log.last() + 1) }, to: leader });
    const slot = runUntilProposal(world, leader, dropGapMessages);
    if (slot === null)
      return errorResult(`n${leader} does not get two proposals under way, for example because it is isolated or its window is full.`);
    gap ??= slot;
    dropGapMessages();
  }
  apply({ kind: 'crash', node: leader });
  return ok(plan);
}

function runUntilProposal(world: AnyWorld, leader: NodeId, afterEvent: () => void): Slot | null {
  for (let n = 0; n < MAX_WAIT_EVENTS && world.node(leader).node.role === 'leader'; n++) {
    const record = world.step();
    if (record === null) break;
    const { notes } = nodeStateReaderOf(world).common(record);
    const proposal = notes.find((e) => e.kind === 'propose');
    afterEvent();
    if (proposal !== undefined && record.actor === leader) return proposal.slot;
  }
  return null;
}
