// Decides which of the frame's harms the board shows.
import type { NodeId } from '../../../base/index.ts';
import type { HarmKind } from '../../harm/harm.ts';
import type { HarmViewModel, NodeHarmViewModel } from '../harm-view-model.ts';
import type { BoardScene } from './board-scene.ts';

type HarmScene = Pick<BoardScene, 'frame' | 'hidesAnswers'>;

/** A harm appears with its own step, and not with the earlier steps of its event. A question hides it. */
export function listShownHarms({ frame: { harms = [], event, board }, hidesAnswers }: HarmScene): readonly HarmViewModel[] {
  if (hidesAnswers === true) return [];
  const ahead = harms.length === 0 ? 0 : (board?.later.filter((step) => step.event === event && step.kind === 'harm').length ?? 0);
  if (ahead === 0) return harms;
  const newKinds = [...new Set(harms.filter((harm) => harm.event === event - 1).map(({ kind }) => kind))];
  return harms.filter((harm) => harm.event < event - 1 || !newKinds.slice(-ahead).includes(harm.kind));
}

/** Returns the node's part in the latest harm of this kind. */
export const findNodeHarm = (scene: HarmScene, kind: HarmKind, id: NodeId): NodeHarmViewModel | undefined =>
  listShownHarms(scene)
    .flatMap((harm) => (harm.kind === kind ? harm.nodes : []))
    .findLast(({ node }) => node === id);
