// Draws the lanes of the space-time diagram. A node's band has the color of the leader it follows, and is opaque while it leads. Lanes also
// show crashes, pauses, syncs and client operations.
import { isClient } from '../../../base/units.ts';
import { TIMELINE_MARKER_ICONS, type TimelineMarkerKind, type TimelineMarkerIconShape } from '../marker-icons.ts';
import { circlePath } from '../palette.ts';
import type { DrawingPen } from '../pen.ts';
import { nodeColor, type ThemeColors } from '../drawing/colors.ts';
import { estimateTextWidth } from '../drawing/text-width.ts';
import { electionStartLabel } from './labels.ts';
import { OPERATION_BAR_HALF_HEIGHT, type DiagramLane } from './layout.ts';
import type { DiagramEvent, DiagramOperation, DiagramDiskSync, NodeStateSpan } from './model.ts';
import { highlightAlpha, DIMMED_ALPHA, type DiagramScene, type DiagramTimeAxis } from './scene.ts';

const FOLLOWER_ALPHA = 0.34;
const PAUSED_ALPHA = 0.25;

export function drawDiagramLanes(pen: DrawingPen, scene: DiagramScene, axis: DiagramTimeAxis): void {
  drawLaneBackgrounds(pen, scene);
  for (const s of scene.data.stretches) {
    const lane = scene.layout.laneOf.get(s.node);
    if (lane !== undefined && s.from <= axis.to) drawNodeSpan(pen, scene, axis, lane, s);
  }
  for (const s of scene.data.syncs) {
    const lane = scene.layout.laneOf.get(s.node);
    if (lane !== undefined && s.endsAt >= axis.from && s.writtenAt <= axis.to) drawSync(pen, scene, axis, lane, s);
  }
  for (const o of scene.data.operations) {
    const lane = scene.layout.laneOf.get(o.client);
    if (lane !== undefined && (o.to ?? scene.data.to) >= axis.from && o.from <= axis.to) drawOperation(pen, scene, axis, lane, o);
  }
}

function drawLaneBackgrounds(pen: DrawingPen, { layout, colors, selection }: DiagramScene): void {
  for (const lane of layout.lanes) {
    if (lane.node !== null && lane.node === selection.node)
      pen.rect(layout.gutter, lane.top, layout.width - layout.gutter, lane.height, 0, { fill: nodeColor(colors, lane.node), alpha: 0.08 });
    if (lane.node === null) pen.lines([layout.gutter, lane.y, layout.width, lane.y], { stroke: colors.line, width: 1 });
  }
}

function drawNodeSpan(pen: DrawingPen, scene: DiagramScene, axis: DiagramTimeAxis, lane: DiagramLane, s: NodeStateSpan): void {
  const { layout, colors } = scene;
  // Extend the node's last known state to the current playback time.
  const to = s.to >= scene.data.to ? Math.max(s.to, scene.now) : s.to;
  const [left, right] = [Math.max(axis.x(s.from), layout.gutter), Math.min(axis.x(to), layout.width)];
  if (right <= left) return;
  if (s.status === 'crashed') {
    pen.lines([left, lane.y, right, lane.y], { stroke: colors.bad, width: 1.2, dash: [3, 4], alpha: 0.75 });
    return;
  }
  const h = layout.band;
  const leads = s.role === 'leader';
  const owner = leads || s.role === 'candidate' ? s.node : s.leader;
  const color = nodeColor(colors, owner);
  const alpha = s.status === 'paused' ? PAUSED_ALPHA : leads ? 1 : FOLLOWER_ALPHA;
  if (s.role === 'candidate')
    pen.rect(left, lane.y - h, right - left, 2 * h, 0, { fill: colors.surface, stroke: color, width: 1.3, dash: [3, 2.5] });
  else if (owner === 0) pen.rect(left, lane.y - h / 2, right - left, h, 0, { fill: colors.lineStrong, alpha: 0.4 });
  else pen.rect(left, lane.y - h, right - left, 2 * h, 0, { fill: color, alpha });
  if (s.status === 'damaged') pen.lines([left, lane.y, right, lane.y], { stroke: colors.bad, width: 2, dash: [2, 3] });
  if (s.status === 'paused') drawPausedBars(pen, scene, lane, left, right);
  if (leads) drawBallotLabel(pen, scene, lane, left, right, s);
}

