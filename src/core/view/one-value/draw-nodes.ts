// Draws the nodes of Paxos for one value, with their notes, their messages and the acceptors' table.
import { phrase, pluralize, type NodeId } from '../../../base/index.ts';
import { isPlaceholderValue } from '../../../consensus/index.ts';
import { isNodeDown, type BoardArea, type BoardScene } from '../board/board-scene.ts';
import { boxesOf, fittedText, type ClusterLayout } from '../board/cluster-layout.ts';
import { drawClusterTexts, listRepairTargets, placeClusterTexts } from '../board/cluster-texts.ts';
import type { BoardCluster } from '../board/draw-cluster.ts';
import { drawCounts, drawCuts, drawLinks, hasLinkLine, MAX_TOKENS } from '../board/draw-flows.ts';
import { drawPartition, listGroupNotes } from '../board/draw-groups.ts';
import { drawLabels, drawMessages } from '../board/draw-messages.ts';
import { drawHighlights, drawNode } from '../board/draw-node.ts';
import { drawStatusLine, listStatusWordings, measureStatus, type StatusLine } from '../board/draw-notes.ts';
import { placeTokens, placeTooltip, withoutCoveredLines } from '../board/message-tokens.ts';
import { describeDownNode, describeForgottenPromise, type NodeNote } from '../board/node-notes.ts';
import { nodeColor } from '../drawing/colors.ts';
import { makeGroupShape, type CenteredBox, type ImageShape } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, truncateToWidth } from '../drawing/text-width.ts';
import type { NodeViewModel } from '../frame.ts';
import { cellBoxOf, drawTable } from './draw-table.ts';
import { layOutOneValue, NOTE_PITCH, type OneValueLayout } from './layout.ts';

/** In multiples of the text size. */
const MAX_RING_NOTE_WIDTH = 11;

/** Returns the ballot of the node's latest attempt. */
function describeAttempt({ colors: c, hidesBallots }: BoardScene, node: NodeViewModel): NodeNote[] {
  const { id, role } = node;
  const { ballot, decision } = node.oneValue!;
  if (ballot === null || hidesBallots === true) return [];
  const wordings = [`${phrase('ballot:attempt')} ${ballot.text}`, ballot.text];
  if (role === 'follower')
    return [{ kind: 'property', color: c.ink2, wordings: wordings.map((name) => (decision === null ? `${name} ended` : name)) }];
  return [{ kind: 'promise', color: nodeColor(c, id), wordings }];
}

/** Says how many replies have yet to reach the proposer in its current phase. Rule code has no fixed quorum, so the note then counts up. */
function describeReplies({ colors }: BoardScene, node: NodeViewModel): NodeNote[] {
  const { role, promises, disk } = node;
  const { votes, decision } = node.oneValue!;
  const replies = promises === null ? votes : { count: promises.from.length, needed: promises.needed };
  if (replies === null || role === 'follower' || decision !== null || disk.heldCount > 0) return [];
  const [verb, count] = replies.needed === null ? ['has', replies.count] : ['awaits', replies.needed - replies.count];
  const nouns = [pluralize(count, promises === null ? phrase('vote:counted') : 'promise'), pluralize(count, 'reply', 'replies')];
  return count > 0 ? [{ kind: 'activity', color: colors.ink2, wordings: nouns.map((noun) => `${verb} ${noun}`) }] : [];
}

/** An acceptor's row of the table shows its disk and its decision, so its notes leave them out. */
function listNotes(scene: BoardScene, node: NodeViewModel): NodeNote[] {
  const { colors: c } = scene;
  if (isNodeDown(node)) return describeDownNode(scene, node);
  const { role, wanted, wantedValue, proposed, decision } = node.oneValue!;
  const color = nodeColor(c, node.id);
  const notes = [...describeAttempt(scene, node), ...describeForgottenPromise(scene, node)];
  const shorterWordings = isPlaceholderValue(wantedValue) ? ['its own value', 'own value'] : [];
  if (wanted !== null) notes.unshift({ kind: 'role', color, wordings: [`wants ${wanted}`, ...shorterWordings] });
  if (role !== 'acceptor' && decision !== null) notes.push({ kind: 'role', color: c.ink, wordings: [`learned ${decision}`] });
  else if (role !== 'acceptor' && node.disk.heldCount > 0)
    notes.push({ kind: 'activity', color: c.warn, wordings: ['waits for fsync', 'fsync'] });
  else if (proposed !== null)
    notes.push({ kind: proposed === wanted ? 'property' : 'role', color: c.ink, wordings: [`proposes ${proposed}`] });
  return [...notes, ...describeReplies(scene, node)];
}

/** Draws a note in one line of a column. If it is too wide, it shrinks. */
function drawColumnNote({ colors }: BoardScene, layout: ClusterLayout, note: NodeNote, line: CenteredBox): ImageShape[] {
  const smallest = { ...layout, smallFontSize: layout.minFontSize };
  const wording = note.wordings.find((text) => measureStatus(smallest, [{ note, wording: text }]) <= line.w) ?? note.wordings.at(-1)!;
  const parts = [{ note, wording }];
  const w = measureStatus(layout, parts);
  if (w <= line.w) return drawStatusLine(colors, layout, { parts, box: { ...line, w } });
  return [fittedText(layout, line, wording, layout.smallFontSize, note.color, { weight: note.kind === 'role' ? 600 : 500 })];
}

