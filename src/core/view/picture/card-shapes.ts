// Draws a node card in an exported image, with animations frozen at time `t`. Shares its dimensions and text with the stage
// (view/node-card.ts, core/view/tags.ts).
import type { Micros } from '../../../base/units.ts';
import {
  CARD_DIMENSIONS,
  diskBarSegments,
  MAX_HELD_MESSAGES_SHOWN,
  isHeldRequest,
  heldMessageShape,
  formatHeldMessages,
  isCutOff,
  PAUSED_BAR_Y,
  PAUSED_BAR_HEIGHT,
  nodeRoleLabel,
  showsAppliedIndex,
  nodeStatusLine,
  TIMEOUT_BAR_HEIGHT,
  type StatusTone,
} from '../node-card.ts';
import type { CellFrame, NodeFrame } from '../frame.ts';
import type { CenteredBox, CardDetail } from '../stage-layout.ts';
import { elapsedFraction } from '../flight-motion.ts';
import { flightShapePath } from '../palette.ts';
import { describeNodeFrame } from '../describe-stage.ts';
import { findReadLease, formatLeaseTag, TAG_GAP, TAG_HEIGHT, fitNodeTags, tagTextSize, type NodeTag } from '../tags.ts';
import { mixColors, nodeHexColor, ballotHexColor, type ThemeColors } from './colors.ts';
import { groupShape, lineShape, pathShape, rectShape, textShape, estimateTextWidth, type ShapeStyle, type ImageShape } from './shapes.ts';
import { drawLogStrip } from './cell-shapes.ts';

export interface CardDrawOptions {
  readonly node: NodeFrame;
  readonly cells: readonly CellFrame[];
  readonly box: CenteredBox;
  readonly unit: number;
  /** Height of small text. */
  readonly small: number;
  readonly detail: CardDetail;
  readonly nodes: number;
  /** Offset of held messages below the card, in units. */
  readonly drop: number;
  readonly t: Micros;
  readonly c: ThemeColors;
}

export function drawNodeCard(card: CardDrawOptions): ImageShape {
  const { node, box, unit, detail, t, c } = card;
  const m = CARD_DIMENSIONS[detail];
  const inner = box.w - 2 * m.pad * unit;
  const inside: ImageShape[] = [...heading(card)];
  // Dim the log and disk of a crashed node, but keep the status line readable from a distance.
  const held = node.status === 'crashed' ? { opacity: 0.55 } : {};
  if (m.cell > 0) inside.push(groupShape(m.pad * unit, m.cells * unit, drawLogStrip(card.cells, inner, m.cell * unit, c), held));
  inside.push(groupShape(m.pad * unit, m.bar * unit, diskBar(node, inner, m.barHeight * unit, t, c), held));
  if (m.cell > 0 && node.status !== 'paused') inside.push(...status(card, inner));
  const marks: ImageShape[] = [...drawBackground(card), groupShape(0, 0, inside, node.status === 'paused' ? { opacity: 0.5 } : {})];
  if (node.timeout !== null) marks.push(...timeout(card));
  if (node.status === 'paused') marks.push(...pausedBar(card));
  return groupShape(box.x - box.w / 2, box.y - box.h / 2, marks, { says: describeNodeFrame(node) });
}

/** Draws a card's tags and held messages, which are layered above in-flight messages. */
export function drawCardDecorations(card: CardDrawOptions): ImageShape {
  const { node, box } = card;
  return groupShape(box.x - box.w / 2, box.y - box.h / 2, node.disk.heldCount > 0 ? [...drawTags(card), held(card)] : drawTags(card));
}

const isLeading = (n: NodeFrame): boolean => n.role === 'leader' && n.status !== 'crashed';

function drawBackground({ node, box, unit, c }: CardDrawOptions): ImageShape[] {
  const r = unit * 0.95;
  const marks: ImageShape[] = [];
  const nodeFill = nodeHexColor(c, node.id);
  const halo = unit * 0.45;
  if (isLeading(node))
    marks.push(rectShape(-halo, -halo, box.w + 2 * halo, box.h + 2 * halo, r + unit * 0.4, { fill: nodeFill, opacity: 0.16 }));
  marks.push(rectShape(0, 0, box.w, box.h, r, backgroundStyle(node, nodeFill, c)));
  if (node.role === 'candidate' && node.status === 'up')
    marks.push(rectShape(0, 0, box.w, box.h, r, { stroke: nodeFill, width: 2, dash: [7, 5] }));
  return marks;
}

