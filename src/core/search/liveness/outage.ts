import { pickRandom, randomBetween, randomChance, type RandomStream } from '../../../base/prng.ts';
import type { NodeId } from '../../../base/units.ts';
import { TIMEOUT_MICROS } from './environment.ts';
import { runFor, workingLeader } from './progress.ts';
import type { CheckedRun } from '../checked-run.ts';
import type { LivenessGuarantees } from './guarantees.ts';

/**
 * Runs a temporary fault of up to 4T that also affects the core: message loss, or a partition between `side` and the other nodes, or a
 * crash of the leader, which may also end the other two. Returns a description of the fault.
 */
export function runBriefOutage(run: CheckedRun, core: readonly NodeId[], side: readonly NodeId[], s: RandomStream): string {
  const { world } = run;
  const leader = workingLeader(world)?.id;
  const fault = pickRandom(s, ['message loss', 'message loss', 'partition', 'partition', 'leader crash'] as const);
  const links = fault === 'partition' ? linksAcrossPartition(run, side) : [];
  for (const link of links) run.apply({ kind: 'cut', ...link });
  if (fault === 'message loss') run.apply({ kind: 'set', field: 'lossPpm', value: pickRandom(s, [100_000, 300_000, 600_000]) });
  if (fault !== 'leader crash') runFor(run, randomBetween(s, TIMEOUT_MICROS / 2, 4 * TIMEOUT_MICROS));
  const crashesLeader = leader !== undefined && (fault === 'leader crash' || randomChance(s, fault === 'partition' ? 500_000 : 200_000));
  if (crashesLeader) {
    run.apply({ kind: 'crash', node: leader });
    if (core.includes(leader)) run.apply({ kind: 'restart', node: leader });
  }
  if (fault === 'message loss') run.apply({ kind: 'set', field: 'lossPpm', value: 0 });
  for (const link of links) run.apply({ kind: 'mend', ...link });
  return `a brief ${fault}${crashesLeader && fault !== 'leader crash' ? ' with a leader crash' : ''}`;
}

// Returns only working links, so that restoring them keeps the permanent cuts.
function linksAcrossPartition({ world }: CheckedRun, side: readonly NodeId[]): readonly { readonly from: NodeId; readonly to: NodeId }[] {
  const ids = world.nodes.map((n) => n.id);
  const crosses = (from: NodeId, to: NodeId): boolean => side.includes(from) !== side.includes(to) && !world.isCut(from, to);
  return ids.flatMap((from) => ids.filter((to) => crosses(from, to)).map((to) => ({ from, to })));
}

/** Runs until the leader's transfer or membership change reaches its next stage, for at most 2T. A random moment rarely hits that step. */
export function runUntilNextStage(run: CheckedRun, guarantees: LivenessGuarantees): void {
  const leader = workingLeader(run.world);
  const stage = (): string | undefined => leader && guarantees.openOperation(leader.node)?.kind;
  const initial = stage();
  const end = run.world.now + 2 * TIMEOUT_MICROS;
  while (initial !== undefined && stage() === initial && run.world.now < end && run.step() !== null);
}
