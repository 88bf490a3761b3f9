// Automated layout checks for phones and tablets: overlapping cards, overflow, and text or touch targets that are too small.
import type { Page } from '@playwright/test';

/** Waits for the layout to settle, then returns a description of each problem found. */
export async function findLayoutProblems(page: Page): Promise<string[]> {
  await page.evaluate(async () => {
    for (let i = 0; i < 3; i++) await new Promise((done) => requestAnimationFrame(done));
  });
  return page.evaluate(inspectLayout);
}

/** Evaluated in the browser, so this function must be self-contained. */
function inspectLayout(): string[] {
  const MIN_TARGET_PX = 40;
  const MIN_FONT_PX = 12;
  // The board of the guided view, and the log during a question, shrink to fit instead of scrolling.
  const MIN_FITTED_FONT_PX = 8;
  // Safari zooms in when a field with a smaller font gets focus.
  const MIN_FIELD_FONT_PX = 16;
  // The lesson panel must fit six lines of text.
  const MIN_LESSON_HEIGHT_PX = 132;
  // Visualizations are exempt from the size checks, because lists and buttons offer the same actions.
  const EXEMPT_SELECTOR = '.board, .board-traffic, .timeline, .log-box, .events-rows, .space-time, .step-markers, .unseen, .shell-skips';
  // These elements scroll horizontally by design.
  const SCROLLS_HORIZONTALLY = '.events-topics, .grades-table';
  const problems = new Set<string>();
  const nameOf = (e: Element): string => (e.getAttribute('aria-label') ?? e.textContent ?? '').trim().slice(0, 40);
  const isVisible = (e: Element): boolean => e.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  const root = document.querySelector('.kit-dialog') ?? document.body;
  if (document.documentElement.scrollWidth > innerWidth) problems.add(`the page is ${document.documentElement.scrollWidth} px wide`);

  const body = root.querySelector('.cluster-body')?.getBoundingClientRect();
  const cards = [...root.querySelectorAll('.cluster-body :is([data-card], [data-client])')].map((e) => ({
    name: nameOf(e),
    box: e.getBoundingClientRect(),
  }));
  for (const [i, a] of cards.entries()) {
    if (body !== undefined && (a.box.left < body.left - 1 || a.box.right > body.right + 1 || a.box.bottom > body.bottom + 1))
      problems.add(`${a.name} lies outside of the panel`);
    for (const b of cards.slice(i + 1)) {
      const overlapX = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left);
      const overlapY = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top);
      if (overlapX > 1 && overlapY > 1) problems.add(`${a.name} and ${b.name} overlap`);
    }
  }

  for (const e of root.querySelectorAll('button, input, select, textarea, [role=tab], [role=radio], [role=switch]')) {
    if (e.closest(EXEMPT_SELECTOR) !== null || e.ariaHidden === 'true' || !isVisible(e)) continue;
    if (
      e instanceof HTMLButtonElement &&
      e.innerText.trim() === '' &&
      e.labels.length === 0 &&
      !e.matches('[aria-label], [aria-labelledby]')
    )
      problems.add(`a button has no name (${nameOf(e) || e.className})`);
    // The touch target includes a checkbox's label and a switch's `::before` overlay.
    const box = ((e.matches('[type=checkbox], [type=radio]') ? e.closest('label') : null) ?? e).getBoundingClientRect();
    const area = getComputedStyle(e, '::before');
    const { left, right } = box;
    const width = Math.max(box.width, parseFloat(area.width) || 0);
    const height = Math.max(box.height, parseFloat(area.height) || 0);
    if ((left < -1 || right > innerWidth + 1) && e.closest(SCROLLS_HORIZONTALLY) === null) problems.add(`${nameOf(e)} is cut off`);
    if (Math.min(width, height) < MIN_TARGET_PX - 0.5) problems.add(`${nameOf(e)} is ${Math.round(width)} × ${Math.round(height)} px`);
  }

  for (const e of root.querySelectorAll('textarea, select, input:not([type=checkbox], [type=radio], [type=range], [type=file])')) {
    const size = parseFloat(getComputedStyle(e).fontSize);
    if (isVisible(e) && size < MIN_FIELD_FONT_PX) problems.add(`the field “${nameOf(e)}” has letters of ${size} px`);
  }

  for (const e of root.querySelectorAll('.phone-tabs :is(.events-filter, .inspector > .kit-panel-head > h2)')) {
    const [tabs, box] = [e.closest('.phone-tabs')!.querySelector('.phone-tablist')!.getBoundingClientRect(), e.getBoundingClientRect()];
    if (box.left < tabs.right - 1 && box.top < tabs.bottom) problems.add(`the tabs cover ${e.className || nameOf(e)}`);
  }

  const lesson = document.querySelector('.lesson-body');
  if (lesson !== null && isVisible(lesson) && lesson.clientHeight < MIN_LESSON_HEIGHT_PX)
    problems.add(`the lesson’s text has ${lesson.clientHeight} px`);
  for (const e of root.querySelectorAll('.shell-menus > button'))
    if (e.scrollWidth > e.clientWidth) problems.add(`${nameOf(e)} is wider than its button`);

  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const element = walker.currentNode.parentElement!;
    const text = walker.currentNode.textContent!.trim();
    if (text === '' || element.closest('.unseen, .shell-skips, .log-probe, script, style, noscript') !== null || !isVisible(element))
      continue;
    const size = parseFloat(getComputedStyle(element).fontSize);
    const minimum = element.closest('.guided .board, .log-question .board') === null ? MIN_FONT_PX : MIN_FITTED_FONT_PX;
    if (size < minimum - 0.1) problems.add(`“${text.slice(0, 30)}” is ${size.toFixed(1)} px high`);
  }
  for (const e of root.querySelectorAll('.clock-time, .shell-run-title')) {
    const { left, right, width } = e.getBoundingClientRect();
    if (isVisible(e) && (left < 0 || right > innerWidth || width < 30)) problems.add(`${e.className} is cut off`);
  }
  return [...problems];
}
