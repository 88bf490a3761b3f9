// Finds state machines that a broken rule has damaged: replicas that disagree, and entries that a node has skipped.
import type { NodeId, Slot } from '../../../base/index.ts';
import { sameEntry, type Command } from '../../../consensus/index.ts';
import type { SlotEntry } from '../../claims/parts.ts';
import { findDivergence } from '../../harm/divergence.ts';
import { nodeStateReaderOf } from '../../sim/index.ts';
import { claim, commandsOf, isApplyNote, isWitnessNode, type Claims, type StepContext } from '../step-context.ts';

/** Names the first key that differs among the running nodes whose applied index is `slot`. */
export function claimDivergence(c: StepContext, slot: Slot): Claims {
  const divergence = findDivergence(c.world, slot);
  return divergence === null ? [] : [claim(c, 'diverged', divergence)];
}

/** The first disagreement gets a step. */
export function explainDivergence(c: StepContext): Claims {
  const applied = c.memory.isPastViolation ? c.record.notes.findLast(isApplyNote) : undefined;
  const claims = applied === undefined ? [] : claimDivergence(c, applied.slot);
  return claims.length > 0 && c.memory.takeMilestone({ kind: 'divergence' }) ? claims : [];
}

/** Names the first of the entries that the node has left out by applying past a gap. */
export function claimPassedOver(c: StepContext, id: NodeId, entries: readonly SlotEntry[]): Claims {
  const { world } = c;
  const { status, node } = world.node(id);
  const { switches } = world.config;
  // The session table shows which commands a state includes.
  if (!switches.includes('apply-past-gap') || switches.includes('forget-sessions') || switches.includes('no-dedup')) return [];
  if (status !== 'up' || isWitnessNode(c, id)) return [];
  const isMissing = ({ session, sequence }: Command): boolean => (node.machine.session(session)?.sequence ?? 0) < sequence;
  const skipped = entries.find(({ slot, entry }) => {
    const known = slot > node.log.floor && slot < node.appliedIndex ? nodeStateReaderOf(world).chosen(node, slot) : undefined;
    return known !== undefined && sameEntry(known, entry) && commandsOf([{ entry }]).some(isMissing);
  });
  return skipped === undefined ? [] : [claim(c, 'passed-over', { node: id, slot: skipped.slot, entry: skipped.entry })];
}
