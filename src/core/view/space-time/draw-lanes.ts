// Draws the lanes of the space-time diagram. A node's band has the color of the leader it follows, and is opaque while it leads. Lanes also
// show crashes, pauses, syncs and client operations.
import { isClient } from '../../../base/units.ts';
import { MARK_SIGNS, type MarkKind, type MarkSign } from '../mark-signs.ts';
import type { Pen } from '../pen.ts';
import { nodeColour, type Colours } from '../picture/colours.ts';
import { textWidth } from '../picture/marks.ts';
import { candidateWords } from './labels.ts';
import { COMMAND_BAND, type Lane } from './layout.ts';
import type { Learned, PastEvent, PastOperation, PastSync, Stretch } from './model.ts';
import { alphaOf, STEPPED_BACK, type DiagramScene, type Place } from './scene.ts';

/** Opacity of a follower's band. */
const BELIEVED = 0.34;
const PAUSED = 0.25;

export function drawLanes(pen: Pen, scene: DiagramScene, place: Place): void {
  drawGround(pen, scene);
  for (const s of scene.stretch.stretches) {
    const lane = scene.layout.laneOf.get(s.node);
    if (lane !== undefined && s.from <= place.to) drawStretch(pen, scene, place, lane, s);
  }
  for (const s of scene.stretch.syncs) {
    const lane = scene.layout.laneOf.get(s.node);
    if (lane !== undefined && s.endsAt >= place.from && s.writtenAt <= place.to) drawSync(pen, scene, place, lane, s);
  }
  for (const o of scene.stretch.operations) {
    const lane = scene.layout.laneOf.get(o.client);
    if (lane !== undefined && (o.to ?? scene.stretch.to) >= place.from && o.from <= place.to) drawOperation(pen, scene, place, lane, o);
  }
}

function drawGround(pen: Pen, { layout, colours, chosen }: DiagramScene): void {
  for (const lane of layout.lanes) {
    if (lane.node !== null && lane.node === chosen.node)
      pen.rect(layout.gutter, lane.top, layout.width - layout.gutter, lane.height, 0, {
        fill: nodeColour(colours, lane.node),
        alpha: 0.08,
      });
    if (lane.node === null) pen.lines([layout.gutter, lane.y, layout.width, lane.y], { stroke: colours.line, width: 1 });
  }
}

function drawStretch(pen: Pen, scene: DiagramScene, place: Place, lane: Lane, s: Stretch): void {
  const { layout, colours } = scene;
  // Extend the last known state up to the playhead.
  const to = s.to >= scene.stretch.to ? Math.max(s.to, scene.now) : s.to;
  const [left, right] = [Math.max(place.x(s.from), layout.gutter), Math.min(place.x(to), layout.width)];
  if (right <= left) return;
  if (s.status === 'crashed') {
    pen.lines([left, lane.y, right, lane.y], { stroke: colours.bad, width: 1.2, dash: [3, 4], alpha: 0.75 });
    return;
  }
  const h = layout.band;
  const leads = s.role === 'leader';
  const owner = leads || s.role === 'candidate' ? s.node : s.leader;
  const alpha = s.status === 'paused' ? PAUSED : leads ? 1 : BELIEVED;
  if (s.role === 'candidate') standsBand(pen, scene, lane, left, right);
  else if (owner === 0) pen.rect(left, lane.y - h / 2, right - left, h, 0, { fill: colours.lineStrong, alpha: 0.4 });
  else pen.rect(left, lane.y - h, right - left, 2 * h, 0, { fill: nodeColour(colours, owner), alpha });
  if (s.status === 'damaged') pen.lines([left, lane.y, right, lane.y], { stroke: colours.bad, width: 2, dash: [2, 3] });
  if (s.status === 'paused') pausedBars(pen, scene, lane, left, right);
  if (leads) ballotWords(pen, scene, lane, left, right, s);
}

function standsBand(pen: Pen, { layout, colours }: DiagramScene, lane: Lane, left: number, right: number): void {
  const colour = nodeColour(colours, lane.node!);
  pen.rect(left, lane.y - layout.band, right - left, 2 * layout.band, 0, {
    fill: colours.surface,
    stroke: colour,
    width: 1.3,
    dash: [3, 2.5],
  });
}

