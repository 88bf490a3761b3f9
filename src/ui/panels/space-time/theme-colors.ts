// Resolves the CSS color tokens for canvas drawing, reflecting the current theme, contrast and forced colors.
import type { ThemeColors } from '../../../core/view/picture/colors.ts';

const NODE_COLOR_COUNT = 9;

export function readThemeColors(element: Element): ThemeColors {
  const style = getComputedStyle(element);
  const readToken = (token: string): string => style.getPropertyValue(`--${token}`).trim();
  return {
    surface: readToken('surface'),
    raised: readToken('raised'),
    sunken: readToken('sunken'),
    line: readToken('line'),
    lineSoft: readToken('line-soft'),
    lineStrong: readToken('line-strong'),
    cell: readToken('cell'),
    ink: readToken('ink'),
    ink2: readToken('ink-2'),
    ink3: readToken('ink-3'),
    ok: readToken('ok'),
    warn: readToken('warn'),
    bad: readToken('bad'),
    badSoft: readToken('bad-soft'),
    nodes: Array.from({ length: NODE_COLOR_COUNT }, (_, i) => readToken(`n${i + 1}`)),
    onNode: readToken('on-node'),
  };
}
