// Searches for an invariant violation, in random seeds or in the open run with a broken rule.
import type { Feature } from '../../../ui/state/feature-registry.ts';
import { openDrawerAndFocus } from '../../../ui/kit/focus.ts';
import { lazyComponent } from '../../../ui/state/page/lazy-component.ts';
import { useContentItems } from '../../../ui/state/content/published-items.ts';

export const randomSearchManifest: Feature<{ drawers: 'search'; commands: 'search' }> = {
  drawers: {
    search: {
      title: 'Random testing',
      Content: lazyComponent(async () => (await import('./ui/SearchDrawer.tsx')).SearchDrawer),
      tabOf: 'checks',
    },
  },
  commands: {
    search: {
      label: 'Random testing',
      tooltip: 'Search random runs for an invariant violation.',
      drawer: 'search',
      shortcut: { key: 'V', group: 'Page' },
      before: 'drawer',
      run: () => openDrawerAndFocus('search'),
    },
  },
  start: watchBrokenRuns,
  BrokenLineResult: lazyComponent(async () => (await import('./ui/BrokenLineResult.tsx')).BrokenLineResult),
};

/** The code for the way back from a broken run loads only in a browser that has stored such a run. */
function watchBrokenRuns(): void {
  const stop = useContentItems.subscribe(({ index }) => {
    if (!Object.values(index.copy ?? {}).some(({ purpose, source }) => purpose === 'scratch' && source !== undefined)) return;
    stop();
    void import('./state/original-run.ts').then(({ watchOriginalRun }) => watchOriginalRun());
  });
}
