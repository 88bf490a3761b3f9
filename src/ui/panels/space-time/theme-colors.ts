// Resolves the CSS color tokens for canvas drawing, reflecting the current theme, contrast and forced colors.
import { themeColorsFromTokens, type ThemeColors } from '../../../core/view/drawing/colors.ts';

export function readThemeColors(element: Element): ThemeColors {
  const style = getComputedStyle(element);
  return themeColorsFromTokens((variable) => style.getPropertyValue(variable).trim());
}
