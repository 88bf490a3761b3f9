// Automatic layout checks: text that is clipped, overlapping, outside the window or too small for presenter mode, plus axe rules such as
// contrast and keyboard scrolling. Everything else needs visual review.
import type { Page } from '@playwright/test';
import { findLayoutProblems } from '../../../e2e/support/mobile-layout-checks.ts';
import { findAxeViolations } from '../axe.ts';
import { PHONE_SCREENS, type ScreenshotVariant } from './variants.ts';

/** Minimum font size in presenter mode at 1920 × 1080. */
const MIN_PRESENTER_FONT_PX = 17.9;
const AXE_RULES = ['color-contrast', 'scrollable-region-focusable', 'target-size', 'aria-hidden-focus', 'label', 'button-name'];

/** The axe accessibility checker is slow and hardly varies within a theme, so it runs only on these screen and theme variants. */
const AXE_VARIANTS: readonly string[] = ['desk-light', 'desk-dark', 'phone-light'];

/** Returns a message for each problem, naming the affected element. */
export async function checkPageLayout(page: Page, form: ScreenshotVariant): Promise<string[]> {
  const problems = await page.evaluate(findTextProblems, form.screen === 'hall' ? MIN_PRESENTER_FONT_PX : 0);
  if (PHONE_SCREENS.includes(form.screen)) problems.push(...(await findLayoutProblems(page)));
  if (!AXE_VARIANTS.includes(form.name)) return problems;
  const violations = await findAxeViolations(page, 'html', AXE_RULES);
  return [
    ...problems,
    ...violations.flatMap((v) => v.nodes.map((n) => `${v.id}: ${n.target.join(' ')} ${n.any[0]?.message ?? ''}`.trim())),
  ];
}

/** Runs in the browser, so it cannot use variables from this module. */
function findTextProblems(minFontPx: number): string[] {
  interface TextBox {
    readonly element: Element;
    readonly words: string;
    readonly layer: Element | null;
    readonly box: DOMRect;
  }
  const found = new Set<string>();
  const [width, height] = [innerWidth, innerHeight];
  const nameOf = (e: Element): string => `${e.tagName.toLowerCase()}.${(e.getAttribute('class') ?? '').split(' ')[0]}`;
  if (document.documentElement.scrollWidth > width) found.add(`wide: the page is ${document.documentElement.scrollWidth} wide`);

  /** The part of a box that is not scrolled or clipped away, or null if none is visible. */
  const visibleRectOf = (element: Element, box: DOMRect): DOMRect | null => {
    let [l, t, r, b] = [box.left, box.top, box.right, box.bottom];
    for (let e: Element | null = element; e !== null; e = e.parentElement) {
      if (getComputedStyle(e).clipPath === 'inset(50%)') return null;
      if (getComputedStyle(e).overflow === 'visible' || e === document.body || e === document.documentElement) continue;
      const c = e.getBoundingClientRect();
      [l, t, r, b] = [Math.max(l, c.left), Math.max(t, c.top), Math.min(r, c.right), Math.min(b, c.bottom)];
    }
    return r - l < 1 || b - t < 1 ? null : new DOMRect(l, t, r - l, b - t);
  };
  const sizeOf = (e: Element): number => {
    const scale = e instanceof SVGGraphicsElement ? (e.getScreenCTM()?.a ?? 1) : 1;
    return parseFloat(getComputedStyle(e).fontSize) * scale;
  };

  const texts: TextBox[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const words = walker.currentNode.textContent!.trim();
    const element = walker.currentNode.parentElement!;
    if (words === '' || element.closest('.unseen, .shell-skips, script, style, noscript') !== null) continue;
    if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
    const range = document.createRange();
    range.selectNodeContents(walker.currentNode);
    for (const rect of range.getClientRects()) {
      const box = visibleRectOf(element, rect);
      if (box === null || box.width < 2 || box.height < 2) continue;
      const layer = element.closest(
        '[role=dialog], [role=menu], [role=listbox], .guided-rule, [data-sheet], [role=tooltip], .log-targets, .drawer, .controls-new, .drop-zone',
      );
      texts.push({ element, words: words.slice(0, 40), layer, box });
      if (box.left < -1 || box.top < -1 || box.right > width + 1 || box.bottom > height + 1)
        found.add(`outside: ${nameOf(element)} “${words.slice(0, 40)}”`);
    }
    // An export preview is an image, so its text may be small.
    if (minFontPx > 0 && element.closest('.export-preview') === null && sizeOf(element) < minFontPx)
      found.add(`small: ${sizeOf(element).toFixed(1)} px ${nameOf(element)} “${words.slice(0, 30)}”`);
  }

  for (const e of document.querySelectorAll('body *')) {
    // Legends intentionally show only as much as fits.
    if (e.closest('.unseen, svg, .log-readout, .space-time-legend') !== null || !e.checkVisibility()) continue;
    const style = getComputedStyle(e);
    const cutX = ['hidden', 'clip'].includes(style.overflowX) && e.scrollWidth > e.clientWidth + 1;
    const cutY = ['hidden', 'clip'].includes(style.overflowY) && e.scrollHeight > e.clientHeight + 2;
    if (e.clientWidth < 2 || e.clientHeight < 2 || (!cutX && !cutY) || (e.textContent ?? '').trim() === '') continue;
    const shortened = style.textOverflow === 'ellipsis' || style.webkitLineClamp !== 'none';
    const by = `${e.clientWidth} × ${e.clientHeight} of ${e.scrollWidth} × ${e.scrollHeight}`;
    found.add(`${shortened ? 'shortened' : 'cut'}: ${nameOf(e)} ${by} “${(e.textContent ?? '').trim().slice(0, 50)}”`);
  }

  const overlaps = (a: DOMRect, b: DOMRect): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 3 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 4;
  const mustNotOverlap = (e: Element): boolean => e.closest('.log-targets, .board-traffic') === null;
  for (const [i, a] of texts.entries())
    for (const b of texts.slice(i + 1))
      if (
        a.element !== b.element &&
        a.layer === b.layer &&
        mustNotOverlap(a.element) &&
        mustNotOverlap(b.element) &&
        overlaps(a.box, b.box)
      )
        found.add(`overlap: ${nameOf(a.element)} “${a.words}” and ${nameOf(b.element)} “${b.words}”`);
  return [...found];
}
