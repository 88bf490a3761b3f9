import type { Slot } from '../../../base/units.ts';
import { configurationForSlot } from '../../common/members.ts';
import type { NarrationContext } from '../../../core/narration/narration-helpers.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

/** True if the acting node is a member for the slot, so that its own vote counts (M1, R1). A removed leader is not (M6). */
export function ownVoteCounts(c: NarrationContext<MultiPaxos>, slot: Slot): boolean {
  const node = c.world.nodes[c.record.actor - 1]?.node;
  return node === undefined || configurationForSlot(node, slot).members.includes(node.id);
}