function backgroundStyle(n: NodeFrame, nodeFill: string, c: ThemeColors): ShapeStyle {
  const quiet = mixColors(c.lineStrong, 0.6, c.surface);
  if (n.status === 'damaged') return { fill: c.badSoft, stroke: c.bad, width: 2, dash: [2, 4] };
  if (n.status === 'crashed') return { fill: c.surface, stroke: quiet, width: 1.25, dash: [5, 5] };
  if (n.membership === 'learner' || n.membership === 'removed' || n.unaware === true)
    return { fill: c.sunken, stroke: quiet, width: 1.25, dash: [1.5, 3] };
  if (n.role === 'leader') return { fill: mixColors(nodeFill, 0.05, c.raised), stroke: nodeFill, width: 3 };
  return n.role === 'candidate' && n.status === 'up' ? { fill: c.raised } : { fill: c.raised, stroke: quiet, width: 1.25 };
}

function heading({ node, box, unit, detail, c }: CardDrawOptions): ImageShape[] {
  const m = CARD_DIMENSIONS[detail];
  const nodeFill = nodeHexColor(c, node.id);
  const isLeader = isLeading(node);
  const nameWidth = m.big * unit * 1.32;
  const [x, y] = [m.pad * unit, m.name * unit];
  const marks: ImageShape[] = [];
  if (isLeader)
    marks.push(
      rectShape(x - unit * 0.4, y - m.big * unit * 1.02, nameWidth + unit * 0.8, m.big * unit * 1.36, unit * 0.42, { fill: nodeFill }),
    );
  marks.push(textShape(x, y, `n${node.id}`, m.big * unit, isLeader ? c.onNode : nodeFill, { weight: 700 }));
  if (detail === 'full') {
    const active = isLeader || node.role === 'candidate';
    const roleX = x + nameWidth + unit * (isLeader ? 0.75 : 0.4);
    marks.push(
      textShape(roleX, y - unit * 0.04, nodeRoleLabel(node), unit, active ? nodeFill : c.ink2, {
        weight: isLeader ? 700 : active ? 600 : 400,
      }),
    );
  }
  if (node.ballot !== null) {
    const ballotFill = nodeHexColor(c, node.ballot.node);
    const width = unit * (node.ballot.text.length * 0.6 + 0.95);
    const [left, top] = [box.w - m.pad * unit - width, m.chip * unit];
    marks.push(rectShape(left, top, width, unit * 1.72, unit * 0.86, { fill: mixColors(ballotFill, 0.15, c.surface) }));
    marks.push(
      textShape(left + width / 2, top + unit * 1.2, node.ballot.text, unit, ballotFill, { weight: 600, anchor: 'middle', mono: true }),
    );
  }
  return marks;
}

function diskBar(n: NodeFrame, width: number, h: number, t: Micros, c: ThemeColors): ImageShape[] {
  const { solid, written, covered } = diskBarSegments(n.disk);
  const end = h / 2;
  const marks: ImageShape[] = [rectShape(0, 0, width, h, end, { fill: c.cell })];
  if (written > 0) {
    const [x, w] = [width * solid - end, width * written + end];
    marks.push(
      rectShape(x, 0, w, h, end, { fill: mixColors(c.warn, 0.14, c.surface) }),
      pathShape(hatch(x + end, w - end * 1.6, h), { stroke: c.warn, width: h * 0.3, opacity: 0.7 }),
    );
  }
  const { sync } = n.disk;
  const grown = sync === null ? 0 : (width * covered + end) * elapsedFraction(sync.began, sync.dueAt, t);
  if (grown > 0) marks.push(rectShape(width * solid - end, 0, grown, h, 0, { fill: c.warn }));
  marks.push(rectShape(0, 0, width * solid, h, end, { fill: c.ink2 }));
  return marks;
}

/** Returns a path of diagonal hatch lines that starts at `x` and fills `width` by `h`. */
function hatch(x: number, width: number, h: number): string {
  const step = h * 0.85;
  const lines: string[] = [];
  for (let at = 0; at < width; at += step) {
    const run = Math.min(h, width - at);
    lines.push(`M${(x + at).toFixed(1)} ${h.toFixed(1)}l${run.toFixed(1)} ${(-run).toFixed(1)}`);
  }
  return lines.join('');
}

const toneColor = (tone: StatusTone, c: ThemeColors): string => ({ plain: c.ink2, strong: c.ink, warn: c.warn, bad: c.bad })[tone];

function status({ node, unit, detail, nodes, c }: CardDrawOptions, width: number): ImageShape[] {
  const m = CARD_DIMENSIONS[detail];
  const brief = detail === 'medium';
  const [label, tone] = nodeStatusLine(node, isCutOff(node, nodes), brief);
  const applied = showsAppliedIndex(node, tone, brief);
  const [x, y] = [m.pad * unit, m.status * unit];
  const marks: ImageShape[] = [];
  if (!(brief && applied))
    marks.push(textShape(x, y, label, unit, toneColor(tone, c), { weight: tone === 'strong' || node.status === 'crashed' ? 600 : 400 }));
  if (applied)
    marks.push(textShape(brief ? x : x + width, y, `applied ${node.appliedIndex}`, unit, c.ink2, { anchor: brief ? 'start' : 'end' }));
  return marks;
}

