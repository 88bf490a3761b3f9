// The state of a node partway through its recovery, which a substep shows in place of the frame's.
import type { NodeId } from '../../../base/index.ts';
import type { ReplayProgress } from '../../claims/replay-progress.ts';
import type { NodeViewModel } from '../frame.ts';
import type { BoardScene } from './board-scene.ts';

/** During a motion, the scene has the step before its frames do. */
export const listReplays = ({ frame, step }: Pick<BoardScene, 'frame' | 'step'>): readonly ReplayProgress[] =>
  (step?.event === frame.event ? step.replay : undefined) ?? [];

export const replayOf = (scene: Pick<BoardScene, 'frame' | 'step'>, node: NodeId): ReplayProgress | undefined =>
  listReplays(scene).find((progress) => progress.node === node);

/** Returns the values in a node's state machine, and the slot up to which it has applied the log. */
export function appliedStateOf(
  scene: Pick<BoardScene, 'frame' | 'step'>,
  node: NodeViewModel,
): Pick<NodeViewModel, 'values' | 'appliedIndex'> {
  const memory = replayOf(scene, node.id)?.memory;
  return memory === undefined ? node : { values: { first: memory.values, count: memory.keyCount }, appliedIndex: memory.appliedIndex };
}
