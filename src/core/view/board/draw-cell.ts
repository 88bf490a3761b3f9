// Draws what a disk stores: an entry, a promise or a checkpoint. Each starts at the origin. The legend uses the same functions.
import { nodeName, pluralize } from '../../../base/index.ts';
import type { DiskCell, StoredPromise } from '../disk-contents.ts';
import { ballotColor, mixColors, type ThemeColors } from '../drawing/colors.ts';
import {
  lineShape,
  makeGroupShape,
  pathShape,
  rectShape,
  textShape,
  type ImageShape,
  type Point,
  type ShapeStyle,
  type TextShape,
} from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth, truncateMiddleToWidth, truncateToWidth } from '../drawing/text-width.ts';
import type { CheckpointContents, LogCellViewModel } from '../frame.ts';
import { isKnownChosen, nameCellContent } from '../labels.ts';
import { CHIP_HEIGHT, drawChip, measureChip } from './chip.ts';

export interface CellBox {
  readonly w: number;
  readonly h: number;
  /** The size of a value, and the smallest size to which any text shrinks. */
  readonly fontSize: number;
  readonly minFontSize: number;
  readonly colors: ThemeColors;
}

export interface Label {
  /** Ordered from long to short. The first wording that fits is drawn. */
  readonly wordings: readonly string[];
  readonly color: string;
  readonly isBold?: boolean;
  /** A text that does not fit loses its middle instead of its end. */
  readonly keepsEnd?: boolean;
}

/** The horizontal room that a cell keeps free of text, and the space between a value and its ballot, as multiples of the smallest text. */
const PADDING = 0.5;
const WORD_SPACE = 0.25;
/** A color's share in a cell's fill. A ballot needs a contrast of 4.5:1 on the `synced` tint of its own color. */
const TINTS = { faded: 0.06, synced: 0.13, strong: 0.2, ring: 0.5 } as const;
/** The width of a check mark, as a multiple of the smallest text. */
const CHECK_WIDTH = 1;

export const hasTwoLines = ({ h, minFontSize }: Pick<CellBox, 'h' | 'minFontSize'>): boolean => h >= minFontSize * 2.4;
export const detailSize = ({ fontSize, minFontSize }: Pick<CellBox, 'fontSize' | 'minFontSize'>): number =>
  Math.max(minFontSize, fontSize * 0.75);
const cornerRadius = ({ fontSize, h }: CellBox): number => Math.min(fontSize * 0.45, h * 0.28);

export const fitsBox = ({ w, minFontSize }: CellBox, content: string): boolean =>
  estimateTextWidth(content, minFontSize) <= w - minFontSize * PADDING;

const boldWidth = (content: string, size: number): number => estimateTextWidth(content, size) * BOLD_WIDTH_FACTOR;
const drawBox = (box: CellBox, style: ShapeStyle): ImageShape => rectShape(0, 0, box.w, box.h, cornerRadius(box), style);

const outlineStyle = ({ fontSize, colors }: CellBox, stroke: string, isDashed: boolean): ShapeStyle => ({
  fill: colors.surface,
  stroke,
  width: fontSize * 0.095,
  ...(isDashed && { dash: [fontSize * 0.28, fontSize * 0.2] }),
});

export const tintOf = (c: ThemeColors, color: string, tint: keyof typeof TINTS): string => mixColors(color, TINTS[tint], c.surface);

/** Marks what the step is about, with a ring just outside the box. */
export function drawRing(box: CellBox, color: string, radius = cornerRadius(box)): ImageShape {
  const width = box.minFontSize * 0.24;
  const offset = width * 0.7;
  const style = { stroke: tintOf(box.colors, color, 'ring'), width };
  return rectShape(-offset, -offset, box.w + 2 * offset, box.h + 2 * offset, radius + offset, style);
}

/** Draws a line of text whose middle is at height `y`. It shrinks to fit the box, and is truncated only as a last resort. */
export function drawLabel(box: CellBox, y: number, size: number, label: Label, anchor: 'start' | 'middle' = 'middle'): ImageShape[] {
  const { wordings, color, isBold = false, keepsEnd = false } = label;
  const room = (box.w - box.minFontSize * PADDING) / (isBold ? BOLD_WIDTH_FACTOR : 1);
  const content =
    wordings.find((wording) => estimateTextWidth(wording, box.minFontSize) <= room + 0.01) ??
    (keepsEnd ? truncateMiddleToWidth : truncateToWidth)(wordings.at(-1) ?? '', box.minFontSize, room);
  if (content === '') return [];
  const fitted = Math.max(box.minFontSize, Math.min(size, room / estimateTextWidth(content, 1)));
  return [textShape(anchor === 'start' ? 0 : box.w / 2, y + fitted * 0.36, content, fitted, color, { weight: isBold ? 600 : 400, anchor })];
}