/** Elapsed fraction beyond which the timeout bar is emphasized. */
const TIMEOUT_WARNING_FRACTION = 0.72;

function timeout({ node, box, unit, t, c }: CardDrawOptions): ImageShape[] {
  const inset = unit * 1.05;
  const width = box.w - 2 * inset;
  const elapsed = elapsedFraction(node.timeout!.setAt, node.timeout!.dueAt, t);
  const h = unit * TIMEOUT_BAR_HEIGHT;
  return [rectShape(inset, box.h - h / 2, width * (1 - elapsed), h, h / 2, { fill: elapsed > TIMEOUT_WARNING_FRACTION ? c.ink : c.ink3 })];
}

function pausedBar({ box, unit, detail, c }: CardDrawOptions): ImageShape[] {
  const [y, h] = [unit * PAUSED_BAR_Y[detail], unit * PAUSED_BAR_HEIGHT];
  return [
    rectShape(-unit * 0.5, y - h / 2, box.w + unit, h, unit * 0.4, { fill: c.ink }),
    textShape(box.w / 2, y + unit * 0.36, 'paused', unit, c.surface, { weight: 700, anchor: 'middle' }),
  ];
}

/** Offset of the tags from the card's left and top edges, in units. */
const TAGS_LEFT = 0.6;
const TAGS_ABOVE = 1;

function drawTags({ node, box, unit, small, detail, t, c }: CardDrawOptions): ImageShape[] {
  const u = tagTextSize(unit, small);
  const marks: ImageShape[] = [];
  let x = TAGS_LEFT;
  for (const tag of fitNodeTags(node, detail, box.w / u - 2 * TAGS_LEFT)) {
    marks.push(groupShape(x * u, -TAGS_ABOVE * u, drawTag(tag, node, u, t, c), { says: tag.says }));
    x += tag.width + TAG_GAP;
  }
  return marks;
}

function drawTag(tag: NodeTag, node: NodeFrame, u: number, t: Micros, c: ThemeColors): ImageShape[] {
  const [w, h] = [tag.width * u, TAG_HEIGHT * u];
  const tone = tag.tone === 'bad' ? c.bad : tag.tone === 'warn' ? c.warn : c.ink2;
  const marks: ImageShape[] = [
    rectShape(0, 0, w, h, h / 2, {
      fill: tag.tone === 'bad' ? c.badSoft : c.raised,
      stroke: tag.tone === 'quiet' ? c.lineStrong : tone,
      width: 1,
    }),
  ];
  const taking = node.checkpoint?.taking ?? null;
  if (tag.key === 'checkpoint' && taking !== null) {
    const share = taking.until === null ? 1 : elapsedFraction(taking.setAt, taking.until, t);
    marks.push(rectShape(0.6 * u, (TAG_HEIGHT - 0.26) * u, (w - 1.2 * u) * share, 0.2 * u, 0, { fill: c.warn }));
  }
  const lease = findReadLease(node);
  const label = tag.moves === true && lease !== null ? formatLeaseTag(lease, t) : tag.text;
  marks.push(textShape(w / 2, h * 0.72, label, u, tone, { anchor: 'middle', weight: tag.tone === 'bad' ? 600 : 400 }));
  return marks;
}

/** Width of bold text relative to regular text. */
const BOLD_WIDTH_FACTOR = 1.08;

function held({ node, box, unit, detail, drop, c }: CardDrawOptions): ImageShape {
  const { held: waiting, heldCount } = node.disk;
  const signs = waiting.slice(0, MAX_HELD_MESSAGES_SHOWN);
  const label = formatHeldMessages(waiting, heldCount, detail === 'full');
  const width = unit * (1 + signs.length * 1.15) + estimateTextWidth(label, unit) * BOLD_WIDTH_FACTOR;
  const stem: ShapeStyle = { stroke: c.warn, width: 1.4, dash: [2, 2] };
  return groupShape(box.w - width - unit * 0.7, box.h + unit * drop, [
    lineShape(unit, -unit * drop, unit, -unit * 0.95, stem),
    lineShape(width - unit, -unit * drop, width - unit, -unit * 0.95, stem),
    rectShape(0, -unit * 0.95, width, unit * 1.9, unit * 0.95, { fill: c.raised, stroke: c.warn, width: 1.4, dash: [3.5, 2.5] }),
    ...signs.map((h, i) => {
      const ballotFill = ballotHexColor(c, h.ballot);
      const sign = pathShape(flightShapePath(heldMessageShape(h), unit * 0.42), {
        fill: isHeldRequest(h) ? c.surface : ballotFill,
        stroke: ballotFill,
        width: 1.6,
      });
      return groupShape(unit * (0.95 + i * 1.15), 0, [sign]);
    }),
    textShape(unit * (0.5 + signs.length * 1.15), unit * 0.35, label, unit, c.warn, { weight: 600 }),
  ]);
}
