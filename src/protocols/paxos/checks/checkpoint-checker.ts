// Checks I12 (a checkpoint contains only chosen slots, and the log is truncated only below a durable checkpoint) and I7 for checkpoints
// (the digest matches the state at the checkpoint's index).
import { formatDigest, nodeName, type NodeId, type Slot } from '../../../base/index.ts';
import type { SimNode } from '../../../core/sim/types.ts';
import type { ChosenEntryTracker } from './choice-tracker.ts';
import { makeInvariantFinding, type InvariantFinding, type InvariantCheckCounts } from '../../../core/checks/findings.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import type { PaxosDecisionOfKind } from '../algorithm/effects.ts';
import { newestRecords } from '../../../core/sim/cluster/disk.ts';

/** Returns the index of the newest readable checkpoint in the first `rows` rows of the node's disk, or 0 if there is none. */
export function checkpointIndexOnDisk(n: SimNode<MultiPaxos>, rows: number): Slot {
  for (const record of newestRecords(n.disk, rows)) if (record.type === 'checkpoint') return record.checkpoint.index;
  return 0;
}

/** Tracks how far each node's log is truncated. Mutable; copy with `clone()`. */
export class CheckpointChecker {
  private floors: Slot[];

  constructor(nodes: number) {
    this.floors = Array.from({ length: nodes + 1 }, () => 0);
  }

  /** Invariants I12, I7: checks a written or installed checkpoint. `expectedDigest` is undefined if unknown. */
  onCheckpoint(
    node: NodeId,
    note: PaxosDecisionOfKind<'checkpoint' | 'install'>,
    choices: ChosenEntryTracker,
    expectedDigest: number | undefined,
    tried: InvariantCheckCounts,
  ): InvariantFinding | null {
    tried.I12!++;
    const { index, digest } = note;
    const open = choices.chosenPrefix() + 1;
    if (index >= open)
      return makeInvariantFinding(
        'I12',
        [node],
        open,
        `${nodeName(node)} has a checkpoint that includes a slot that is not chosen.`,
        `${nodeName(node)}’s checkpoint covers slots up to ${index}.`,
        `Slot ${open} has no quorum: ${choices.describeVotes(open)}.`,
      );
    if (expectedDigest === undefined) return null;
    tried.I7!++;
    if (expectedDigest === digest) return null;
    return makeInvariantFinding(
      'I7',
      [node],
      index,
      `${nodeName(node)}’s checkpoint differs from the state that the log produces.`,
      `The first node to apply slot ${index} had state digest ${formatDigest(expectedDigest)}.`,
      `${nodeName(node)}’s checkpoint at slot ${index} has digest ${formatDigest(digest)}.`,
    );
  }

  /** Invariant I12: checks a log truncation that a node reports. */
  onTruncate(n: SimNode<MultiPaxos>, index: Slot, tried: InvariantCheckCounts): InvariantFinding | null {
    tried.I12!++;
    const durable = checkpointIndexOnDisk(n, n.disk.durable);
    if (index <= durable) {
      this.floors[n.id] = Math.max(this.floors[n.id] ?? 0, index);
      return null;
    }
    const durableFact = durable === 0 ? `It has no durable checkpoint.` : `Its newest durable checkpoint covers slots up to ${durable}.`;
    return makeInvariantFinding(
      'I12',
      [n.id],
      index,
      `${nodeName(n.id)} truncates slots that no durable checkpoint covers.`,
      `${nodeName(n.id)} truncates its log up to slot ${index}.`,
      durableFact,
    );
  }

  /** Resets a node that is new or has lost its disk. */
  reset(node: NodeId): void {
    this.floors[node] = 0;
  }

  /** Returns the highest slot that every node has truncated under a durable checkpoint. */
  commonFloor(nodes: number): Slot {
    let min = this.floors[1] ?? 0;
    for (let n = 2; n <= nodes; n++) min = Math.min(min, this.floors[n] ?? 0);
    return min;
  }

  clone(): CheckpointChecker {
    const copy = new CheckpointChecker(0);
    copy.floors = this.floors.slice();
    return copy;
  }
}