/** Draws vertical bars across the band of a paused node. */
function pausedBars(pen: Pen, { layout, colours }: DiagramScene, lane: Lane, left: number, right: number): void {
  const points: number[] = [];
  for (let x = left + 3; x < right - 1; x += 7) points.push(x, lane.y - layout.band, x, lane.y + layout.band);
  pen.lines(points, { stroke: colours.ink3, width: 1.6 });
}

/** Draws the ballot, such as `3.n3`, to the right of the election marker. */
function ballotWords(pen: Pen, scene: DiagramScene, lane: Lane, left: number, right: number, s: Stretch): void {
  const { layout, colours, lit } = scene;
  const size = layout.unit;
  const words = s.ballot?.text ?? '';
  // If the node already leads at the left edge, the lane name shows the ballot instead.
  const begins = scene.stretch.stretches.some((x) => x.node === s.node && x.to === s.from);
  if (!begins || left <= layout.gutter || right - left < textWidth(words, size) + size) return;
  pen.text(left + size * 0.8, lane.y - layout.band - size * 0.32, words, {
    size,
    fill: nodeColour(colours, s.node),
    weight: 600,
    halo: colours.surface,
    alpha: lit.any ? 0.6 : 1,
  });
}

/** Draws a sync: outlined while written, solid while syncing, crossed out if lost. Also shows the number of held messages. */
function drawSync(pen: Pen, scene: DiagramScene, place: Place, lane: Lane, s: PastSync): void {
  const { layout, colours, lit } = scene;
  const isLit = [s.writtenBy, s.beganBy, s.endedBy].every((e) => e === null || lit.events.has(e)) && s.endedBy !== null;
  const alpha = alphaOf(lit, isLit);
  const y = lane.y + layout.band + layout.unit * 0.24;
  const h = layout.unit * 0.34;
  const [written, began, end] = [place.x(s.writtenAt), place.x(s.began ?? s.endsAt), place.x(s.endsAt)];
  const tone = s.end === 'lost' ? colours.bad : colours.ink3;
  if (began - written >= 1) pen.rect(written, y, began - written, h, 0, { stroke: tone, width: 1, dash: [2, 1.5], alpha: alpha * 0.9 });
  if (s.began !== null)
    pen.rect(began, y, Math.max(1, end - began), h, 0, { fill: tone, alpha: alpha * (s.end === 'under way' ? 0.55 : 0.85) });
  if (s.end === 'lost')
    pen.lines([end - h, y - 1, end + h, y + h + 1, end - h, y + h + 1, end + h, y - 1], { stroke: colours.bad, width: 1.6, alpha });
  if (s.held === 0) return;
  // Held messages are sent when the sync completes.
  if (s.end === 'synced') pen.lines([end, y + h, end, lane.y + layout.band], { stroke: tone, width: 1.2, alpha });
  heldWords(pen, scene, { x: written, y: y + h, room: end - written }, s.held, alpha);
}

function heldWords(
  pen: Pen,
  { layout, colours }: DiagramScene,
  at: { x: number; y: number; room: number },
  held: number,
  alpha: number,
): void {
  const size = layout.unit;
  const words = `holds ${held}`;
  const lane = layout.lanes.at(-1)!;
  if (at.room < textWidth(words, size) || lane.height < layout.unit * 3.4 || alpha === STEPPED_BACK) return;
  pen.text(at.x, at.y + size * 0.95, words, { size, fill: colours.ink3, alpha, halo: colours.surface });
}

function drawOperation(pen: Pen, scene: DiagramScene, place: Place, lane: Lane, o: PastOperation): void {
  const { layout, colours, lit, chosen, stretch } = scene;
  const isLit = o.command === chosen.command || (o.answeredBy !== null && lit.events.has(o.answeredBy));
  const [left, right] = [Math.max(place.x(o.from), layout.gutter - 4), place.x(o.to ?? Math.max(stretch.to, scene.now))];
  const h = layout.unit * COMMAND_BAND;
  pen.rect(left, lane.y - h, Math.max(2, right - left), 2 * h, h, {
    fill: colours.cell,
    stroke: isLit ? colours.ink : colours.lineStrong,
    width: isLit ? 2 : 1,
    alpha: alphaOf(lit, isLit),
  });
}

