// Draws the space-time diagram, back to front: lanes, messages, an overlay that dims the future, past events, labels, the axis and lane
// names. The output depends only on the scene.
import { MARK_SIGNS } from '../mark-signs.ts';
import { shapeOutline } from '../palette.ts';
import type { Pen } from '../pen.ts';
import { nodeColour, ownerColour } from '../picture/colours.ts';
import { textWidth } from '../picture/marks.ts';
import { formatTick, ticksBetween } from '../ticks.ts';
import { drawLanes, drawMarks, drawOperationWords, drawWaits } from './draw-lanes.ts';
import { candidateWords, labelSize } from './labels.ts';
import { spanOf, wayOf, xOf, type Way } from './layout.ts';
import type { PastFlight } from './model.ts';
import { alphaOf, placeOf, type DiagramScene, type Place } from './scene.ts';

/** Spacing of axis ticks, in small-text heights. */
const TICK_EVERY = 7.5;
const VEIL = 0.62;

export function drawSpaceTime(pen: Pen, scene: DiagramScene): void {
  const { layout } = scene;
  const place = placeOf(scene);
  pen.within(layout.gutter, 0, layout.width - layout.gutter, layout.height, () => {
    const seen = seenWays(scene, place);
    drawTickLines(pen, scene, place);
    drawLanes(pen, scene, place);
    drawWays(pen, scene, seen);
    drawHeads(pen, scene, seen, false);
    drawWaits(pen, scene, place);
    drawMarks(pen, scene, { ...place, from: Math.floor(scene.now) + 1 });
    drawVeil(pen, scene, place);
    // Draw past events after the overlay so that those on the playhead are not half dimmed.
    drawHeads(pen, scene, seen, true);
    drawOperationWords(pen, scene, place);
    drawMarks(pen, scene, { ...place, to: Math.min(place.to, scene.now) });
    drawLabels(pen, scene, place);
    drawLeftOut(pen, scene, place);
    drawAxis(pen, scene, place);
    drawPlayhead(pen, scene, place);
  });
  drawNames(pen, scene);
}

const ticksOf = ({ layout, view }: DiagramScene): ReturnType<typeof ticksBetween> => {
  const { from, to } = spanOf(layout, view);
  return ticksBetween(from, to, ((TICK_EVERY * layout.unit) / view.scale) * 1000);
};

function drawTickLines(pen: Pen, scene: DiagramScene, place: Place): void {
  const { layout, colours } = scene;
  pen.lines(
    ticksOf(scene).at.flatMap((t) => [place.x(t), layout.axis, place.x(t), layout.height]),
    { stroke: colours.lineSoft, width: 1 },
  );
}

/** Dims everything after the playhead. */
function drawVeil(pen: Pen, { layout, colours, now }: DiagramScene, place: Place): void {
  const x = Math.max(place.x(now), layout.gutter);
  if (x < layout.width) pen.rect(x, layout.axis, layout.width - x, layout.height - layout.axis, 0, { fill: colours.surface, alpha: VEIL });
  if (x > layout.gutter && x < layout.width) pen.lines([x, layout.axis, x, layout.height], { stroke: colours.ink, width: 1.6 });
}

/** Shades the parts of the view that were truncated from the collected range. */
function drawLeftOut(pen: Pen, { layout, colours, stretch }: DiagramScene, place: Place): void {
  const beyond: readonly (readonly [number, number])[] = [
    [layout.gutter, stretch.leftOut.earlier ? place.x(stretch.from) : layout.gutter],
    [stretch.leftOut.later ? place.x(stretch.to) : layout.width, layout.width],
  ];
  for (const [left, right] of beyond)
    if (right - left > 1) pen.rect(left, layout.axis, right - left, layout.height - layout.axis, 0, { fill: colours.sunken });
}

