// Checks I12 (a checkpoint contains only chosen slots, and the log is truncated only below a durable checkpoint) and I7 for checkpoints
// (the digest matches the state at the checkpoint's index).
import type { NodeId, Slot } from '../../../base/units.ts';
import { printDigest } from '../../../base/digest.ts';
import type { Note } from '../algorithm/effects.ts';
import type { SimNode } from '../../../core/sim/sim-node.ts';
import type { Choices } from './choices.ts';
import { finding, type Finding, type Tried } from '../../../core/checks/wording.ts';

/** Returns the index of the newest readable checkpoint in the first `rows` rows of the node's disk, or 0 if there is none. */
export function checkpointOn(n: SimNode, rows: number): Slot {
  for (let i = rows - 1; i >= 0; i--) {
    const row = n.disk.rows.get(i)!;
    if (row.flaw === undefined && row.record.type === 'checkpoint') return row.record.checkpoint.index;
  }
  return 0;
}

/** Tracks how far each node's log is truncated. Mutable; copy with `clone()`. */
export class Checkpoints {
  private floors: Slot[];

  constructor(nodes: number) {
    this.floors = Array.from({ length: nodes + 1 }, () => 0);
  }

  /** I12, I7: checks a written or installed checkpoint. `expectedDigest` is undefined if unknown. */
  onCheckpoint(
    node: NodeId,
    note: Extract<Note, { kind: 'checkpoint' | 'install' }>,
    choices: Choices,
    first: number | undefined,
    tried: Tried,
  ): Finding | null {
    tried.I12!++;
    const { index, digest } = note;
    if (index > choices.chosenPrefix()) return pastChosen(node, index, choices);
    if (first === undefined) return null;
    tried.I7!++;
    return first === digest ? null : otherDigest(node, index, digest, first);
  }

  /** I12: checks a log truncation that a node reports. */
  onTruncate(n: SimNode, index: Slot, tried: Tried): Finding | null {
    tried.I12!++;
    const durable = checkpointOn(n, n.disk.durable);
    if (index <= durable) {
      this.floors[n.id] = Math.max(this.floors[n.id] ?? 0, index);
      return null;
    }
    const safe =
      durable === 0
        ? `No checkpoint on its disk is synced.`
        : `The newest checkpoint on its disk that is synced covers slots up to ${durable}.`;
    return finding(
      'I12',
      [n.id],
      index,
      `n${n.id} cuts its log above its durable checkpoint.`,
      `n${n.id} cuts its log up to slot ${index}.`,
      safe,
    );
  }

  /** Resets a node that is new or has lost its disk. */
  reset(node: NodeId): void {
    this.floors[node] = 0;
  }

  /** Returns the highest slot that every node has truncated under a durable checkpoint. */
  everywhere(nodes: number): Slot {
    let least = this.floors[1] ?? 0;
    for (let n = 2; n <= nodes; n++) least = Math.min(least, this.floors[n] ?? 0);
    return least;
  }

  clone(): Checkpoints {
    const copy = new Checkpoints(0);
    copy.floors = this.floors.slice();
    return copy;
  }
}

function pastChosen(node: NodeId, index: Slot, choices: Choices): Finding {
  const slot = choices.chosenPrefix() + 1;
  return finding(
    'I12',
    [node],
    slot,
    `n${node} takes a checkpoint past what is chosen.`,
    `The checkpoint of n${node} holds the slots up to ${index}.`,
    `In slot ${slot} ${choices.votesIn(slot)}: not a quorum.`,
  );
}

function otherDigest(node: NodeId, index: Slot, digest: number, first: number): Finding {
  return finding(
    'I7',
    [node],
    index,
    `The checkpoint of n${node} holds another state than the log gives.`,
    `After slot ${index} the digest of whoever applied it first is ${printDigest(first)}.`,
    `The checkpoint of n${node} at slot ${index} has digest ${printDigest(digest)}.`,
  );
}
