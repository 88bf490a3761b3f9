// Draws the rows of the clients' list: each command's name, its bar and a label, and below them the key to the bars.
import { isClient } from '../../../base/index.ts';
import { TIME_KINDS } from '../../metrics/command-times/time-segments.ts';
import { makeGroupShape, pathShape, rectShape, textShape, type ImageShape } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import type { BoardScene } from './board-scene.ts';
import { fittedText, type ClusterLayout } from './cluster-layout.ts';
import type { CommandRow, RowLabel } from './command-rows.ts';
import { hides } from './conclusions.ts';
import { findLogSubject } from './log-subject.ts';
import { drawBar, sizeParts, totalWidthOf, type BarScale, type SizedPart } from './time-bar.ts';

type NamedRow = CommandRow & { readonly name: string };

interface ListArea {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly pitch: number;
  readonly hasKeyRow: boolean;
}

interface Drawing {
  readonly shapes: readonly ImageShape[];
  readonly width: number;
}

interface PlacedRow {
  readonly row: NamedRow;
  readonly nameWidth: number;
  readonly bar: readonly SizedPart[];
  readonly label: RowLabel;
}

/** Sizes in multiples of the rows' text size. */
const GAP = 0.4;
const BAR_HEIGHT = 0.75;
const MIN_SYNC_WIDTH = 0.22;
const MIN_BAR_ROOM = 3;
const SYMBOL_WIDTH = 1.1;
/** The room for a short name and a time. The scale assumes it, so that the scale does not depend on the listed commands. */
const USUAL_TEXT_WIDTH = 6.5;
/** The longest bar without a break, in ordinary writes. */
const WRITES_PER_BAR = 3.8;
/** A label is shortened before its bar has less room than `preferred`. With less than `any`, a long bar would not look long. */
const MIN_WRITES_PER_BAR = { preferred: 2.8, any: 1.5 } as const;

const FADED_OPACITY = 0.25;

const textSizeOf = ({ minFontSize, fontSize }: ClusterLayout): number => Math.max(minFontSize, fontSize * 0.88);

/** A narrower list, as beside nine nodes, has only the labels. */
export const hasRoomForBars = (layout: ClusterLayout, width: number): boolean =>
  width >= textSizeOf(layout) * (USUAL_TEXT_WIDTH + MIN_BAR_ROOM);

const measureName = (name: string, size: number): number => estimateTextWidth(name, size) * BOLD_WIDTH_FACTOR + 1;

const measureLabel = ({ text, hasRetrySymbol = false }: RowLabel, size: number): number =>
  estimateTextWidth(text, size) + (hasRetrySymbol ? size * SYMBOL_WIDTH : 0);

/** The size at which to measure a row's label, which is bold in a harmed row. */
const labelSizeOf = ({ isHarmed }: CommandRow, size: number): number => (isHarmed ? size * BOLD_WIDTH_FACTOR : size);

/** Returns null if a row has no room for a bar. All bars start at one place, and a break ends them all at one length. */
function placeWithBars(scene: BoardScene, rows: readonly NamedRow[], width: number, size: number): PlacedRow[] | null {
  const writeWidth = Math.max(size, (width - size * USUAL_TEXT_WIDTH) / WRITES_PER_BAR);
  const scale: BarScale = { widthPerMicro: writeWidth / scene.frame.ordinaryWriteMicros, minSyncWidth: size * MIN_SYNC_WIDTH };
  const nameWidth = Math.max(...rows.map(({ name }) => measureName(name, size)));
  const roomBeside = (label: RowLabel): number => width - nameWidth - 2 * size * GAP - measureLabel(label, size);
  const labeled = rows.map((row) => {
    if (row.isHarmed) return { row, label: placeWithoutBar(row, width, size, nameWidth).label, limit: Infinity };
    const fullWidth = totalWidthOf(sizeParts(row.parts, scale));
    const wanted = Math.min(fullWidth, writeWidth * MIN_WRITES_PER_BAR.preferred);
    const label = row.labels.find((each) => roomBeside(each) >= wanted) ?? row.labels.at(-1)!;
    // The room of the symbol stays free, so that a long bar does not shrink at its first retry.
    const limit = roomBeside({ ...label, hasRetrySymbol: true });
    return { row, label, limit: fullWidth > limit ? limit : Infinity };
  });
  const maxWidth = Math.min(...labeled.map(({ limit }) => limit));
  if (maxWidth < writeWidth * MIN_WRITES_PER_BAR.any) return null;
  return labeled.map(({ row, label }) => ({ row, label, nameWidth, bar: sizeParts(row.parts, scale, maxWidth) }));
}

/** If the row is too narrow, the label shrinks to a sign before the command is truncated. */
function placeWithoutBar(row: NamedRow, width: number, size: number, wantedNameWidth = measureName(row.name, size)): PlacedRow {
  const nameWidth = Math.min(width - size * GAP - estimateTextWidth(row.sign, size), wantedNameWidth);
  const label = row.labelsWithoutBar.find((each) => measureLabel(each, labelSizeOf(row, size)) <= width - nameWidth - size * GAP) ?? {
    text: row.sign,
  };
  return { row, nameWidth, bar: [], label };
}

