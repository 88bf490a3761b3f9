// Automated layout checks for phones and tablets: overlapping cards, overflow, and text or touch targets that are too small.
import type { Page } from '@playwright/test';

/** Waits for the layout to settle, then returns a description of each problem found. */
export async function faults(page: Page): Promise<string[]> {
  await page.evaluate(async () => {
    for (let i = 0; i < 3; i++) await new Promise((done) => requestAnimationFrame(done));
  });
  return page.evaluate(look);
}

/** Runs in the page. */
function look(): string[] {
  const LEAST_TARGET = 40;
  const LEAST_TEXT = 12;
  // Safari zooms in when a field with a smaller font gets focus.
  const LEAST_FIELD = 16;
  // Six lines of text.
  const LEAST_LESSON = 132;
  // Elements in data visualizations are exempt, because lists and buttons offer the same actions.
  const DATA = '.stage-picture, .timeline, .log-grid, .events-rows, .space-time, .unseen, .shell-skips';
  // These elements scroll horizontally by design.
  const SIDEWAYS = '.events-topics, .grades-table';
  const found = new Set<string>();
  const nameOf = (e: Element): string => (e.getAttribute('aria-label') ?? e.textContent ?? '').trim().slice(0, 40);
  const shown = (e: Element): boolean => e.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  const front = document.querySelector('.kit-dialog') ?? document.body;
  if (document.documentElement.scrollWidth > innerWidth) found.add(`the page is ${document.documentElement.scrollWidth} px wide`);

  const body = front.querySelector('.stage-body')?.getBoundingClientRect();
  const cards = [...front.querySelectorAll('.stage-node-ground, .stage-client > rect')].map((e) => ({
    name: nameOf(e.parentElement!),
    box: e.getBoundingClientRect(),
  }));
  for (const [i, a] of cards.entries()) {
    if (body !== undefined && (a.box.left < body.left - 1 || a.box.right > body.right + 1 || a.box.bottom > body.bottom + 1))
      found.add(`${a.name} lies outside of the stage`);
    for (const b of cards.slice(i + 1)) {
      const across = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left);
      const down = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top);
      if (across > 1 && down > 1) found.add(`${a.name} and ${b.name} overlap`);
    }
  }

  for (const e of front.querySelectorAll('button, input, select, textarea, [role=tab], [role=radio], [role=switch]')) {
    if (e.closest(DATA) !== null || e.ariaHidden === 'true' || !shown(e)) continue;
    if (
      e instanceof HTMLButtonElement &&
      e.innerText.trim() === '' &&
      e.labels.length === 0 &&
      !e.matches('[aria-label], [aria-labelledby]')
    )
      found.add(`a button has no name (${nameOf(e) || e.className})`);
    // The touch target includes a checkbox's label and a switch's `::before` overlay.
    const box = ((e.matches('[type=checkbox], [type=radio]') ? e.closest('label') : null) ?? e).getBoundingClientRect();
    const area = getComputedStyle(e, '::before');
    const { left, right } = box;
    const width = Math.max(box.width, parseFloat(area.width) || 0);
    const height = Math.max(box.height, parseFloat(area.height) || 0);
    if ((left < -1 || right > innerWidth + 1) && e.closest(SIDEWAYS) === null) found.add(`${nameOf(e)} is cut off`);
    if (Math.min(width, height) < LEAST_TARGET - 0.5) found.add(`${nameOf(e)} is ${Math.round(width)} × ${Math.round(height)} px`);
  }

  for (const e of front.querySelectorAll('textarea, select, input:not([type=checkbox], [type=radio], [type=range], [type=file])')) {
    const size = parseFloat(getComputedStyle(e).fontSize);
    if (shown(e) && size < LEAST_FIELD) found.add(`the field “${nameOf(e)}” has letters of ${size} px`);
  }

  for (const e of front.querySelectorAll('.phone-tabs :is(.events-filter, .inspector > .kit-panel-head > h2)')) {
    const [tabs, box] = [e.closest('.phone-tabs')!.querySelector('.phone-tablist')!.getBoundingClientRect(), e.getBoundingClientRect()];
    if (box.left < tabs.right - 1 && box.top < tabs.bottom) found.add(`the tabs cover ${e.className || nameOf(e)}`);
  }

  const lesson = document.querySelector('.lesson-body');
  if (lesson !== null && shown(lesson) && lesson.clientHeight < LEAST_LESSON) found.add(`the lesson’s text has ${lesson.clientHeight} px`);
  for (const e of front.querySelectorAll('.rail-button'))
    if (e.scrollWidth > e.clientWidth) found.add(`${nameOf(e)} is wider than its button`);

  const walker = document.createTreeWalker(front, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const element = walker.currentNode.parentElement!;
    const words = walker.currentNode.textContent!.trim();
    if (words === '' || element.closest('.unseen, .shell-skips, .log-probe, script, style, noscript') !== null || !shown(element)) continue;
    const size = parseFloat(getComputedStyle(element).fontSize);
    if (size < LEAST_TEXT - 0.1) found.add(`“${words.slice(0, 30)}” is ${size.toFixed(1)} px high`);
  }
  for (const e of front.querySelectorAll('.clock-time, .shell-world-title')) {
    const { left, right, width } = e.getBoundingClientRect();
    if (shown(e) && (left < 0 || right > innerWidth || width < 30)) found.add(`${e.className} is cut off`);
  }
  return [...found];
}