/** Draws `main` above `detail`, or only `main` if the box has room for one line. */
export function drawLabels(box: CellBox, main: Label, detail: Label | null, anchor: 'start' | 'middle' = 'middle'): ImageShape[] {
  const { h, fontSize } = box;
  if (detail === null || !hasTwoLines(box)) return drawLabel(box, h / 2, fontSize, main, anchor);
  const offset = Math.min(h * 0.21, fontSize * 0.6);
  return [
    ...drawLabel(box, h / 2 - offset * 0.95, Math.min(fontSize, h * 0.44), main, anchor),
    ...drawLabel(box, h / 2 + offset * 1.05, Math.min(detailSize(box), h * 0.36), detail, anchor),
  ];
}

const inlineWidth = (value: string, ballot: string, size: number): number =>
  boldWidth(value, size) + estimateTextWidth(ballot, size) + size * (PADDING + WORD_SPACE);

/** Returns the width that a cell needs to show a value and its ballot uncut. */
export function minCellWidth(box: Pick<CellBox, 'h' | 'minFontSize'>, value: string, ballot: string): number {
  const { minFontSize } = box;
  if (!hasTwoLines(box)) return inlineWidth(value, ballot, minFontSize);
  return Math.max(boldWidth(value, minFontSize), estimateTextWidth(ballot, minFontSize)) + minFontSize * PADDING;
}

const isMembershipEntry = (cell: LogCellViewModel): boolean => cell.text.startsWith('{');

export const cellValueOf = (cell: LogCellViewModel): string => (isMembershipEntry(cell) ? 'members' : nameCellContent(cell));

/** Returns what a cell says if its value does not fit. */
function listShortValues(cell: DiskCell): string[] {
  if (cell.noOpCount !== undefined) return ['no-ops', 'no-op'];
  if (isMembershipEntry(cell)) return ['nodes'];
  if (cell.batchSize !== undefined) return [`batch of ${cell.batchSize}`, `×${cell.batchSize}`];
  return cell.casKey === undefined ? [] : [`cas ${cell.casKey}`, 'cas'];
}

export const listCellWordings = (cell: LogCellViewModel): string[] => [cellValueOf(cell), ...listShortValues(cell)];

interface CellInks {
  readonly value: string;
  readonly ballot: string;
  /** A faded value is not bold, so that color is not the only difference. */
  readonly isBold: boolean;
}

function drawValueAndBallot(box: CellBox, cell: LogCellViewModel, ballot: string, inks: CellInks): ImageShape[] {
  const { w, h, minFontSize } = box;
  // Short values in narrow cells all get the same size.
  const fontSize = Math.min(box.fontSize, w / 3.6);
  const main = { wordings: listCellWordings(cell), color: inks.value, isBold: inks.isBold, keepsEnd: true };
  if (ballot === '' || hasTwoLines(box))
    return drawLabels({ ...box, fontSize }, main, ballot === '' ? null : { wordings: [ballot], color: inks.ballot });
  const ballotWidth = estimateTextWidth(ballot, minFontSize) + minFontSize * WORD_SPACE;
  return [
    ...drawLabel({ ...box, w: w - ballotWidth }, h / 2, Math.min(fontSize, h * 0.72), main),
    textShape(w - minFontSize * 0.35, h / 2 + minFontSize * 0.38, ballot, minFontSize, inks.ballot, { anchor: 'end' }),
  ];
}

export interface CellOptions {
  readonly hidesBallot?: boolean;
  /** Set for a node that is down, which knows nothing. */
  readonly hidesKnowledge?: boolean;
  /** Set for a cell that the step is not about. */
  readonly isFaded?: boolean;
  readonly hasRing?: boolean;
  /** Draws the value as the chip that has brought it. This is the share of its way into the cell that the chip has covered. */
  readonly landing?: number | undefined;
}

