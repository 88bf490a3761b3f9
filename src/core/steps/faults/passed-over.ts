// Finds entries that a node has skipped by applying past a gap.
import type { NodeId } from '../../../base/index.ts';
import { sameEntry, type Command } from '../../../consensus/index.ts';
import type { SlotEntry } from '../../claims/parts.ts';
import { nodeStateReaderOf } from '../../sim/index.ts';
import { claim, commandsOf, isWitnessNode, type Claims, type StepContext } from '../step-context.ts';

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