function drawAxis(pen: Pen, scene: DiagramScene, place: Place): void {
  const { layout, colours, scrolled } = scene;
  const { at, every } = ticksOf(scene);
  const size = layout.unit;
  pen.rect(layout.gutter, scrolled, layout.width - layout.gutter, layout.axis, 0, { fill: colours.surface });
  const foot = scrolled + layout.axis;
  pen.lines([layout.gutter, foot, layout.width, foot], { stroke: colours.line, width: 1 });
  for (const t of at) {
    const x = place.x(t);
    const words = formatTick(t, every);
    pen.lines([x, foot - 4, x, foot], { stroke: colours.lineStrong, width: 1 });
    if (x + 3 + textWidth(words, size) <= layout.width) pen.text(x + 3, foot - size * 0.5, words, { size, fill: colours.ink3 });
  }
}

function drawPlayhead(pen: Pen, { layout, colours, now, scrolled }: DiagramScene, place: Place): void {
  const x = place.x(now);
  if (x < layout.gutter - 8 || x > layout.width + 8) return;
  const k = layout.unit * 0.36;
  pen.lines([x, scrolled + layout.axis - k, x, scrolled + layout.axis], { stroke: colours.ink, width: 1.6 });
  pen.sign(`M${-k} ${-1.6 * k}H${k}V${-0.4 * k}L0 ${k}L${-k} ${-0.4 * k}Z`, x, scrolled + layout.axis - k * 0.6, 1, { fill: colours.ink });
}

function drawNames(pen: Pen, scene: DiagramScene): void {
  const { layout, colours, chosen, scrolled } = scene;
  pen.rect(0, scrolled, layout.gutter, layout.height, 0, { fill: colours.surface });
  pen.lines([layout.gutter, scrolled + layout.axis, layout.gutter, layout.height], { stroke: colours.line, width: 1 });
  const size = layout.unit * 1.05;
  for (const lane of layout.lanes) {
    const leaderSpan = scene.stretch.stretches.findLast((s) => s.node === lane.node && s.from <= scene.now);
    const leads =
      lane.node !== null && leaderSpan?.role === 'leader' && leaderSpan.status !== 'crashed' ? (leaderSpan.ballot?.text ?? '') : '';
    if (lane.y < scrolled + layout.axis - size) continue;
    pen.text(layout.gutter - layout.unit * 0.55, lane.y + size * (leads === '' ? 0.36 : -0.06), lane.name, {
      size: lane.node === null ? layout.unit : size,
      fill: lane.node === null ? colours.ink2 : nodeColour(colours, lane.node),
      weight: lane.node !== null && lane.node === chosen.node ? 700 : lane.node === null ? 400 : 600,
      anchor: 'end',
    });
    if (leads !== '')
      pen.text(layout.gutter - layout.unit * 0.55, lane.y + layout.unit * 1.06, leads, {
        size: layout.unit,
        fill: nodeColour(colours, lane.node!),
        anchor: 'end',
      });
  }
}

/** Above this many visible messages, icons shrink and labels are hidden. Above `MAX_FLIGHTS_WITH_ICONS`, icons are hidden too. */
export const SIGNED = 140;
const SIGNED_SMALL = 420;
const FAINT = 0.45;

export interface Seen {
  readonly flight: PastFlight;
  /** The message's line, up to its arrival or loss. */
  readonly way: Way;
}

export function seenWays({ stretch, layout, view, heartbeats, lit }: DiagramScene, place: Place): Seen[] {
  const seen: Seen[] = [];
  for (const flight of stretch.flights) {
    if (flight.endsAt < place.from || flight.sentAt > place.to) continue;
    if (!heartbeats && flight.shape === 'heartbeat' && !lit.flights.has(flight.id)) continue;
    const way = wayOf(layout, view, flight);
    if (way !== null) seen.push({ flight, way });
  }
  return seen;
}