/** Draws operation labels. Where operations overlap on a lane, the first label counts the others, as on the stage. */
export function drawOperationWords(pen: Pen, scene: DiagramScene, place: Place): void {
  const { layout, colours, lit, chosen } = scene;
  const size = layout.unit;
  for (const { of: o, lane, left, right, more } of operationWords(scene, place)) {
    const words = more === 0 ? o.label : `${o.label} +${more}`;
    if (right - left < textWidth(words, size) + 2) continue;
    const isLit = o.command === chosen.command || (o.answeredBy !== null && lit.events.has(o.answeredBy));
    pen.text(left, lane.y + size * 0.36, words, { size, fill: colours.ink2, halo: colours.cell, alpha: alphaOf(lit, isLit) });
  }
}

interface OperationWords {
  readonly of: PastOperation;
  readonly lane: Lane;
  readonly left: number;
  readonly right: number;
  more: number;
}

function operationWords({ layout, stretch, now }: DiagramScene, place: Place): readonly OperationWords[] {
  const size = layout.unit;
  const all: OperationWords[] = [];
  const last = new Map<Lane, OperationWords>();
  for (const o of [...stretch.operations].sort((a, b) => a.from - b.from)) {
    const lane = layout.laneOf.get(o.client);
    const right = place.x(o.to ?? Math.max(stretch.to, now));
    const left = Math.max(place.x(o.from), layout.gutter) + size * 0.4;
    if (lane === undefined || right < layout.gutter) continue;
    const before = last.get(lane);
    const end = before === undefined ? -Infinity : before.left + textWidth(before.of.label, size);
    if (before !== undefined && left < end + 4) {
      if (right > end) before.more++;
    } else if (right - left >= textWidth(o.label, size) + 2) {
      const words = { of: o, lane, left, right, more: 0 };
      all.push(words);
      last.set(lane, words);
    }
  }
  return all;
}

/** Icon paths in a 14 x 14 box. */
const OUTLINE = { diamond: 'M7 1 L13 7 L7 13 L1 7 Z' } as const;

export function drawMarks(pen: Pen, scene: DiagramScene, place: Place): void {
  const ends = new Map<Lane, number>();
  for (const e of scene.stretch.events) {
    if (e.at < place.from || e.at > place.to) continue;
    const lane = scene.layout.laneOf.get(e.actor);
    if (lane !== undefined && e.learned !== undefined) drawLearned(pen, scene, place, lane, e, e.learned, ends);
    drawTick(pen, scene, place, e, lane);
    if (lane !== undefined && e.becomes === 'candidate' && e.ballot !== undefined) drawCandidate(pen, scene, place, lane, e);
    for (const m of e.marks ?? []) drawMark(pen, scene, place, lane, e, m.kind);
  }
}

/** Circles the selected event and its causes on their lanes. */
function drawTick(pen: Pen, scene: DiagramScene, place: Place, e: PastEvent, lane: Lane | undefined): void {
  const { lit, layout, colours, chosen } = scene;
  if (lane === undefined || !lit.events.has(e.event)) return;
  const r = layout.unit * (e.event === chosen.event ? 0.52 : 0.26);
  const own = e.event === chosen.event;
  pen.sign(`M${-r} 0A${r} ${r} 0 1 1 ${r} 0A${r} ${r} 0 1 1 ${-r} 0Z`, place.x(e.at), lane.y, 1, {
    fill: own ? colours.surface : colours.ink,
    stroke: colours.ink,
    width: own ? 2.4 : 1,
  });
}

/** Highlights the lane segments from a cause to its effect on the same actor. */
export function drawWaits(pen: Pen, { lit, layout, colours }: DiagramScene, place: Place): void {
  const points = lit.waits.flatMap(({ from, to }) => {
    const lane = layout.laneOf.get(from.actor);
    return lane === undefined ? [] : [place.x(from.at), lane.y, place.x(to.at), lane.y];
  });
  if (points.length > 0) pen.lines(points, { stroke: colours.ink, width: Math.max(2, layout.unit * 0.2) });
}

