// Shades groups of nodes, and names them under the cluster: the sides of a partition, or the two quorums that overlap at a takeover.
import { protocolUiTextsOf } from '../../sim/protocol-catalog.ts';
import { describeStandingLosses } from '../describe-cluster.ts';
import { ballotColor, mixColors, type ThemeColors } from '../drawing/colors.ts';
import { pathShape, type CenteredBox, type ImageShape, type ShapesWithHeight } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth, wrapToWidth } from '../drawing/text-width.ts';
import type { Frame, BallotViewModel } from '../frame.ts';
import type { BoardArea, BoardScene } from './board-scene.ts';
import { boxShape, fittedText, padBox, toPath, type ClusterLayout } from './cluster-layout.ts';
import { formatNodeList, type NodeId } from '../../../base/index.ts';

interface NodeGroup {
  readonly nodes: readonly NodeId[];
  readonly color: string;
  /** How far the shading reaches beyond the cards, in multiples of the text size. */
  readonly padding: number;
}

interface NodeGroups {
  readonly shaded: readonly NodeGroup[];
  /** A note without a color belongs to no shading. */
  readonly notes: readonly { readonly text: string; readonly color?: string }[];
  /** The nodes that are in both quorums. */
  readonly overlap: readonly NodeId[];
}

/** With more sides than this, those without a quorum share one note. */
const MAX_NAMED_SIDES = 3;

const listNodes = (nodes: readonly NodeId[]): string => nodes.map((id) => `n${id}`).join(' ');

/** Returns the nodes in ring order. They change places only if the nodes of a side are not neighbors. */
export function orderBySide({ nodes, sides = [] }: Frame): NodeId[] {
  const sideAt = (i: number): number => sides.findIndex((side) => side.nodes.includes(nodes[i % nodes.length]!.id));
  const borders = nodes.filter((_, i) => sideAt(i) !== sideAt(i + 1)).length;
  return borders <= sides.length ? nodes.map(({ id }) => id) : sides.flatMap((side) => side.nodes);
}

interface QuorumOverlap {
  readonly quorums: readonly { readonly nodes: readonly NodeId[]; readonly ballot: BallotViewModel | null; readonly text: string }[];
  /** The nodes that are in both quorums. */
  readonly both: readonly NodeId[];
}

/** At the step in which a leader is elected, returns its voters and the nodes that stored the last visible value chosen before. */
function findQuorumOverlap({ frame, step, hidesAnswers }: Pick<BoardScene, 'frame' | 'step' | 'hidesAnswers'>): QuorumOverlap | null {
  const elected = step?.claims.find((claim) => claim.kind === 'elected');
  const leader = frame.nodes.find(({ id, role }) => id === elected?.leader && role === 'leader');
  const earlier = frame.board?.earlierQuorum;
  if (!elected || !leader || !earlier || elected.tally.nodes.length === 0 || hidesAnswers === true) return null;
  const voters = elected.tally.nodes;
  const holders = earlier.nodes.length === frame.nodes.length ? 'All nodes' : listNodes(earlier.nodes);
  const quorums = [
    { ...earlier, text: `${holders} stored ${protocolUiTextsOf(frame.config).slot} ${earlier.slot}` },
    { nodes: voters, ballot: leader.ballot, text: `${listNodes(voters)} elected n${leader.id}` },
  ];
  return { quorums, both: voters.filter((node) => earlier.nodes.includes(node)) };
}

export function describeQuorumOverlap(scene: Pick<BoardScene, 'frame' | 'step'>): string[] {
  const overlap = findQuorumOverlap(scene);
  if (overlap === null) return [];
  const { quorums, both } = overlap;
  return [...quorums.map(({ text }) => `${text}.`), `In both quorums: ${both.length > 0 ? formatNodeList(both) : 'no node'}.`];
}

