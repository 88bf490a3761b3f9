// Draws the board's cluster: nodes, clients and the network between them.
import type { Address } from '../../../base/index.ts';
import { makeGroupShape, type CenteredBox, type ImageShape } from '../drawing/shapes.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import { layOutCluster, type ClusterLayout } from './cluster-layout.ts';
import { drawClients } from './draw-clients.ts';
import { drawCounts, drawCuts, drawLinks, MAX_TOKENS } from './draw-flows.ts';
import { drawGroupCaptions, drawPartition, drawQuorums, listGroupNotes } from './draw-groups.ts';
import { drawMessages } from './draw-messages.ts';
import { drawHalos, drawNode } from './draw-node.ts';
import { drawNote, placeNotes, uncoverNotes } from './draw-notes.ts';
import { placeTokens, placeTooltip, type MessageToken } from './message-tokens.ts';
import { listNodeNotes } from './node-notes.ts';

export interface BoardCluster {
  readonly shapes: readonly ImageShape[];
  /** The box of each node, and of each listed client. */
  readonly cards: ReadonlyMap<Address, CenteredBox>;
  readonly layout: ClusterLayout;
  /** The box of each token, by message ID. */
  readonly labels: ReadonlyMap<number, CenteredBox>;
  readonly tokens: readonly MessageToken[];
}

/** `isAlone` is set if no log is drawn beside the cluster. */
export function drawBoardCluster(scene: BoardScene, area: BoardArea, isAlone = false): BoardCluster {
  const { frame } = scene;
  const layout = layOutCluster(area, frame.nodes.length);
  const showsCounts = scene.traffic?.showsCounts ?? (frame.flightCount > MAX_TOKENS && scene.isPrinted !== true);
  const counts = showsCounts ? drawCounts(scene, layout) : { lines: [], tokens: [] };
  const tokens = placeTokens(scene, layout, showsCounts);
  const messages = drawMessages(scene, layout, tokens);
  const notes = frame.nodes.flatMap((node) => listNodeNotes(scene, node, isAlone).map((note) => [node.id, note] as const));
  // Notes make room only for tokens that stay still.
  const still = tokens.filter(({ flight }) => flight === undefined || scene.isPrinted === true).map(({ box }) => box);
  const placed = placeNotes(layout, [...notes, ...listGroupNotes(scene)], still);
  const labelBoxes = tokens.filter(({ label }) => label !== null).map(({ box }) => box);
  const visibleNotes = uncoverNotes(layout, placed, labelBoxes);
  const clients = drawClients(scene, layout);
  const layers = [
    [...drawPartition(scene, layout), ...drawHalos(scene, layout), ...drawQuorums(scene, layout)],
    [...drawLinks(scene, layout), ...drawCuts(scene, layout)],
    [...counts.lines, ...messages.lines],
    frame.nodes.map((node) => drawNode(scene, layout, node)),
    clients.shapes,
    visibleNotes.flatMap((note) => drawNote(scene.colors, layout, note)),
    drawGroupCaptions(scene, layout, [...still, ...[...placed, ...visibleNotes].map(({ box }) => box)]),
    [...counts.tokens, ...messages.tokens],
    drawMessages(scene, layout, placeTooltip(scene, layout, tokens)).tokens,
  ];
  return {
    shapes: layers.map((shapes) => makeGroupShape(0, 0, shapes)),
    cards: new Map([...layout.nodes, ...clients.rows]),
    layout,
    labels: new Map(tokens.map(({ message, box }) => [message.id, box])),
    tokens,
  };
}