export function drawWays(pen: Pen, scene: DiagramScene, seen: readonly Seen[]): void {
  const alike = new Map<string, { readonly points: number[]; readonly of: PastFlight; readonly isLit: boolean }>();
  for (const { flight: f, way } of seen) {
    const isLit = scene.lit.flights.has(f.id);
    const key = `${f.ballot?.node ?? 0} ${f.answer} ${f.shape === 'heartbeat'} ${isLit} ${f.shape === 'client'}`;
    const found = alike.get(key);
    if (found === undefined) alike.set(key, { points: [way.x0, way.y0, way.x1, way.y1], of: f, isLit });
    else found.points.push(way.x0, way.y0, way.x1, way.y1);
  }
  // Lines are batched by style because a diagram has up to 1,500. Highlighted lines are drawn last, on top.
  for (const { points, of, isLit } of [...alike.values()].sort((a, b) => Number(a.isLit) - Number(b.isLit)))
    pen.lines(points, lookOf(scene, of, isLit));
}

function lookOf({ colours, lit, layout }: DiagramScene, f: PastFlight, isLit: boolean): Parameters<Pen['lines']>[1] {
  const faint = f.shape === 'heartbeat';
  const thin = Math.max(1, layout.unit * 0.1);
  return {
    stroke: ownerColour(colours, f.ballot),
    width: isLit ? thin * 2.2 : faint ? thin * 0.8 : thin * 1.15,
    ...(f.answer ? {} : { dash: faint ? [1.5, 3] : [4, 3] }),
    alpha: alphaOf(lit, isLit) * (faint && !isLit ? FAINT : 1),
  };
}

/** Draws icons for the messages sent by the playhead time (`sent`), or for those sent later. */
export function drawHeads(pen: Pen, scene: DiagramScene, seen: readonly Seen[], sent: boolean): void {
  const told = seen.filter(({ flight }) => flight.shape !== 'heartbeat').length;
  const r = scene.layout.unit * (told <= SIGNED ? 0.4 : 0.27);
  for (const { flight: f, way } of seen) {
    if (f.sentAt <= scene.now !== sent) continue;
    const isLit = scene.lit.flights.has(f.id);
    if (isGone(f)) drawLost(pen, scene, way, isLit);
    else if (isLit || told <= SIGNED_SMALL) drawSign(pen, scene, f, headOf(scene, f, way, r), isLit ? r * 1.25 : r, isLit);
  }
}

const isGone = ({ end }: PastFlight): boolean => end !== 'arrived' && end !== 'under way';

function drawSign(pen: Pen, { colours, lit }: DiagramScene, f: PastFlight, at: { x: number; y: number }, r: number, isLit: boolean): void {
  const colour = ownerColour(colours, f.ballot);
  const alpha = alphaOf(lit, isLit) * (f.shape === 'heartbeat' && !isLit ? FAINT : 1);
  pen.sign(shapeOutline(f.shape, r), at.x, at.y, 1, {
    fill: f.answer ? colour : colours.surface,
    stroke: colour,
    width: isLit ? 2 : 1.4,
    alpha,
  });
}

function drawLost(pen: Pen, { colours, layout, lit }: DiagramScene, way: Way, isLit: boolean): void {
  const scale = (layout.unit * 0.95) / 14;
  pen.sign(MARK_SIGNS.lost.d, way.x1 - 7 * scale, way.y1 - 7 * scale, scale, { fill: colours.warn, alpha: alphaOf(lit, isLit) });
}

/** Returns the position of a message's icon: its current position while in flight, and otherwise just short of its destination. */
function headOf({ now, layout, view }: DiagramScene, f: PastFlight, way: Way, r: number): { x: number; y: number } {
  const [dx, dy] = [way.x1 - way.x0, way.y1 - way.y0];
  const length = Math.sqrt(dx * dx + dy * dy);
  const before = length === 0 ? 0 : Math.min(0.5, (r * 1.1) / length);
  const end = { x: way.x1 - dx * before, y: way.y1 - dy * before };
  if (now < f.sentAt || now >= f.endsAt) return end;
  const share = (xOf(layout, view, now) - way.x0) / Math.max(0.001, dx);
  return share >= 1 - before ? end : { x: way.x0 + dx * share, y: way.y0 + dy * share };
}