export function findNodeGroups(scene: BoardScene): NodeGroups {
  const { colors: c } = scene;
  const takeover = findQuorumOverlap(scene);
  const quorums = (takeover?.quorums ?? []).map((q, i) => ({ ...q, color: ballotColor(c, q.ballot), padding: i === 0 ? 0.75 : 0.4 }));
  const overlap = takeover?.both ?? [];
  if (scene.frame.sides === undefined) return { shaded: quorums, notes: quorums, overlap };
  const sides = scene.frame.sides.map((side) => ({
    ...side,
    color: side.verdict === '' ? c.ink3 : side.hasQuorum ? c.ok : c.bad,
    padding: 0.45,
    text: `${listNodes(side.nodes)} (${side.size})${side.verdict === '' ? '' : `: ${side.verdict}`}`,
  }));
  const rest = sides.length > MAX_NAMED_SIDES ? sides.filter(({ verdict }) => verdict === '' || verdict.startsWith('no ')) : [];
  const summary = rest
    .slice(0, 1)
    .map(({ verdict, color }) => ({ color, text: `${rest.length} groups${verdict === '' ? '' : ': no quorum'}` }));
  return {
    shaded: sides,
    notes: [...sides.filter((side) => !rest.includes(side)), ...summary, ...quorums.map(({ text }) => ({ text }))],
    overlap,
  };
}

export const drawGroupBox = (c: ThemeColors, box: CenteredBox, color: string): ImageShape =>
  boxShape(box, box.h * 0.3, { fill: mixColors(color, 0.13, c.surface), stroke: mixColors(color, 0.6, c.surface) });

/** A group is the union of its padded cards and a band that joins them. It is drawn twice, first slightly larger, to get an outline. */
export const drawGroupShading = ({ colors: c }: BoardScene, { cards, text }: ClusterLayout, { shaded }: NodeGroups): ImageShape[] =>
  shaded.flatMap(({ nodes, color, padding }) => {
    const boxes = [...cards].filter(([address]) => nodes.includes(address)).map(([, box]) => box);
    const drawLayer = (extra: number, fill: string): ImageShape[] => [
      pathShape(`${toPath(...boxes)}Z`, { fill, stroke: fill, width: text * 4 * padding + 2 * extra, round: true }),
      ...boxes.map((box) => boxShape(padBox(box, text * padding + extra), text * 0.9 + extra, { fill })),
    ];
    return [...drawLayer(1, mixColors(color, 0.6, c.surface)), ...drawLayer(0, mixColors(color, 0.13, c.surface))];
  });

/** Draws the notes and the standing losses along the bottom edge. A tall area always reserves one row, so that the cards stay still. */
export function drawGroupNotes({ colors: c, frame, isPrinted }: BoardScene, { notes }: NodeGroups, area: BoardArea): ShapesWithHeight {
  const size = Math.max(area.minText ?? 0, Math.min(area.text * 0.92, area.width / 36));
  const losses = wrapToWidth(describeStandingLosses(frame), size * BOLD_WIDTH_FACTOR, area.width - size, 2).filter((line) => line !== '');
  const widthOf = ({ text }: { readonly text: string }): number => Math.min(area.width, estimateTextWidth(text, size) + size * 1.4);
  const totalWidth = (row: NodeGroups['notes']): number => row.reduce((sum, note) => sum + widthOf(note), 0);
  const rows: NodeGroups['notes'][number][][] = [];
  for (const note of [...notes, ...losses.map((text) => ({ text }))])
    if (rows.length > 0 && totalWidth([...rows.at(-1)!, note]) <= area.width) rows.at(-1)!.push(note);
    else rows.push([note]);
  const pitch = size * 1.8;
  const height = pitch * Math.max(rows.length, area.height > area.text * 16 && isPrinted !== true ? 1 : 0);
  const shapes = rows.flatMap((row, r) =>
    row.flatMap((note, i) => {
      const x = (area.width - totalWidth(row)) / 2 + totalWidth(row.slice(0, i)) + widthOf(note) / 2;
      const box = { x, y: area.height - height + (r + 0.5) * pitch, w: widthOf(note) - size * 0.4, h: size * 1.4 };
      const label = fittedText({ minText: area.minText ?? size * 0.7 }, box, note.text, size, losses.includes(note.text) ? c.bad : c.ink);
      return note.color === undefined ? [label] : [drawGroupBox(c, box, note.color), label];
    }),
  );
  return { shapes, height };
}
