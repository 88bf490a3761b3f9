// Places the cluster's texts that do not depend on messages: status lines, the captions of groups, queues, and the buttons that repair a fault.
import type { NodeId } from '../../../base/index.ts';
import { hasNetworkFault } from '../describe-cluster.ts';
import type { CenteredBox, ImageShape } from '../drawing/shapes.ts';
import type { BoardScene } from './board-scene.ts';
import { boxesOf, findFreeBox, meanPoint, NOTE_HEIGHT, type ClusterLayout } from './cluster-layout.ts';
import { listCuts } from './draw-flows.ts';
import { drawGroupCaption, placeGroupCaptions, type PlacedCaption } from './draw-groups.ts';
import { drawStatusLine, measureStatus, placeStatusLines, splitStatusLine, type StatusLine } from './draw-notes.ts';
import { drawQueue, placeQueues, type PlacedQueue } from './draw-queue.ts';
import type { NodeNote, Repair } from './node-notes.ts';

export interface ClusterTexts {
  /** The nodes' lines, and Heal as a line of its own. */
  readonly lines: readonly StatusLine[];
  readonly captions: readonly PlacedCaption[];
  readonly queues: readonly PlacedQueue[];
}

export type RepairTarget = Repair & { readonly box: CenteredBox };

/** Heal stands between the cut links of a partition, or else at the first cut or at the caption of the standing losses. */
function placeHeal(
  scene: BoardScene,
  layout: ClusterLayout,
  { lines, captions, queues }: ClusterTexts,
  occupied: readonly CenteredBox[],
): StatusLine[] {
  const { frame, colors, repairs } = scene;
  if (repairs?.canHeal !== true || !hasNetworkFault(frame)) return [];
  const { fontSize } = layout;
  const crosses = listCuts(scene, layout).map(({ cross }) => ({ ...cross, w: fontSize * 1.4, h: fontSize * 1.4 }));
  const near = frame.sides !== undefined && crosses.length > 0 ? meanPoint(crosses) : (crosses[0] ?? captions[0]?.box ?? layout.center);
  const note: NodeNote = { kind: 'repair', color: colors.ink, wordings: [], repair: { command: 'heal' } };
  const parts = [{ note, wording: 'Heal' }];
  const wanted = { ...near, w: measureStatus(layout, parts), h: fontSize * NOTE_HEIGHT };
  const texts = [...occupied, ...boxesOf([...lines, ...captions, ...queues])];
  return [{ parts, box: findFreeBox(layout, wanted, [...texts, ...crosses]) ?? findFreeBox(layout, wanted, texts) ?? wanted }];
}

export function placeClusterTexts(
  scene: BoardScene,
  layout: ClusterLayout,
  notes: readonly (readonly [NodeId, NodeNote])[],
  occupied: readonly CenteredBox[] = [],
): ClusterTexts {
  const lines = placeStatusLines(layout, notes, occupied);
  // A caption right beside a line would seem to continue it.
  const margins = lines.map(({ box }) => ({ ...box, w: box.w + 2 * layout.fontSize }));
  const captions = placeGroupCaptions(scene, layout, [...occupied, ...margins]);
  const queues = placeQueues(scene, layout, [...occupied, ...boxesOf([...lines, ...captions])]);
  return { lines: [...lines, ...placeHeal(scene, layout, { lines, captions, queues }, occupied)], captions, queues };
}

export const drawClusterTexts = (scene: BoardScene, layout: ClusterLayout, { lines, captions, queues }: ClusterTexts): ImageShape[] => [
  ...lines.flatMap((line) => drawStatusLine(scene.colors, layout, line)),
  ...captions.flatMap((caption) => drawGroupCaption(scene.colors, layout, caption)),
  ...queues.flatMap((queue) => drawQueue(scene, layout, queue)),
];

export const listRepairTargets = (layout: ClusterLayout, lines: readonly StatusLine[]): RepairTarget[] =>
  lines.flatMap((line) => splitStatusLine(layout, line)).flatMap(({ note: { repair }, box }) => (repair ? { ...repair, box } : []));
