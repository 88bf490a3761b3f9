// Explores the states that are reachable from the playhead.
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { toggleDrawerAndFocus } from '../../ui/kit/focus-target.ts';

export const exploreManifest: Feature<{ drawers: 'explore'; commands: 'explore'; routes: 'explore' }> = {
  drawers: {
    explore: {
      title: 'What can still happen?',
      Content: lazyComponent(async () => (await import('./ui/ExploreDrawer.tsx')).ExploreDrawer),
      tabOf: 'checks',
      tabLabel: 'What next?',
    },
  },
  routes: { explore: async () => (await import('./state/exploration-links.ts')).openExplorationLink },
  commands: {
    explore: {
      label: 'What can still happen from the moment shown',
      shortcut: { key: 'Shift+V', group: 'Page' },
      before: 'drawer',
      run: () => toggleDrawerAndFocus('explore'),
    },
  },
};