/** Draws vertical stripes on a node's lane for the interval in which the node is paused. */
function drawPausedBars(pen: DrawingPen, { layout, colors }: DiagramScene, lane: DiagramLane, left: number, right: number): void {
  const points: number[] = [];
  for (let x = left + 3; x < right - 1; x += 7) points.push(x, lane.y - layout.band, x, lane.y + layout.band);
  pen.lines(points, { stroke: colors.ink3, width: 1.6 });
}

/** Draws the leader's ballot, such as `3.n3`, to the right of the icon for its election. */
function drawBallotLabel(pen: DrawingPen, scene: DiagramScene, lane: DiagramLane, left: number, right: number, s: NodeStateSpan): void {
  const { layout, colors, highlight } = scene;
  const size = layout.unit;
  const label = s.ballot?.text ?? '';
  // If the node is already leader at the diagram's left edge, its ballot appears next to the node name instead.
  const begins = scene.data.stretches.some((x) => x.node === s.node && x.to === s.from);
  if (!begins || left <= layout.gutter || right - left < estimateTextWidth(label, size) + size) return;
  pen.text(left + size * 0.8, lane.y - layout.band - size * 0.32, label, {
    size,
    fill: nodeColor(colors, s.node),
    weight: 600,
    halo: colors.surface,
    alpha: highlight.any ? 0.6 : 1,
  });
}

/** Draws a disk sync: outlined while pending, solid while running, crossed out if lost, with the number of waiting messages. */
function drawSync(pen: DrawingPen, scene: DiagramScene, axis: DiagramTimeAxis, lane: DiagramLane, s: DiagramDiskSync): void {
  const { layout, colors, highlight } = scene;
  const isHighlighted = [s.writtenBy, s.beganBy, s.endedBy].every((e) => e === null || highlight.events.has(e)) && s.endedBy !== null;
  const alpha = highlightAlpha(highlight, isHighlighted);
  const y = lane.y + layout.band + layout.unit * 0.24;
  const h = layout.unit * 0.34;
  const [written, began, end] = [axis.x(s.writtenAt), axis.x(s.began ?? s.endsAt), axis.x(s.endsAt)];
  const tone = s.end === 'lost' ? colors.bad : colors.ink3;
  if (began - written >= 1) pen.rect(written, y, began - written, h, 0, { stroke: tone, width: 1, dash: [2, 1.5], alpha: alpha * 0.9 });
  if (s.began !== null)
    pen.rect(began, y, Math.max(1, end - began), h, 0, { fill: tone, alpha: alpha * (s.end === 'under way' ? 0.55 : 0.85) });
  if (s.end === 'lost')
    pen.lines([end - h, y - 1, end + h, y + h + 1, end - h, y + h + 1, end + h, y - 1], { stroke: colors.bad, width: 1.6, alpha });
  if (s.held === 0) return;
  // Messages that waited for the disk sync are sent when it completes.
  if (s.end === 'synced') pen.lines([end, y + h, end, lane.y + layout.band], { stroke: tone, width: 1.2, alpha });
  const size = layout.unit;
  const label = `${s.held} held`;
  if (end - written < estimateTextWidth(label, size) || layout.lanes.at(-1)!.height < size * 3.4 || alpha === DIMMED_ALPHA) return;
  pen.text(written, y + h + size * 0.95, label, { size, fill: colors.ink3, alpha, halo: colors.surface });
}

function drawOperation(pen: DrawingPen, scene: DiagramScene, axis: DiagramTimeAxis, lane: DiagramLane, o: DiagramOperation): void {
  const { layout, colors, highlight, selection, data } = scene;
  const isHighlighted = o.command === selection.command || (o.answeredBy !== null && highlight.events.has(o.answeredBy));
  const [left, right] = [Math.max(axis.x(o.from), layout.gutter - 4), axis.x(o.to ?? Math.max(data.to, scene.now))];
  const h = layout.unit * OPERATION_BAR_HALF_HEIGHT;
  pen.rect(left, lane.y - h, Math.max(2, right - left), 2 * h, h, {
    fill: colors.cell,
    stroke: isHighlighted ? colors.ink : colors.lineStrong,
    width: isHighlighted ? 2 : 1,
    alpha: highlightAlpha(highlight, isHighlighted),
  });
}

