// Draws the board's cluster: nodes, clients and the network between them.
import type { Address, NodeId } from '../../../base/index.ts';
import { makeGroupShape, type CenteredBox, type ImageShape } from '../drawing/shapes.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import { enlargeClients, fitClients, layOutCluster, type ClusterLayout } from './cluster-layout.ts';
import { drawClusterTexts, listRepairTargets, placeClusterTexts, type RepairTarget } from './cluster-texts.ts';
import { clientRowsBoxOf, countExtraClientRows, drawClients, type PlacedCommand } from './draw-clients.ts';
import { drawClientLinks, drawCounts, drawCuts, drawLinks, MAX_TOKENS } from './draw-flows.ts';
import { drawPartition, drawQuorums, listGroupNotes } from './draw-groups.ts';
import { drawLabels, drawMessages } from './draw-messages.ts';
import { drawHighlights, drawNode } from './draw-node.ts';
import { placeTokens, placeTooltip, withoutCoveredLines, type MessageToken } from './message-tokens.ts';
import { listNodeNotes } from './node-notes.ts';

export interface BoardCluster {
  readonly shapes: readonly ImageShape[];
  /** The box of each node, and of each listed client. */
  readonly cards: ReadonlyMap<Address, CenteredBox>;
  /** The rows of the clients' list. Paxos for one value has no clients. */
  readonly commands?: readonly PlacedCommand[];
  readonly layout: ClusterLayout;
  readonly tokens: readonly MessageToken[];
  readonly repairs: readonly RepairTarget[];
  /** In Paxos for one value, the box of each acceptor's vote. The chosen value has a `node` of null. */
  readonly votes?: readonly { readonly node: NodeId | null; readonly box: CenteredBox }[];
}

/** `isAlone` is set if no log is drawn beside the cluster. */
export function drawBoardCluster(scene: BoardScene, area: BoardArea, isAlone = false): BoardCluster {
  const { frame } = scene;
  const ring = layOutCluster(area, frame.nodes.length);
  const roomy = enlargeClients(ring, countExtraClientRows(scene, ring));
  const clients = drawClients(scene, roomy);
  const layout = fitClients(roomy, clients.width, clients.height);
  const showsCounts = scene.traffic?.showsCounts ?? (frame.flightCount > MAX_TOKENS && scene.isPrinted !== true);
  const counts = showsCounts ? drawCounts(scene, layout) : { lines: [], tokens: [] };
  const notes = frame.nodes.flatMap((node) => listNodeNotes(scene, node, isAlone).map((note) => [node.id, note] as const));
  const texts = placeClusterTexts(scene, ring, [...notes, ...listGroupNotes(scene)], [clientRowsBoxOf(roomy)]);
  const tokens = placeTokens(scene, layout, showsCounts, texts);
  const messages = drawMessages(scene, layout, tokens);
  const layers = [
    [...drawPartition(scene, layout), ...drawHighlights(scene, layout), ...drawQuorums(scene, layout)],
    [...drawLinks(scene, layout), ...drawClientLinks(scene, layout), ...drawCuts(scene, layout)],
    [...counts.lines, ...messages.lines],
    frame.nodes.map((node) => drawNode(scene, layout, node)),
    clients.shapes,
    drawClusterTexts(scene, layout, withoutCoveredLines(texts, tokens)),
    [...counts.tokens, ...messages.tokens],
    drawLabels(scene, layout, placeTooltip(scene, layout, tokens)),
  ];
  return {
    shapes: layers.map((shapes) => makeGroupShape(0, 0, shapes)),
    cards: new Map([...layout.nodes, ...clients.rows]),
    commands: clients.commands,
    layout,
    tokens,
    repairs: listRepairTargets(layout, texts.lines),
  };
}