/** An empty cell has no shapes. */
export function drawCell(box: CellBox, cell: DiskCell, options: CellOptions = {}): ImageShape[] {
  const { colors: c } = box;
  const ringed = (color: string, shapes: ImageShape[]): ImageShape[] => (options.hasRing ? [drawRing(box, color), ...shapes] : shapes);
  if (cell.isDamaged === true) return ringed(c.bad, drawUnusableEntry(box, cell, 'damaged'));
  const color = ballotColor(c, cell.ballot ?? cell.replaced?.ballot ?? null);
  if (cell.replaced !== undefined) return ringed(color, drawReplacement(box, cell, cell.replaced, options));
  if (cell.text !== '') return ringed(color, drawEntry(box, cell, options));
  if (cell.lost !== undefined) return ringed(c.bad, drawUnusableEntry(box, cell.lost, 'lost'));
  return cell.state === 'gap' ? ringed(c.warn, drawPlaceholder(box, ['gap'], options.isFaded)) : [];
}

/** Outlines a slot that has no entry yet. The line is solid, because a dashed cell is an unsynced entry. */
export const drawEmptyCell = (box: CellBox): ImageShape => drawBox(box, { stroke: box.colors.line });

/** Marks a slot in which an entry is missing. */
export function drawPlaceholder(box: CellBox, wordings: readonly string[], isFaded = false): ImageShape[] {
  const { fontSize, colors: c } = box;
  return [
    drawBox(box, {
      fill: isFaded ? c.surface : c.warnSoft,
      stroke: c.warn,
      width: fontSize * 0.08,
      dash: [fontSize * 0.1, fontSize * 0.2],
    }),
    ...drawLabel(box, box.h / 2, fontSize * 0.875, { wordings, color: c.warn }),
  ];
}

/** Draws the check mark of an entry that its node knows to be chosen, around a point. */
export function drawCheckMark(x: number, y: number, size: number, color: string, halo?: string): ImageShape {
  const stroke = (ink: string, width: number): ImageShape => pathShape('M-4 0.2L-1.3 3L4 -3.2', { stroke: ink, width, round: true });
  return makeGroupShape(x, y, [...(halo === undefined ? [] : [stroke(halo, 4.5)]), stroke(color, 2.1)], { scale: size / 10 });
}

/** The check mark follows the ballot, which moves left as far as it must. In a small cell, the mark is on the corner. */
function addCheckMark(box: CellBox, labels: readonly ImageShape[], color: string): ImageShape[] {
  const { w, minFontSize, colors: c } = box;
  const [value, ballot] = labels;
  const size = minFontSize * CHECK_WIDTH;
  const onCorner = [...labels, drawCheckMark(w - size * 0.1, size * 0.1, size, color, c.surface)];
  const hasRoomBelowValue = box.h >= minFontSize * 3.4;
  if (ballot === undefined && hasRoomBelowValue) return [...labels, drawCheckMark(w - size * 0.8, box.h - size * 0.8, size, color)];
  if (value?.kind !== 'text' || ballot?.kind !== 'text') return onCorner;
  const width = estimateTextWidth(ballot.text, ballot.size);
  const right = w - size * 1.4;
  const mark = drawCheckMark(w - size * 0.8, ballot.y - ballot.size * 0.36, size, color);
  if (hasTwoLines(box)) return right < width ? onCorner : [value, { ...ballot, x: Math.min(ballot.x, right - width / 2) }, mark];
  // On one line, the value makes room for the ballot.
  const valueWidth = boldWidth(value.text, value.size);
  const valueX = Math.min(value.x, right - width - (minFontSize * WORD_SPACE) / 2 - valueWidth / 2);
  return valueX < valueWidth / 2 ? onCorner : [{ ...value, x: valueX }, { ...ballot, x: right }, mark];
}

export const drawEntryBox = (box: CellBox, color: string, isUnsynced: boolean, isFaded = false): ImageShape =>
  drawBox(box, isUnsynced ? outlineStyle(box, color, true) : { fill: tintOf(box.colors, color, isFaded ? 'faded' : 'synced') });

/** A landing chip fades in, from this many cell widths to the left of its place. */
const LANDING_OFFSET = 0.1;

const middleOf = ({ y, size }: TextShape): number => y - size * 0.36;

/** Returns how far a vote's value is drawn from the center of its cell. */
export function offsetOfValue(box: CellBox, cell: LogCellViewModel, hidesBallot: boolean): Point {
  const inks = { value: box.colors.ink, ballot: box.colors.ink, isBold: true };
  const [value] = drawValueAndBallot(box, cell, hidesBallot ? '' : (cell.ballot?.text ?? ''), inks);
  return value?.kind === 'text' ? { x: value.x - box.w / 2, y: middleOf(value) - box.h / 2 } : { x: 0, y: 0 };
}