/** Draws client operation labels. Where operations overlap on a lane, the first label shows a count of the others. */
export function drawOperationLabels(pen: DrawingPen, scene: DiagramScene, axis: DiagramTimeAxis): void {
  const { layout, colors, highlight, selection } = scene;
  const size = layout.unit;
  for (const { of: o, lane, left, right, more } of layoutOperationLabels(scene, axis)) {
    const label = more === 0 ? o.label : `${o.label} +${more}`;
    if (right - left < estimateTextWidth(label, size) + 2) continue;
    const isHighlighted = o.command === selection.command || (o.answeredBy !== null && highlight.events.has(o.answeredBy));
    pen.text(left, lane.y + size * 0.36, label, {
      size,
      fill: colors.ink2,
      halo: colors.cell,
      alpha: highlightAlpha(highlight, isHighlighted),
    });
  }
}

interface OperationLabel {
  readonly of: DiagramOperation;
  readonly lane: DiagramLane;
  readonly left: number;
  readonly right: number;
  more: number;
}

function layoutOperationLabels({ layout, data, now }: DiagramScene, axis: DiagramTimeAxis): readonly OperationLabel[] {
  const size = layout.unit;
  const all: OperationLabel[] = [];
  const last = new Map<DiagramLane, OperationLabel>();
  for (const o of [...data.operations].sort((a, b) => a.from - b.from)) {
    const lane = layout.laneOf.get(o.client);
    const right = axis.x(o.to ?? Math.max(data.to, now));
    const left = Math.max(axis.x(o.from), layout.gutter) + size * 0.4;
    if (lane === undefined || right < layout.gutter) continue;
    const before = last.get(lane);
    const end = before === undefined ? -Infinity : before.left + estimateTextWidth(before.of.label, size);
    if (before !== undefined && left < end + 4) {
      if (right > end) before.more++;
    } else if (right - left >= estimateTextWidth(o.label, size) + 2) {
      const label = { of: o, lane, left, right, more: 0 };
      all.push(label);
      last.set(lane, label);
    }
  }
  return all;
}

export function drawDiagramEventIcons(pen: DrawingPen, scene: DiagramScene, axis: DiagramTimeAxis): void {
  const ends = new Map<DiagramLane, number>();
  for (const e of scene.data.events) {
    if (e.at < axis.from || e.at > axis.to) continue;
    const lane = scene.layout.laneOf.get(e.actor);
    if (lane !== undefined && e.learned !== undefined) drawLearned(pen, scene, axis, lane, e, ends);
    drawTick(pen, scene, axis, e, lane);
    if (lane !== undefined && e.becomes === 'candidate' && e.ballot !== undefined) drawCandidate(pen, scene, axis, lane, e);
    for (const m of e.marks ?? []) drawMarker(pen, scene, axis, e, m.kind);
  }
}

/** Circles the selected event and its causes on their lanes. */
function drawTick(pen: DrawingPen, scene: DiagramScene, axis: DiagramTimeAxis, e: DiagramEvent, lane: DiagramLane | undefined): void {
  const { highlight, layout, colors, selection } = scene;
  if (lane === undefined || !highlight.events.has(e.event)) return;
  const isSelected = e.event === selection.event;
  const r = layout.unit * (isSelected ? 0.52 : 0.26);
  pen.sign(circlePath(r), axis.x(e.at), lane.y, 1, {
    fill: isSelected ? colors.surface : colors.ink,
    stroke: colors.ink,
    width: isSelected ? 2.4 : 1,
  });
}

/** Highlights the lane segments between two causally related events on the same node or client. */
export function drawCausalLaneSegments(pen: DrawingPen, { highlight, layout, colors }: DiagramScene, axis: DiagramTimeAxis): void {
  const points = highlight.waits.flatMap(({ from, to }) => {
    const lane = layout.laneOf.get(from.actor);
    return lane === undefined ? [] : [axis.x(from.at), lane.y, axis.x(to.at), lane.y];
  });
  if (points.length > 0) pen.lines(points, { stroke: colors.ink, width: Math.max(2, layout.unit * 0.2) });
}

