// Lists the URLs of the page's Latin fonts, so that a worker can draw with the same fonts. They are read from the style sheets to keep a
// single definition.
import type { FontSource } from '../job/export-types.ts';

const CSS_URL = /url\((["']?)(.*?)\1\)/;
const LETTER_A = 0x61;

/** Whether a `unicode-range` has the Latin letters. A question mark in it stands for any digit. */
export const coversLatin = (unicodeRange: string): boolean =>
  [...unicodeRange.matchAll(/U\+([\dA-F?]+)(?:-([\dA-F]+))?/gi)].some(
    ([, first = '', last = first]) =>
      parseInt(first.replaceAll('?', '0'), 16) <= LETTER_A && LETTER_A <= parseInt(last.replaceAll('?', 'F'), 16),
  );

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
  if (url === undefined || (range !== '' && !coversLatin(range))) return [];
  const family = style.getPropertyValue('font-family').replaceAll(/["']/g, '');
  return [{ family, weight: style.getPropertyValue('font-weight') || '400', address: new URL(url, base).href }];
}
