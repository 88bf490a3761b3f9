// Summarizes a run's state in a few numbers, for comparison with another run.
import { formatDigest } from '../../base/digest.ts';
import type { Moment } from '../../core/history/moment.ts';
import { sameEntry } from '../../protocols/common/entry.ts';
import type { AnySimNode } from '../../core/sim/sim-node.ts';
import type { AnyWorld } from '../../core/sim/world.ts';
import { formatEntryPhrase } from '../../core/narration/narration-helpers.ts';
import { buildLeaderFrame, buildNodeFrame } from '../../core/view/project-node.ts';
import type { BranchComparison, RunOutcomeSummary, NodeOutcomeSummary } from './protocol.ts';

export function summarizeOutcome({ event, at, world, checks, counters, violation }: Moment): RunOutcomeSummary {
  const leader = buildLeaderFrame(world);
  return {
    event,
    at,
    leader: leader === null ? null : { node: leader.node, ballot: leader.ballot.text },
    chosen: checks.lastChosen(),
    acknowledged: counters.acknowledged,
    elections: counters.elections,
    messages: counters.messages,
    nodes: world.nodes.map((n) => nodeOutcome(world, n)),
    violation: violation === null ? '' : `${violation.invariant}: ${violation.says}`,
  };
}

// A crashed node has no state machine, so it has no digest.
function nodeOutcome(world: AnyWorld, n: AnySimNode): NodeOutcomeSummary {
  const { id, status, promised, appliedIndex } = buildNodeFrame(world, n, []);
  const digest = status === 'crashed' ? '' : formatDigest(n.node.machine.digest());
  return { node: id, status, promised: promised?.text ?? '', applied: appliedIndex, digest };
}

/** Returns the first slot in which the two runs chose different entries, or null. */
export function findFirstDifferingSlot(a: Moment, b: Moment): BranchComparison['slot'] {
  const last = Math.min(a.checks.lastChosen(), b.checks.lastChosen());
  for (let slot = 1; slot <= last; slot++) {
    const left = a.checks.chosen(slot);
    const right = b.checks.chosen(slot);
    if (left === undefined || right === undefined || sameEntry(left.entry, right.entry)) continue;
    return { slot, chosen: [formatEntryPhrase(left.entry), formatEntryPhrase(right.entry)] };
  }
  return null;
}