/** Replaces the first label, which is the value, with its chip. In a cell that is too small for that, the chip would look like a chosen value. */
function withChip(box: CellBox, labels: ImageShape[], color: string, landing: number): ImageShape[] {
  const [value, ...others] = labels;
  const [ballot] = others;
  if (value?.kind !== 'text') return labels;
  const isBesideBallot = ballot?.kind === 'text' && !hasTwoLines(box);
  const y = middleOf(value);
  // Beside its ballot, a chip may reach over the cell's left edge.
  const room = isBesideBallot ? 2 * value.x + box.minFontSize * PADDING : box.w * 0.94;
  const height = ballot?.kind === 'text' && !isBesideBallot ? 2 * (middleOf(ballot) - y - ballot.size * 0.36) : box.h * 0.86;
  const size = Math.min(Math.max(box.minFontSize, value.size * 0.92), height / CHIP_HEIGHT, room / measureChip(value.text, 1).w);
  if (size < box.minFontSize) return labels;
  const x = Math.min(value.x, 2 * value.x - measureChip(value.text, size).w / 2);
  const rest = 1 - landing;
  const center = { x: x - rest * LANDING_OFFSET * box.w, y };
  const chip = drawChip(center, value.text, size, box.colors.onNode, { fill: color });
  return [...others, rest === 0 ? chip : { ...chip, opacity: 1 - rest / 2 }];
}

/** The box depends only on the disk. What the node knows is a separate mark. */
function drawEntry(box: CellBox, cell: DiskCell, { hidesBallot, hidesKnowledge, isFaded = false, landing }: CellOptions): ImageShape[] {
  const { colors: c } = box;
  const isUnsynced = cell.isUnsynced === true || cell.state === 'written';
  // A value that the node has learned from another node is not a vote, so it has no ballot.
  const origin = cell.ballot?.text ?? (!isFaded && hasTwoLines(box) && fitsBox(box, 'learned') ? 'learned' : '');
  const color = ballotColor(c, cell.ballot);
  const inks = isFaded ? { value: c.ink3, ballot: c.ink3, isBold: false } : { value: c.ink, ballot: color, isBold: true };
  const labels = drawValueAndBallot(box, cell, hidesBallot ? '' : origin, inks);
  const marked = isKnownChosen(cell) && !hidesKnowledge ? addCheckMark(box, labels, inks.value) : labels;
  return [
    drawEntryBox(box, isFaded && isUnsynced ? c.lineStrong : color, isUnsynced, isFaded),
    ...(landing === undefined ? marked : withChip(box, marked, color, landing)),
  ];
}

/** Draws a cell of the global view, in which a chosen value is filled. */
export function drawGlobalCell(box: CellBox, cell: LogCellViewModel, options: CellOptions = {}): ImageShape[] {
  if (!isKnownChosen(cell)) return drawCell(box, cell, options);
  const { colors: c } = box;
  const color = ballotColor(c, cell.ballot);
  const [fill, ink] = options.isFaded ? [tintOf(c, color, 'strong'), c.ink2] : [color, c.onNode];
  const ballot = options.hidesBallot ? '' : (cell.ballot?.text ?? '');
  return [
    ...(options.hasRing ? [drawRing(box, color)] : []),
    drawBox(box, { fill }),
    ...drawValueAndBallot(box, cell, ballot, { value: ink, ballot: ink, isBold: !options.isFaded }),
  ];
}

/** Two records above each other need more height than two lines of text, because each has a border. */
const fitsTwoRecords = ({ h, minFontSize }: CellBox): boolean => h >= minFontSize * 3;

