// A notice is whole, and covers nothing.
import { expect, test } from '../support/lab.ts';

test.use({ storageState: { cookies: [], origins: [] } });

/** Runs in the page. Names each text or control that the notice overlaps, and says if the notice's own content does not fit. */
function listNoticeProblems(notice: HTMLElement): string[] {
  const box = notice.getBoundingClientRect();
  const overlaps = (other: DOMRect): boolean =>
    Math.min(box.right, other.right) > Math.max(box.left, other.left) && Math.min(box.bottom, other.bottom) > Math.max(box.top, other.top);
  const covered = [...document.querySelectorAll('.shell :is(.shell-run-title, button, main)')].filter(
    (e) => !notice.contains(e) && overlaps(e.getBoundingClientRect()),
  );
  const isCutOff = [notice, ...notice.querySelectorAll('div')].some(
    (e) => e.scrollHeight > e.clientHeight + 1 || e.scrollWidth > e.clientWidth,
  );
  return [...covered.map((e) => e.className), ...(isCutOff ? ['cut off'] : [])];
}

for (const view of ['the guided view', 'All panels', 'an embed'])
  test(`in ${view}, a long notice is whole and covers nothing at any size`, async ({ lab, page }) => {
    await lab.open(view === 'an embed' ? '#embed' : '');
    if (view === 'All panels') await lab.showAllPanels();
    // An error stays until it is dismissed.
    await page.goto(`#lesson=${'long-name-'.repeat(6)}${view === 'an embed' ? '&embed' : ''}`);
    const notice = lab.notice('Lesson not found');
    for (const [width, height] of [
      [1920, 1080],
      [1366, 650],
      [1024, 768],
      [768, 1024],
      [844, 390],
      [390, 664],
      [320, 568],
    ] as const) {
      await page.setViewportSize({ width, height });
      await expect(notice).toBeInViewport({ ratio: 1 });
      await expect.poll(() => notice.evaluate(listNoticeProblems), `${width} × ${height}`).toEqual([]);
    }
  });
