// The state of a node partway through its recovery, which a substep shows in place of the frame's.
import type { NodeId } from '../../../base/index.ts';
import type { ReplayProgress } from '../../claims/replay-progress.ts';
import type { NodeViewModel } from '../frame.ts';
import { toBallotViewModel } from '../labels.ts';
import type { BoardScene } from './board-scene.ts';

/** During a motion, the scene has the step before its frames do. */
export const listReplays = ({ frame, step }: Pick<BoardScene, 'frame' | 'step'>): readonly ReplayProgress[] =>
  (step?.event === frame.event ? step.replay : undefined) ?? [];

export const replayOf = (scene: Pick<BoardScene, 'frame' | 'step'>, node: NodeId): ReplayProgress | undefined =>
  listReplays(scene).find((progress) => progress.node === node);

/** Returns the node with only what it has restored so far. Its election timer starts after the recovery. */
export function withRestoredMemory(scene: Pick<BoardScene, 'frame' | 'step'>, node: NodeViewModel): NodeViewModel {
  const memory = replayOf(scene, node.id)?.memory;
  if (memory === undefined) return node;
  const ballot = memory.promise && toBallotViewModel(memory.promise.ballot);
  // A question can hide the values.
  const values = node.values && { first: memory.values, count: memory.keyCount };
  return { ...node, ...(values && { values }), appliedIndex: memory.appliedIndex, promised: ballot, ballot, timeout: null };
}

/** Returns the time that the node takes to read its disk, unless the whole step has just concluded that recovery. */
export function runningReplayOf({ frame, step, timeMicros }: BoardScene, { disk }: NodeViewModel): NodeViewModel['disk']['replay'] {
  const isConcluded = step?.event === frame.event && step.replay === undefined && timeMicros === disk.replay?.began;
  return isConcluded ? undefined : disk.replay;
}
