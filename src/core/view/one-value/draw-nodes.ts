// Draws the nodes of Paxos for one value, with their notes, their messages and the acceptors' table.
import { phrase, pluralize, type NodeId } from '../../../base/index.ts';
import { isPlaceholderValue } from '../../../consensus/index.ts';
import { isNodeDown, type BoardArea, type BoardScene } from '../board/board-scene.ts';
import { boxesOf, fittedText, type ClusterLayout } from '../board/cluster-layout.ts';
import type { BoardCluster } from '../board/draw-cluster.ts';
import { drawCounts, drawCuts, drawLinks, hasLinkLine, MAX_TOKENS } from '../board/draw-flows.ts';
import { drawGroupCaption, drawPartition, listGroupNotes, placeGroupCaptions } from '../board/draw-groups.ts';
import { drawMessages } from '../board/draw-messages.ts';
import { drawHalos, drawNode } from '../board/draw-node.ts';
import { drawNote, measureNote, placeNotes, moveNotesClearOfTokens, type PlacedNote } from '../board/draw-notes.ts';
import { placeTokens, placeTooltip, type MessageToken } from '../board/message-tokens.ts';
import { type NodeNote, describeForgottenPromise } from '../board/node-notes.ts';
import { nodeColor } from '../drawing/colors.ts';
import { makeGroupShape, type CenteredBox, type ImageShape } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, truncateToWidth } from '../drawing/text-width.ts';
import type { NodeViewModel } from '../frame.ts';
import { nodeRoleLabel } from '../node-card.ts';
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
  if (isNodeDown(node)) return [{ kind: 'role', color: c.bad, wordings: [nodeRoleLabel(node), 'down'] }];
  const { role, wanted, wantedValue, proposed, decision } = node.oneValue!;
  const color = nodeColor(c, node.id);
  const notes = [...describeAttempt(scene, node), ...describeForgottenPromise(scene, node)];
  const shorterWordings = isPlaceholderValue(wantedValue) ? ['its own value', 'own value'] : [];
  if (wanted !== null) notes.unshift({ kind: 'role', color, wordings: [`wants ${wanted}`, ...shorterWordings] });
  if (role !== 'acceptor' && decision !== null) notes.push({ kind: 'role', color: c.ok, wordings: [`learned ${decision}`] });
  else if (role !== 'acceptor' && node.disk.heldCount > 0)
    notes.push({ kind: 'activity', color: c.ink2, wordings: ['waits for fsync', 'fsync'] });
  else if (proposed !== null)
    notes.push({ kind: proposed === wanted ? 'property' : 'role', color: c.ink, wordings: [`proposes ${proposed}`] });
  return [...notes, ...describeReplies(scene, node)];
}

/** Draws a note in one line of a column. If it is too wide, it shrinks. */
function drawColumnNote({ colors }: BoardScene, layout: ClusterLayout, note: NodeNote, line: CenteredBox): ImageShape[] {
  const smallest = { ...layout, smallFontSize: layout.minFontSize };
  const wording = note.wordings.find((candidate) => measureNote(smallest, note, candidate) <= line.w) ?? note.wordings.at(-1)!;
  if (measureNote(layout, note, wording) <= line.w)
    return drawNote(colors, layout, { node: line, note, wording, box: { ...line, w: measureNote(layout, note, wording) } }, true);
  return [fittedText(layout, line, wording, layout.smallFontSize, note.color, { weight: note.kind === 'role' ? 700 : 500 })];
}

function drawColumnNotes(scene: BoardScene, { cluster, notes }: OneValueLayout): ImageShape[] {
  const h = cluster.fontSize * NOTE_PITCH;
  return [...notes].flatMap(([id, room]) =>
    listNotes(scene, scene.frame.nodes[id - 1]!)
      .filter((note, i) => note.kind !== 'activity' || i < Math.round(room.h / h))
      .flatMap((note, i) => drawColumnNote(scene, cluster, note, { ...room, h, y: room.y - room.h / 2 + (i + 0.5) * h })),
  );
}

/** A ring has no headings, so a node that is not an acceptor names its role until it has something else to say. */
function placeRingNotes(scene: BoardScene, layout: ClusterLayout, tokens: readonly MessageToken[]): PlacedNote[] {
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
  const still = tokens.filter(({ flight }) => flight === undefined || flight.waits !== undefined || scene.isPrinted === true);
  return moveNotesClearOfTokens(layout, placeNotes(layout, [...notes, ...listGroupNotes(scene)], boxesOf(still)), boxesOf(tokens));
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
  const tokens = placeTokens(scene, layout, showsCounts);
  const messages = drawMessages(scene, layout, tokens);
  const ringNotes = isRing ? placeRingNotes(scene, layout, tokens) : [];
  // The captions of a partition's sides speak of writes and elections, and only a ring has sectors for them.
  const unsided = withoutSides(scene, layout);
  const captions = placeGroupCaptions(unsided, layout, boxesOf(ringNotes), boxesOf(tokens));
  const layers = [
    [...(isRing ? drawPartition(scene, layout) : []), ...drawHalos(scene, layout)],
    [...drawLinks(scene, layout), ...drawCuts(isRing ? scene : unsided, layout)],
    [...counts.lines, ...messages.lines],
    frame.nodes.map((node) => drawOneValueNode(scene, layout, node)),
    parts.headings.map((heading) => fittedText(layout, heading, heading.title, layout.fontSize, colors.ink, { weight: 700 })),
    drawTable(scene, table),
    [...drawColumnNotes(scene, parts), ...ringNotes.flatMap((note) => drawNote(colors, layout, note, true))],
    captions.flatMap((caption) => drawGroupCaption(colors, layout, caption)),
    [...counts.tokens, ...messages.tokens],
    drawMessages(scene, layout, placeTooltip(scene, layout, tokens)).tokens,
  ];
  const votes = [...table.rows].map(([node, row]) => ({ node, box: cellBoxOf(table, row, 'vote') }));
  return {
    shapes: layers.map((shapes) => makeGroupShape(0, 0, shapes)),
    cards: layout.nodes,
    layout,
    tokens,
    votes: [...votes, { node: null, box: table.footer }],
  };
}
