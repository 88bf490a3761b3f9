// Draws the legends of exported images. Each legend lists only the symbols that its kind of image can contain.
import type { LogCellState } from '../frame.ts';
import { messageShapeLabel, MESSAGE_SHAPES, legendShapePath } from '../palette.ts';
import type { ProtocolUiStrings } from '../../narration/protocol-texts.ts';
import { cellStateLabel } from '../describe-log.ts';
import { logCellStyle } from './cell-shapes.ts';
import type { ThemeColors } from './colors.ts';
import { estimateTextWidth } from './text-width.ts';
import {
  makeGroupShape,
  lineShape,
  pathShape,
  rectShape,
  textShape,
  type ShapeStyle,
  type ImageShape,
  type ShapesWithHeight,
} from './shapes.ts';

interface LegendEntry {
  readonly sign: readonly ImageShape[];
  /** Width of the legend entry's symbol. */
  readonly width: number;
  readonly label: string;
}

const textEntry = (label: string): LegendEntry => ({ sign: [], width: 0, label });

const SIGN_GAP = 0.45;
const ENTRY_GAP = 1.15;

/** Lays out entries left to right with line wrapping. Returns the shapes and their total height. */
function layoutEntries(entries: readonly LegendEntry[], size: number, width: number, c: ThemeColors): ShapesWithHeight {
  const shapes: ImageShape[] = [];
  let [x, y] = [0, 0];
  for (const e of entries) {
    const entryWidth = e.width + (e.width > 0 ? SIGN_GAP * size : 0) + estimateTextWidth(e.label, size);
    if (x > 0 && x + entryWidth > width) [x, y] = [0, y + size * 1.75];
    if (e.sign.length > 0) shapes.push(makeGroupShape(x, y + size * 0.6, e.sign));
    shapes.push(textShape(x + entryWidth - estimateTextWidth(e.label, size), y + size * 0.95, e.label, size, c.ink3));
    x += entryWidth + ENTRY_GAP * size;
  }
  return { shapes, height: y + size * 1.2 };
}

export function drawMessageLegend(size: number, width: number, c: ThemeColors, t: ProtocolUiStrings): ShapesWithHeight {
  const r = size * 0.4;
  const shapes = MESSAGE_SHAPES.map((shape): LegendEntry => {
    const wide = shape === 'client' ? r * 3 : r * 2.2;
    const symbol = pathShape(legendShapePath(shape, r), { stroke: c.ink3, width: 1.6 });
    return { sign: [makeGroupShape(wide / 2, 0, [symbol])], width: wide, label: messageShapeLabel(shape, t) };
  });
  return layoutEntries([...shapes, textEntry('hollow: request, filled: reply'), textEntry(t.colorLegend)], size, width, c);
}

const LEGEND_STATES = ['written', 'voted', 'chosen', 'applied'] as const;

export function drawCellLegend(size: number, width: number, folded: boolean, c: ThemeColors, t: ProtocolUiStrings): ShapesWithHeight {
  const side = size * 0.95;
  const raised = (shapes: readonly ImageShape[]): ImageShape[] => [makeGroupShape(0, -side / 2, shapes)];
  const swatch = (state: LogCellState): ImageShape[] =>
    raised([rectShape(0, 0, side, side, side * 0.22, logCellStyle(state, c.ink2, c, 0.22))]);
  const entries = LEGEND_STATES.map((state): LegendEntry => ({ sign: swatch(state), width: side, label: cellStateLabel(state, t) }));
  if (folded) entries.push({ sign: swatch('folded'), width: side, label: `in a ${t.checkpoint}` });
  entries.push(
    { sign: raised([lineShape(1, 0, 1, side, { stroke: c.ink2, width: 2 })]), width: 2, label: 'commit index' },
    { sign: raised([rectShape(0, 0, side, side, side * 0.2, { fill: c.sunken, stroke: c.line, width: 1 })]), width: side, label: 'window' },
  );
  return layoutEntries(entries, size, width, c);
}

/** Draws the legend of the space-time diagram, with the same labels as the page. */
export function drawDiagramLegend(size: number, width: number, c: ThemeColors, t: ProtocolUiStrings): ShapesWithHeight {
  const w = size * 1.5;
  const band = (h: number, style: ShapeStyle): readonly ImageShape[] => [rectShape(0, -h / 2, w, h, 0, style)];
  const applied = `${t.slot} applied`;
  const signs: readonly (readonly [readonly ImageShape[], string])[] = [
    [[lineShape(0, 0, w, 0, { stroke: c.ink2, width: 1.5, dash: [4, 3] })], 'request'],
    [[lineShape(0, 0, w, 0, { stroke: c.ink2, width: 1.5 })], 'reply'],
    [band(size * 0.6, { fill: c.ink2 }), 'leader'],
    [band(size * 0.6, { fill: c.ink2, opacity: 0.34 }), 'known leader'],
    [band(size * 0.4, { stroke: c.ink3, width: 1, dash: [2, 1.5] }), 'unsynced'],
    [band(size * 0.4, { fill: c.ink3 }), 'fsync'],
    [[rectShape(0, -size / 2, size, size, 2, { fill: c.ink2 })], applied],
  ];
  const entries = signs.map(([sign, words]): LegendEntry => ({ sign, width: words === applied ? size : w, label: words }));
  return layoutEntries([...entries, textEntry(t.colorLegend)], size, width, c);
}