/** Draws an unsynced record above the synced entry that it replaces. In a small cell, one covers all but the edge of the other. */
function drawReplacement(box: CellBox, cell: DiskCell, replaced: LogCellViewModel, options: CellOptions): ImageShape[] {
  const { w, h, fontSize, minFontSize, colors: c } = box;
  // A checkpoint loses nothing, so only an entry that is deleted outright is struck through.
  if (cell.state === 'folded') return drawEntry(box, replaced, options);
  if (cell.text === '') {
    const strike = lineShape(w * 0.08, h * 0.85, w * 0.92, h * 0.15, {
      stroke: c.ink,
      width: fontSize * 0.1,
      dash: [fontSize * 0.32, fontSize * 0.22],
    });
    return [...drawEntry(box, replaced, options), strike];
  }
  const fitsInline = [cell, replaced].every((entry) => inlineWidth(cellValueOf(entry), entry.ballot?.text ?? '', minFontSize) <= w);
  if (!fitsTwoRecords(box) || !fitsInline) {
    const edge = drawBox(box, { fill: tintOf(c, ballotColor(c, replaced.ballot), 'strong') });
    return [makeGroupShape(fontSize * 0.22, fontSize * 0.22, [edge]), ...drawEntry(box, cell, options)];
  }
  // Each record has one line. The old one is faded, and has no check mark of its own.
  const half = { ...box, h: (h - fontSize * 0.25) / 2, fontSize: detailSize(box) };
  const old = drawEntry(half, replaced, { ...options, isFaded: true, hidesKnowledge: true, landing: undefined });
  return [makeGroupShape(0, h - half.h, old), ...drawEntry(half, cell, { ...options, landing: undefined })];
}

function drawUnusableEntry(box: CellBox, cell: LogCellViewModel, reason: 'lost' | 'damaged'): ImageShape[] {
  const { bad: color, badSoft } = box.colors;
  const value = cellValueOf(cell);
  const wordings = hasTwoLines(box) ? [value] : [`${value} ${reason}`, `${value} ×`];
  return [drawBox(box, { fill: badSoft }), ...drawLabels(box, { wordings, color, isBold: true }, { wordings: [reason, '×'], color })];
}

export const formatPromise = ({ ballot, votedFor = 0 }: StoredPromise): string =>
  votedFor === 0 ? ballot.text : `${ballot.text}, ${nodeName(votedFor)}`;

/** An unsynced promise is dashed. The synced one stays below it if there is room. */
export function drawPromise(box: CellBox, synced: StoredPromise | null, unsynced: StoredPromise | null, hasRing = false): ImageShape[] {
  const promises = [unsynced, synced].filter((promise) => promise !== null).slice(0, fitsTwoRecords(box) ? 2 : 1);
  const space = box.fontSize * 0.25;
  const pitch = Math.min(box.fontSize * 1.95, (box.h + space) / promises.length);
  const h = pitch - space;
  return promises.map((promise, i) => {
    const color = ballotColor(box.colors, promise.ballot);
    return makeGroupShape(0, (box.h + space - pitch * promises.length) / 2 + i * pitch, [
      ...(hasRing && i === 0 ? [drawRing({ ...box, h }, color, h / 2)] : []),
      rectShape(0, 0, box.w, h, h / 2, outlineStyle(box, color, promise === unsynced)),
      ...drawLabel(box, h / 2, Math.min(box.fontSize * 0.875, h * 0.75), { wordings: [formatPromise(promise)], color, isBold: true }),
    ]);
  });
}

/** Returns ever shorter lists of `values`, each of which counts the keys that it leaves out. */
export const listValueWordings = (values: readonly string[], keyCount: number): string[] =>
  values.flatMap((_, omitted) => {
    const shown = values.slice(0, values.length - omitted);
    const [list, others] = [shown.join(' '), keyCount - shown.length];
    return others === 0 ? list : [`${list}, +${others} more`, `${list}, +${others}`];
  });

/** Marks the slots that an unsynced checkpoint covers. */
export const drawCheckpointBand = (box: CellBox): ImageShape => drawBox(box, { fill: box.colors.line });

/** `titles` are ordered from long to short. The contents are left out before the title is. */
export function drawCheckpointBlock(
  box: CellBox,
  titles: readonly string[],
  checkpoint: CheckpointContents | null,
  hasRing = false,
): ImageShape[] {
  const { colors: c } = box;
  const isUnsynced = checkpoint?.isUnsynced === true;
  const contents = checkpoint === null ? [] : listValueWordings(checkpoint.values, checkpoint.keyCount);
  const details = contents.length === 0 ? [] : [...contents, pluralize(checkpoint!.keyCount, 'key')];
  const wordings = hasTwoLines(box) ? titles : [...contents.map((values) => `${titles[0]}: ${values}`), ...titles];
  return [
    ...(hasRing ? [drawRing(box, c.ink2)] : []),
    drawEntryBox(box, c.ink2, isUnsynced),
    ...drawLabels(
      { ...box, fontSize: box.fontSize * 0.875 },
      { wordings, color: c.ink, isBold: true },
      details.some((detail) => fitsBox(box, detail)) ? { wordings: details, color: c.ink2 } : null,
    ),
  ];
}
