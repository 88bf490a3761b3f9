// A page has settled when its fonts are loaded, nothing is loading or animating, and the DOM is unchanged for several frames. A playing
// page never settles, so the wait is capped.
import type { Page } from '@playwright/test';

const QUIET_FRAMES = 6;
const MAX_FRAMES = 150;

export async function waitForStablePage(page: Page): Promise<void> {
  await page.evaluate(
    async ({ quiet, most }) => {
      await document.fonts.ready;
      const changes = { at: 0 };
      const observer = new MutationObserver(() => (changes.at = 0));
      observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
      const isBusy = (): boolean =>
        document.querySelector('.drawer-waiting, [aria-busy="true"], .kit-panel[aria-hidden], .shell-track') !== null ||
        document.getAnimations().some((a) => a.playState === 'running' && a.effect?.getComputedTiming().endTime !== Infinity);
      for (let n = 0; n < most && changes.at < quiet; n++) {
        await new Promise((done) => requestAnimationFrame(done));
        changes.at = isBusy() ? 0 : changes.at + 1;
      }
      observer.disconnect();
    },
    { quiet: QUIET_FRAMES, most: MAX_FRAMES },
  );
}
