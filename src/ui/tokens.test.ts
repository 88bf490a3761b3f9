// Exported images cannot use the stylesheets, so their hard-coded colors must match the tokens.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { THEME_COLORS, type ImageTheme, type ThemeColors } from '../core/view/drawing/colors.ts';

describe('colors of exported images', () => {
  it('match the CSS tokens', () => {
    const css = readFileSync(new URL('./tokens.css', import.meta.url), 'utf8');
    const blocks: Record<ImageTheme, string> = { light: css.split(':root {')[1]!, dark: css.split("[data-theme='dark'] {")[1]! };
    for (const theme of ['light', 'dark'] as const) {
      const token = (name: string): string => new RegExp(`--${name}: (#[0-9a-f]{6});`).exec(blocks[theme])![1]!;
      const { nodes, ...rest } = THEME_COLORS[theme];
      for (const [name, value] of Object.entries(rest as Omit<ThemeColors, 'nodes'>))
        expect(value, name).toBe(token(name.replace(/([A-Z2-3])/g, (c) => `-${c.toLowerCase()}`)));
      expect(nodes).toEqual(nodes.map((_, i) => token(`n${i + 1}`)));
    }
  });
});
