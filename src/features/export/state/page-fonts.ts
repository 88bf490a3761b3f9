// Lists the URLs of the page's Latin fonts, so that a worker can draw with the same fonts. They are read from the style sheets to keep a
// single definition.
import type { FontSource } from '../job/export-types.ts';

/** Matches the `unicode-range` of the first 256 code points, in any notation that a build may produce. */
const LATIN_RANGE = /U\+(0{1,4}-0{0,2}FF|\?\?)/i;
const CSS_URL = /url\((["']?)(.*?)\1\)/;

export function listPageFonts(): FontSource[] {
  return [...document.styleSheets].flatMap((sheet) => rulesOf(sheet).flatMap((rule) => fontOf(rule, sheet.href ?? document.baseURI)));
}

/** Returns no rules for a cross-origin style sheet, which cannot be read. */
function rulesOf(sheet: CSSStyleSheet): CSSRule[] {
  try {
    return [...sheet.cssRules];
  } catch {
    return [];
  }
}

function fontOf(rule: CSSRule, base: string): FontSource[] {
  if (!(rule instanceof CSSFontFaceRule)) return [];
  const { style } = rule;
  const range = style.getPropertyValue('unicode-range');
  const url = CSS_URL.exec(style.getPropertyValue('src'))?.[2];
  if (url === undefined || (range !== '' && !LATIN_RANGE.test(range))) return [];
  const family = style.getPropertyValue('font-family').replaceAll(/["']/g, '');
  return [{ family, weight: style.getPropertyValue('font-weight') || '400', address: new URL(url, base).href }];
}