/** Minimum distance between a label and the playhead, in small-text heights. Labels never cross the playhead. */
const ASIDE = 0.4;

interface Words {
  /** Horizontal center. */
  readonly x: number;
  /** Baseline position. */
  readonly y: number;
  readonly width: number;
}

export function drawLabels(pen: Pen, scene: DiagramScene, place: Place): void {
  const { layout, colours, lit, now } = scene;
  const size = labelSize(layout);
  const said = labelsInView(scene, place);
  const taken: Words[] = [...said.filter((s) => !s.moved), ...standsInView(scene, place)];
  for (const s of said) {
    // A label displaced by the playhead is hidden if it overlaps any other label.
    if (s.moved && taken.some((other) => meet(s, other, size))) continue;
    if (s.moved) taken.push(s);
    pen.text(s.x, s.y, s.flight.label, {
      size,
      // Future messages use a muted color instead of the overlay, which would make them unreadable.
      fill: s.flight.sentAt > now ? colours.ink3 : s.flight.ballot === null ? colours.ink2 : ownerColour(colours, s.flight.ballot),
      weight: lit.flights.has(s.flight.id) ? 600 : 500,
      anchor: 'middle',
      halo: colours.surface,
    });
  }
}

const labelled = ({ stretch }: DiagramScene, { from, to }: Place): number =>
  stretch.flights.reduce((sum, f) => sum + (f.shape !== 'heartbeat' && f.endsAt >= from && f.sentAt <= to ? 1 : 0), 0);

interface PlacedWords extends Words {
  readonly flight: PastFlight;
  /** Whether the label was shifted to avoid the playhead. */
  readonly moved: boolean;
}

function labelsInView(scene: DiagramScene, place: Place): PlacedWords[] {
  const { labels, layout, view, lit, heartbeats } = scene;
  // With too many messages, labels would hide the diagram.
  const crowded = labelled(scene, place) > SIGNED;
  return labels.flatMap((of) => {
    const { flight } = of;
    const isLit = lit.flights.has(flight.id);
    if (flight.endsAt < place.from || flight.sentAt > place.to || (flight.shape === 'heartbeat' && !heartbeats && !isLit)) return [];
    if ((lit.any || crowded) && !isLit) return [];
    const width = textWidth(flight.label, labelSize(layout));
    return [{ flight, y: of.y, width, ...besideNow(scene, place, layout.gutter + view.x + of.x, width) }];
  });
}

/** Shifts a label that crosses the playhead to the side on which its center lies. */
function besideNow({ now, layout }: DiagramScene, place: Place, x: number, width: number): Pick<PlacedWords, 'x' | 'moved'> {
  const room = width / 2 + labelSize(layout) * ASIDE;
  const line = place.x(now);
  if (Math.abs(x - line) >= room) return { x, moved: false };
  return { x: x < line ? line - room : line + room, moved: true };
}

const standsInView = ({ stretch, layout }: DiagramScene, place: Place): Words[] =>
  stretch.events.flatMap((e) => {
    const lane = layout.laneOf.get(e.actor);
    if (e.becomes !== 'candidate' || e.ballot === undefined || lane === undefined || e.at < place.from || e.at > place.to) return [];
    const { x, y, text } = candidateWords(layout, lane, e.ballot);
    const width = textWidth(text, layout.unit);
    return [{ x: place.x(e.at) + x + width / 2, y, width }];
  });

const meet = (a: Words, b: Words, size: number): boolean => Math.abs(a.x - b.x) < (a.width + b.width) / 2 + 2 && Math.abs(a.y - b.y) < size;