function placeRows(scene: BoardScene, layout: ClusterLayout, rows: readonly NamedRow[], width: number): PlacedRow[] {
  const size = textSizeOf(layout);
  if (hides(scene, 'outcomes'))
    return rows.map((row) => placeWithoutBar({ ...row, labelsWithoutBar: [], sign: '?', tone: 'ink2' }, width, size));
  const withBars = hasRoomForBars(layout, width) ? placeWithBars(scene, rows, width, size) : null;
  return withBars ?? rows.map((row) => placeWithoutBar(row, width, size));
}

/** Draws a circular arrow in a square of the given size. */
export const drawRetrySymbol = (x: number, y: number, size: number, stroke: string): ImageShape =>
  makeGroupShape(x, y, [pathShape('M16 12A6.2 6.2 0 1 1 15 6.2M15.8 2.5V7H11.3', { stroke, width: 1.9, round: true })], {
    scale: size / 20,
  });

/** A step has one subject. If that is a part of the log, and no message of a client, the bars are faded. */
function areBarsFaded(scene: BoardScene): boolean {
  const { step, highlight, isPrinted } = scene;
  if (step === null || isPrinted === true || (highlight?.clients.length ?? 0) > 0) return false;
  return findLogSubject(scene).slots.length > 0 && !(step.messages ?? []).some(({ from, to }) => isClient(from) || isClient(to));
}

function drawRow(scene: BoardScene, layout: ClusterLayout, placed: PlacedRow, left: number, y: number, size: number): Drawing {
  const { colors } = scene;
  const { row, nameWidth, bar, label } = placed;
  const barLeft = left + nameWidth + size * GAP;
  const labelLeft = bar.length === 0 ? barLeft : barLeft + totalWidthOf(bar) + size * GAP;
  const right = labelLeft + measureLabel(label, labelSizeOf(row, size));
  const isFaded = areBarsFaded(scene) && row.isHarmed !== true;
  const outline = { fill: colors.badSoft, stroke: colors.bad, width: size * 0.09 };
  const [nameInk, ink] = isFaded ? [colors.ink3, colors.ink3] : [colors.ink, colors[row.tone]];
  const barShapes = drawBar(colors, bar, barLeft, y, size * BAR_HEIGHT);
  const shapes = [
    ...(row.isHarmed ? [rectShape(left - size * 0.25, y - size * 0.62, right - left + size * 0.5, size * 1.24, size * 0.3, outline)] : []),
    fittedText(layout, { x: left + nameWidth / 2, y, w: nameWidth }, row.name, size, nameInk, {
      weight: isFaded ? 400 : 600,
      anchor: 'start',
    }),
    ...(isFaded ? [makeGroupShape(0, 0, barShapes, { opacity: FADED_OPACITY })] : barShapes),
    textShape(labelLeft, y + size * 0.35, label.text, size, ink, { weight: row.isHarmed ? 600 : 400 }),
    ...(label.hasRetrySymbol === true ? [drawRetrySymbol(right - size, y - size / 2, size, ink)] : []),
  ];
  return { shapes, width: right - left };
}

/** Names the kinds of time that the bars show. If they do not all fit, the first ones are left out. */
function drawKey({ colors }: BoardScene, rows: readonly PlacedRow[], area: ListArea, size: number): Drawing | null {
  const swatch = size * 0.7;
  const measure = (kind: string): number => swatch + estimateTextWidth(kind, size) + size * 0.9;
  const measureAll = (kinds: readonly string[]): number => kinds.reduce((sum, kind) => sum + measure(kind), 0);
  const noticeable = rows.flatMap(({ bar }) => bar).filter(({ width }) => width >= size * MIN_SYNC_WIDTH);
  // Only a long wait for a reply adds to the key, so that the key stays still during an ordinary write.
  const drawn = new Set(noticeable.map(({ kind, isBroken }) => (kind === 'pending' && isBroken ? 'waiting' : kind)));
  const kinds = TIME_KINDS.filter((kind) => drawn.has(kind));
  while (measureAll(kinds) - size * 0.6 > area.width) kinds.shift();
  if (kinds.length === 0) return null;
  const y = area.top + (rows.length + 0.5) * area.pitch;
  const shapes = kinds.flatMap((kind, i) => {
    const x = area.left + measureAll(kinds.slice(0, i));
    return [
      ...drawBar(colors, [{ kind, width: swatch, isBroken: false }], x, y, swatch),
      textShape(x + swatch + size * 0.3, y + size * 0.35, kind, size, colors.ink3, { weight: 400 }),
    ];
  });
  return { shapes, width: measureAll(kinds) - size * 0.6 };
}

/** `rowCount` includes the key. */
export function drawCommandRows(
  scene: BoardScene,
  layout: ClusterLayout,
  rows: readonly NamedRow[],
  area: ListArea,
): Drawing & { readonly rowCount: number } {
  const size = textSizeOf(layout);
  const placed = placeRows(scene, layout, rows, area.width);
  const key = area.hasKeyRow ? drawKey(scene, placed, area, layout.minFontSize) : null;
  const lines = placed.map((row, i) => drawRow(scene, layout, row, area.left, area.top + (i + 0.5) * area.pitch, size));
  if (key !== null) lines.push(key);
  return { shapes: lines.flatMap(({ shapes }) => shapes), width: Math.max(0, ...lines.map(({ width }) => width)), rowCount: lines.length };
}