/** A proposer has no row in the table, so the lines in its column take the place of one. */
function drawColumnNotes(scene: BoardScene, { cluster, notes }: OneValueLayout): ImageShape[] {
  const h = cluster.fontSize * NOTE_PITCH;
  return [...notes].flatMap(([id, room]) => {
    const node = scene.frame.nodes[id - 1]!;
    return (isNodeDown(node) ? [] : listNotes(scene, node))
      .filter((note, i) => note.kind !== 'activity' || i < Math.round(room.h / h))
      .flatMap((note, i) => drawColumnNote(scene, cluster, note, { ...room, h, y: room.y - room.h / 2 + (i + 0.5) * h }));
  });
}

/** An acceptor has no room for notes, so its Restart stands on the side of the messages. */
function placeDownNodesInColumns(scene: BoardScene, { cluster, notes }: OneValueLayout): StatusLine[] {
  const h = cluster.fontSize * NOTE_PITCH;
  return scene.frame.nodes.filter(isNodeDown).flatMap((node): StatusLine[] => {
    const [room, own] = [notes.get(node.id), describeDownNode(scene, node)];
    const wordings = listStatusWordings(room === undefined ? own.filter(({ kind }) => kind === 'repair') : own);
    const parts = wordings.find((candidate) => measureStatus(cluster, candidate) <= (room?.w ?? Infinity)) ?? wordings.at(-1);
    if (parts === undefined) return [];
    const [w, disc] = [measureStatus(cluster, parts), cluster.nodes.get(node.id)!];
    if (room === undefined) return [{ parts, box: { x: disc.x - (disc.w + w + cluster.fontSize) / 2, y: disc.y, w, h } }];
    return [{ parts, box: { x: room.x, y: cluster.isCompact ? room.y - (room.h - h) / 2 : disc.y, w, h } }];
  });
}

/** A ring has no headings, so a node that is not an acceptor names its role until it has something else to say. */
function listRingNotes(scene: BoardScene, layout: ClusterLayout): (readonly [NodeId, NodeNote])[] {
  const shorten = (wording: string): string =>
    truncateToWidth(wording, layout.smallFontSize * BOLD_WIDTH_FACTOR, layout.fontSize * MAX_RING_NOTE_WIDTH);
  const notes = scene.frame.nodes.flatMap((node) => {
    const { role } = node.oneValue!;
    const own = listNotes(scene, node);
    if (own.length === 0 && role !== 'acceptor') own.push({ kind: 'property', color: scene.colors.ink2, wordings: [role] });
    return own.map((note): [NodeId, NodeNote] => [
      node.id,
      { ...note, wordings: [...note.wordings.slice(0, -1), shorten(note.wordings.at(-1)!)] },
    ]);
  });
  return [...notes, ...listGroupNotes(scene)];
}

/** A proposer in Phase 2 is drawn without the leader's crown. A separate proposer always has its own color. */
export function drawOneValueNode(scene: BoardScene, layout: ClusterLayout, node: NodeViewModel): ImageShape {
  const ballot = node.oneValue!.role === 'proposer' ? { round: 0, node: node.id, text: '' } : node.ballot;
  return drawNode(scene, layout, { ...node, ballot, role: node.role === 'follower' ? 'follower' : 'candidate' });
}

function withoutSides(scene: BoardScene, layout: ClusterLayout): BoardScene {
  const { sides, ...frame } = scene.frame;
  return { ...scene, frame: { ...frame, cuts: frame.cuts.filter(([from, to]) => sides === undefined || hasLinkLine(layout, from, to)) } };
}

export function drawOneValueCluster(scene: BoardScene, area: BoardArea): BoardCluster {
  const { frame, colors } = scene;
  const parts = layOutOneValue(area, frame);
  const { cluster: layout, table } = parts;
  const isRing = layout.messageArea === undefined;
  const showsCounts = scene.traffic?.showsCounts ?? (frame.flightCount > MAX_TOKENS && scene.isPrinted !== true);
  const counts = showsCounts ? drawCounts(scene, layout) : { lines: [], tokens: [] };
  // The captions of a partition's sides speak of writes and elections, and only a ring has sectors for them.
  const unsided = withoutSides(scene, layout);
  const down = isRing ? [] : placeDownNodesInColumns(scene, parts);
  const placed = placeClusterTexts(unsided, layout, isRing ? listRingNotes(scene, layout) : [], boxesOf(down));
  const texts = { ...placed, lines: [...down, ...placed.lines] };
  const tokens = placeTokens(scene, layout, showsCounts, texts);
  const messages = drawMessages(scene, layout, tokens);
  const layers = [
    [...(isRing ? drawPartition(scene, layout) : []), ...drawHighlights(scene, layout)],
    [...drawLinks(scene, layout), ...drawCuts(isRing ? scene : unsided, layout)],
    [...counts.lines, ...messages.lines],
    frame.nodes.map((node) => drawOneValueNode(scene, layout, node)),
    parts.headings.map((heading) => fittedText(layout, heading, heading.title, layout.fontSize, colors.ink, { weight: 700 })),
    drawTable(scene, table),
    [...drawColumnNotes(scene, parts), ...drawClusterTexts(scene, layout, withoutCoveredLines(texts, tokens))],
    [...counts.tokens, ...messages.tokens],
    drawLabels(scene, layout, placeTooltip(scene, layout, tokens)),
  ];
  const votes = [...table.rows].map(([node, row]) => ({ node, box: cellBoxOf(table, row, 'vote') }));
  return {
    shapes: layers.map((shapes) => makeGroupShape(0, 0, shapes)),
    cards: layout.nodes,
    layout,
    tokens,
    repairs: listRepairTargets(layout, texts.lines),
    votes: [...votes, { node: null, box: table.footer }],
  };
}
