// Finds a second decision in a slot. The invariant checks remember only the first chosen entry.
import type { NodeId, Slot } from '../../base/index.ts';
import { nodeBitmask, sameBallot, sameEntry, type Vote } from '../../consensus/index.ts';
import { diskRowsBetween } from '../sim/cluster/disk.ts';
import { findChosenByQuorum, nodeStateReaderOf, type AnySimNode, type AnyWorld, type InvariantChecks } from '../sim/index.ts';
import type { Decision, HarmFields } from './harm.ts';

type Conflict = HarmFields['two-chosen'];
type SlotVote = Vote & { readonly slot: Slot };

/** Limits the search for equal votes on each disk. The leader's count reveals a choice that this search misses. */
const MAX_SEARCHED_ROWS = 64;
const MAX_REMEMBERED_DECLARATIONS = 256;

function findChoice(world: AnyWorld, checks: InvariantChecks, slot: Slot): Decision | null {
  const chosen = findChosenByQuorum(world, slot, checks);
  return chosen && { entry: chosen.entry, ballot: chosen.ballot, declaredBy: null };
}

function listLastSyncedVotes(world: AnyWorld, { disk }: AnySimNode, rowCount: number): SlotVote[] {
  const rows = diskRowsBetween(disk, Math.max(0, disk.durable - rowCount), disk.durable);
  return rows.flatMap(({ record, flaw }) => (flaw === undefined ? (nodeStateReaderOf(world).voteIn(record) ?? []) : []));
}

/** Returns the chosen slots in which the node's last `rowCount` synced rows complete a quorum for another entry. */
export function findSecondChoices(world: AnyWorld, checks: InvariantChecks, node: NodeId, rowCount: number): Conflict[] {
  if (checks.isQuorum === undefined) return [];
  return listLastSyncedVotes(world, world.node(node), rowCount).flatMap(({ slot, ballot, entry }) => {
    const first = findChoice(world, checks, slot);
    if (first === null || sameEntry(first.entry, entry)) return [];
    const isEqual = (vote: SlotVote): boolean => vote.slot === slot && sameBallot(vote.ballot, ballot) && sameEntry(vote.entry, entry);
    const voters = world.nodes.filter((n) => listLastSyncedVotes(world, n, MAX_SEARCHED_ROWS).some(isEqual)).map(({ id }) => id);
    return checks.isQuorum!(slot, nodeBitmask(voters)) ? { slot, first, second: { entry, ballot, declaredBy: null } } : [];
  });
}

/** What leaders have declared chosen, as far as the disks did not confirm it. Mutable; copy with `clone()`. */
export class Declarations {
  private unconfirmed = new Map<Slot, Decision>();

  /** Records a leader's decision, and returns the earlier one that it contradicts. */
  add(world: AnyWorld, checks: InvariantChecks, slot: Slot, declaration: Decision): Conflict | null {
    const { unconfirmed } = this;
    const choice = findChoice(world, checks, slot);
    const isConfirmed = choice !== null && sameEntry(choice.entry, declaration.entry);
    const first = [choice, unconfirmed.get(slot)].find((earlier) => earlier && !sameEntry(earlier.entry, declaration.entry));
    if (!isConfirmed && !unconfirmed.has(slot)) unconfirmed.set(slot, declaration);
    if (unconfirmed.size > MAX_REMEMBERED_DECLARATIONS) unconfirmed.delete(unconfirmed.keys().next().value!);
    return first ? { slot, first, second: isConfirmed ? choice : declaration } : null;
  }

  clone(): Declarations {
    const copy = new Declarations();
    copy.unconfirmed = new Map(this.unconfirmed);
    return copy;
  }
}
