// Resolves the CSS color tokens for canvas drawing, reflecting the current theme, contrast and forced colors.
import type { Colours } from '../../../core/view/picture/colours.ts';

const NODE_COLOURS = 9;

export function readColours(element: Element): Colours {
  const style = getComputedStyle(element);
  const of = (token: string): string => style.getPropertyValue(`--${token}`).trim();
  return {
    surface: of('surface'),
    raised: of('raised'),
    sunken: of('sunken'),
    line: of('line'),
    lineSoft: of('line-soft'),
    lineStrong: of('line-strong'),
    cell: of('cell'),
    ink: of('ink'),
    ink2: of('ink-2'),
    ink3: of('ink-3'),
    ok: of('ok'),
    warn: of('warn'),
    bad: of('bad'),
    badSoft: of('bad-soft'),
    nodes: Array.from({ length: NODE_COLOURS }, (_, i) => of(`n${i + 1}`)),
    onNode: of('on-node'),
  };
}