/** Draws a log cell above a node's lane for the slots that the node learned: tinted if chosen, solid if applied. */
function drawLearned(
  pen: DrawingPen,
  scene: DiagramScene,
  axis: DiagramTimeAxis,
  lane: DiagramLane,
  e: DiagramEvent,
  ends: Map<DiagramLane, number>,
): void {
  const { layout, colors, highlight, selection } = scene;
  const learned = e.learned!;
  const first = learned[0]!;
  const last = learned.at(-1)!;
  const isHighlighted = highlight.events.has(e.event) || learned.some((l) => l.slot === selection.slot);
  const size = layout.unit;
  const label = learned.length === 1 ? String(first.slot) : `${first.slot}–${last.slot}`;
  const x = axis.x(e.at);
  const wide = estimateTextWidth(label, size) + 5;
  const fits = x - wide / 2 > (ends.get(lane) ?? -Infinity);
  const w = fits ? wide : layout.unit * 0.3;
  const h = layout.unit * 1.12;
  const y = lane.y - layout.band - h - 2;
  const owner = learned.find((l) => l.ballot !== null)?.ballot ?? null;
  const color = owner === null ? colors.ink3 : nodeColor(colors, owner.node);
  const alpha = highlightAlpha(highlight, isHighlighted);
  const applied = learned.some((l) => l.applied);
  pen.rect(x - w / 2, y, w, h, 2, { fill: colors.surface });
  pen.rect(x - w / 2, y, w, h, 2, { fill: color, stroke: color, width: 1.2, alpha: applied ? alpha : alpha * 0.3 });
  if (!fits) return;
  ends.set(lane, x + w / 2 + 1);
  pen.text(x, y + h / 2 + size * 0.36, label, { size, fill: applied ? colors.onNode : colors.ink, anchor: 'middle', weight: 600, alpha });
}

function drawCandidate(pen: DrawingPen, scene: DiagramScene, axis: DiagramTimeAxis, lane: DiagramLane, e: DiagramEvent): void {
  const { colors, layout, highlight } = scene;
  const color = nodeColor(colors, e.ballot!.node);
  const alpha = highlightAlpha(highlight, highlight.events.has(e.event));
  drawIcon(pen, scene, axis.x(e.at), lane.y, { d: TIMELINE_MARKER_ICONS.election.d, filled: false }, color, alpha);
  const label = electionStartLabel(layout, lane, e.ballot!);
  pen.text(axis.x(e.at) + label.x, label.y, label.text, { size: layout.unit, fill: color, weight: 600, halo: colors.surface, alpha });
}

function drawMarker(pen: DrawingPen, scene: DiagramScene, axis: DiagramTimeAxis, e: DiagramEvent, kind: TimelineMarkerKind): void {
  const { colors, layout, highlight, scrolled } = scene;
  if (kind === 'lost') return; // A lost message needs no icon, because its line already shows the loss.
  const lane = layout.laneOf.get(e.actor);
  const x = axis.x(e.at);
  const alpha = highlightAlpha(highlight, highlight.events.has(e.event));
  const color = markerColor(colors, TIMELINE_MARKER_ICONS[kind], e);
  const world = lane === undefined || kind === 'violation';
  if (world) pen.lines([x, layout.axis + scrolled, x, layout.height], { stroke: color, width: 1.2, dash: [5, 4], alpha: alpha * 0.8 });
  if (lane !== undefined && !isClient(e.actor)) drawIcon(pen, scene, x, lane.y, TIMELINE_MARKER_ICONS[kind], color, alpha);
  if (world) drawIcon(pen, scene, x, layout.axis + scrolled + layout.unit * 0.7, TIMELINE_MARKER_ICONS[kind], color, alpha);
}

function markerColor(c: ThemeColors, { colour: color }: TimelineMarkerIconShape, e: DiagramEvent): string {
  if (color === null) return e.actor === 0 || isClient(e.actor) ? c.ink2 : nodeColor(c, e.actor);
  return color === 'ink-2' ? c.ink2 : c[color];
}

type Icon = Pick<TimelineMarkerIconShape, 'd' | 'filled'>;

/** Draws an icon on a background disc that masks the lines below it. */
function drawIcon(pen: DrawingPen, { layout, colors }: DiagramScene, x: number, y: number, icon: Icon, color: string, alpha: number): void {
  const { d, filled } = icon;
  const scale = (layout.unit * 1.12) / 14;
  const r = layout.unit * 0.66;
  pen.sign(circlePath(r), x, y, 1, { fill: colors.surface, alpha: Math.min(1, alpha * 1.6) });
  pen.sign(d, x - 7 * scale, y - 7 * scale, scale, { ...(filled ? { fill: color } : {}), stroke: color, width: filled ? 1 : 2.2, alpha });
}
