// Draws the legends of exported images. Each legend lists only the symbols that its kind of image can contain.
import type { Terms } from '../../sim/terms.ts';
import { SHAPE_NAMES, SHAPES, shapeOutline } from '../palette.ts';
import { signOf } from './cell-marks.ts';
import type { Colours } from './colours.ts';
import { group, line, path, rect, text, textWidth, type Look, type Mark } from './marks.ts';

interface Entry {
  readonly sign: readonly Mark[];
  /** Width of the symbol. */
  readonly width: number;
  readonly words: string;
}

const SIGN_GAP = 0.45;
const ENTRY_GAP = 1.15;

/** Lays out entries left to right with line wrapping. Returns the shapes and their total height. */
function flow(entries: readonly Entry[], size: number, width: number, c: Colours): { readonly marks: Mark[]; readonly height: number } {
  const marks: Mark[] = [];
  let [x, y] = [0, 0];
  for (const e of entries) {
    const whole = e.width + (e.width > 0 ? SIGN_GAP * size : 0) + textWidth(e.words, size);
    if (x > 0 && x + whole > width) [x, y] = [0, y + size * 1.75];
    if (e.sign.length > 0) marks.push(group(x, y + size * 0.6, e.sign));
    marks.push(text(x + whole - textWidth(e.words, size), y + size * 0.95, e.words, size, c.ink3));
    x += whole + ENTRY_GAP * size;
  }
  return { marks, height: y + size * 1.2 };
}

export function shapeLegend(size: number, width: number, c: Colours, t: Terms): { readonly marks: Mark[]; readonly height: number } {
  const r = size * 0.4;
  const shapes = SHAPES.map((shape): Entry => {
    const wide = shape === 'client' ? r * 3 : r * 2.2;
    const d = shapeOutline(shape, shape === 'heartbeat' ? r * 1.2 : r);
    return { sign: [group(wide / 2, 0, [path(d, { stroke: c.ink3, width: 1.6 })])], width: wide, words: t(SHAPE_NAMES[shape]) };
  });
  return flow(
    [...shapes, { sign: [], width: 0, words: 'hollow asks, filled answers' }, { sign: [], width: 0, words: t('colour: whose ballot') }],
    size,
    width,
    c,
  );
}

const SIGNS = ['written', 'voted', 'chosen', 'applied'] as const;

export function cellLegend(
  size: number,
  width: number,
  folded: boolean,
  c: Colours,
  t: Terms,
): { readonly marks: Mark[]; readonly height: number } {
  const side = size * 0.95;
  const raised = (marks: readonly Mark[]): Mark[] => [group(0, -side / 2, marks)];
  const states = SIGNS.map((state): Entry => ({ sign: raised([signOf(state, side, c)]), width: side, words: t(state) }));
  if (folded) states.push({ sign: raised([signOf('folded', side, c)]), width: side, words: t('under a checkpoint') });
  return flow(
    [
      ...states,
      { sign: raised([line(1, 0, 1, side, { stroke: c.ink2, width: 2 })]), width: 2, words: 'commit index' },
      { sign: raised([rect(0, 0, side, side, side * 0.2, { fill: c.sunken, stroke: c.line, width: 1 })]), width: side, words: 'window' },
    ],
    size,
    width,
    c,
  );
}

/** Draws the legend of the space-time diagram, with the same labels as the page. */
export function diagramLegend(size: number, width: number, c: Colours, t: Terms): { readonly marks: Mark[]; readonly height: number } {
  const w = size * 1.5;
  const band = (h: number, look: Look): readonly Mark[] => [rect(0, -h / 2, w, h, 0, look)];
  const signs: readonly (readonly [readonly Mark[], string])[] = [
    [[line(0, 0, w, 0, { stroke: c.ink2, width: 1.5, dash: [4, 3] })], 'question'],
    [[line(0, 0, w, 0, { stroke: c.ink2, width: 1.5 })], 'answer'],
    [band(size * 0.6, { fill: c.ink2 }), 'leads'],
    [band(size * 0.6, { fill: c.ink2, opacity: 0.34 }), 'believes so'],
    [band(size * 0.4, { stroke: c.ink3, width: 1, dash: [2, 1.5] }), 'written'],
    [band(size * 0.4, { fill: c.ink3 }), 'sync'],
    [[rect(0, -size / 2, size, size, 2, { fill: c.ink2 })], 'slot applied'],
  ];
  const entries = signs.map(([sign, words]): Entry => ({ sign, width: words === 'slot applied' ? size : w, words: t(words) }));
  return flow([...entries, { sign: [], width: 0, words: t('colour: whose ballot') }], size, width, c);
}
