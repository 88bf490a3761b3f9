// Draws the board's cluster: nodes, clients and the network between them.
import type { Address, NodeId } from '../../../base/index.ts';
import { makeGroupShape, type CenteredBox, type ImageShape } from '../drawing/shapes.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import { boxesOf, layOutCluster, type ClusterLayout } from './cluster-layout.ts';
import { countExtraClientRows, drawClients } from './draw-clients.ts';
import { drawClientLinks, drawCounts, drawCuts, drawLinks, MAX_TOKENS } from './draw-flows.ts';
import { drawGroupCaption, drawPartition, drawQuorums, listGroupNotes, placeGroupCaptions } from './draw-groups.ts';
import { drawMessages } from './draw-messages.ts';
import { drawHalos, drawNode } from './draw-node.ts';
import { drawNote, placeNotes, moveNotesClearOfTokens } from './draw-notes.ts';
import { fadeHeartbeatsNear, placeTokens, placeTooltip, type MessageToken } from './message-tokens.ts';
import { listNodeNotes } from './node-notes.ts';
import { isRoutineHeartbeat } from './visible-messages.ts';

export interface BoardCluster {
  readonly shapes: readonly ImageShape[];
  /** The box of each node, and of each listed client. */
  readonly cards: ReadonlyMap<Address, CenteredBox>;
  readonly layout: ClusterLayout;
  readonly tokens: readonly MessageToken[];
  /** In Paxos for one value, the box of each acceptor's vote. The chosen value has a `node` of null. */
  readonly votes?: readonly { readonly node: NodeId | null; readonly box: CenteredBox }[];
}

/** `isAlone` is set if no log is drawn beside the cluster. */
export function drawBoardCluster(scene: BoardScene, area: BoardArea, isAlone = false): BoardCluster {
  const { frame } = scene;
  const layout = layOutCluster(area, frame.nodes.length, countExtraClientRows(scene, layOutCluster(area, frame.nodes.length)));
  const showsCounts = scene.traffic?.showsCounts ?? (frame.flightCount > MAX_TOKENS && scene.isPrinted !== true);
  const counts = showsCounts ? drawCounts(scene, layout) : { lines: [], tokens: [] };
  const tokens = placeTokens(scene, layout, showsCounts);
  const notes = frame.nodes.flatMap((node) => listNodeNotes(scene, node, isAlone).map((note) => [node.id, note] as const));
  // Notes and captions are placed around stationary message tokens, so that they keep their position unless a moving token covers them.
  const still = boxesOf(tokens.filter(({ flight }) => flight === undefined || scene.isPrinted === true));
  const placed = placeNotes(layout, [...notes, ...listGroupNotes(scene)], still);
  const passing = boxesOf(tokens.filter((token) => !isRoutineHeartbeat(token)));
  const visibleNotes = moveNotesClearOfTokens(layout, placed, passing);
  const captions = placeGroupCaptions(scene, layout, [...still, ...boxesOf([...placed, ...visibleNotes])], passing);
  const visibleTokens = fadeHeartbeatsNear(layout, tokens, boxesOf([...visibleNotes, ...captions]));
  const messages = drawMessages(scene, layout, visibleTokens);
  const clients = drawClients(scene, layout);
  const layers = [
    [...drawPartition(scene, layout), ...drawHalos(scene, layout), ...drawQuorums(scene, layout)],
    [...drawLinks(scene, layout), ...drawClientLinks(scene, layout), ...drawCuts(scene, layout)],
    [...counts.lines, ...messages.lines],
    frame.nodes.map((node) => drawNode(scene, layout, node)),
    clients.shapes,
    visibleNotes.flatMap((note) => drawNote(scene.colors, layout, note, frame.sides !== undefined)),
    captions.flatMap((caption) => drawGroupCaption(scene.colors, layout, caption)),
    [...counts.tokens, ...messages.tokens],
    drawMessages(scene, layout, placeTooltip(scene, layout, tokens)).tokens,
  ];
  return {
    shapes: layers.map((shapes) => makeGroupShape(0, 0, shapes)),
    cards: new Map([...layout.nodes, ...clients.rows]),
    layout,
    tokens: visibleTokens,
  };
}