/** Draws learned slots as a log cell above the band: tinted if chosen, solid if applied. */
function drawLearned(
  pen: Pen,
  scene: DiagramScene,
  place: Place,
  lane: Lane,
  e: PastEvent,
  learned: readonly Learned[],
  ends: Map<Lane, number>,
): void {
  const { layout, colours, lit, chosen } = scene;
  const first = learned[0]!;
  const last = learned.at(-1)!;
  const isLit = lit.events.has(e.event) || learned.some((l) => l.slot === chosen.slot);
  const size = layout.unit;
  const words = learned.length === 1 ? String(first.slot) : `${first.slot}–${last.slot}`;
  const x = place.x(e.at);
  const wide = textWidth(words, size) + 5;
  const fits = x - wide / 2 > (ends.get(lane) ?? -Infinity);
  const w = fits ? wide : layout.unit * 0.3;
  const h = layout.unit * 1.12;
  const y = lane.y - layout.band - h - 2;
  const owner = learned.find((l) => l.ballot !== null)?.ballot ?? null;
  const colour = owner === null ? colours.ink3 : nodeColour(colours, owner.node);
  const alpha = alphaOf(lit, isLit);
  const applied = learned.some((l) => l.applied);
  pen.rect(x - w / 2, y, w, h, 2, { fill: colours.surface });
  pen.rect(x - w / 2, y, w, h, 2, { fill: colour, stroke: colour, width: 1.2, alpha: applied ? alpha : alpha * 0.3 });
  if (!fits) return;
  ends.set(lane, x + w / 2 + 1);
  pen.text(x, y + h / 2 + size * 0.36, words, { size, fill: applied ? colours.onNode : colours.ink, anchor: 'middle', weight: 600, alpha });
}

function drawCandidate(pen: Pen, scene: DiagramScene, place: Place, lane: Lane, e: PastEvent): void {
  const { colours, layout, lit } = scene;
  const colour = nodeColour(colours, e.ballot!.node);
  const alpha = alphaOf(lit, lit.events.has(e.event));
  sign(pen, scene, place.x(e.at), lane.y, { d: OUTLINE.diamond, filled: false }, colour, alpha);
  const words = candidateWords(layout, lane, e.ballot!);
  pen.text(place.x(e.at) + words.x, words.y, words.text, {
    size: layout.unit,
    fill: colour,
    weight: 600,
    halo: colours.surface,
    alpha,
  });
}

function drawMark(pen: Pen, scene: DiagramScene, place: Place, lane: Lane | undefined, e: PastEvent, kind: MarkKind): void {
  const { colours, layout, lit, scrolled } = scene;
  if (kind === 'lost') return; // The message's line already shows the loss.
  const x = place.x(e.at);
  const alpha = alphaOf(lit, lit.events.has(e.event));
  const colour = colourOfMark(colours, MARK_SIGNS[kind], e);
  const world = lane === undefined || kind === 'violation';
  if (world) pen.lines([x, layout.axis + scrolled, x, layout.height], { stroke: colour, width: 1.2, dash: [5, 4], alpha: alpha * 0.8 });
  if (lane !== undefined && !isClient(e.actor)) sign(pen, scene, x, lane.y, MARK_SIGNS[kind], colour, alpha);
  if (world) sign(pen, scene, x, layout.axis + scrolled + layout.unit * 0.7, MARK_SIGNS[kind], colour, alpha);
}

function colourOfMark(c: Colours, { colour }: MarkSign, e: PastEvent): string {
  if (colour === null) return e.actor === 0 || isClient(e.actor) ? c.ink2 : nodeColour(c, e.actor);
  return colour === 'ink-2' ? c.ink2 : c[colour];
}

/** Draws an icon on a background disc that masks the lines below it. */
function sign(
  pen: Pen,
  { layout, colours }: DiagramScene,
  x: number,
  y: number,
  { d, filled }: Pick<MarkSign, 'd' | 'filled'>,
  colour: string,
  alpha: number,
): void {
  const scale = (layout.unit * 1.12) / 14;
  const r = layout.unit * 0.66;
  pen.sign(`M${-r} 0A${r} ${r} 0 1 1 ${r} 0A${r} ${r} 0 1 1 ${-r} 0Z`, x, y, 1, { fill: colours.surface, alpha: Math.min(1, alpha * 1.6) });
  pen.sign(d, x - 7 * scale, y - 7 * scale, scale, { ...(filled ? { fill: colour } : {}), stroke: colour, width: filled ? 1 : 2.2, alpha });
}
