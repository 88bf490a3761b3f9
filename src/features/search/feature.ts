// Searches random seeds for an invariant violation.
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { toggleDrawerAndFocus } from '../../ui/kit/focus-target.ts';
import { openDrawer } from '../../ui/state/ui-state.ts';

export const randomSearchManifest: Feature<{ drawers: 'search'; commands: 'search' }> = {
  drawers: {
    search: {
      title: 'Find a violation',
      Content: lazyComponent(async () => (await import('./ui/SearchDrawer.tsx')).SearchDrawer),
      tabOf: 'checks',
      tabLabel: 'Search',
    },
  },
  commands: {
    search: {
      label: 'Find a violation',
      shortcut: { key: 'V', group: 'Page' },
      before: 'drawer',
      run: () => toggleDrawerAndFocus('search'),
    },
  },
  searchWithSwitch: async (protocol, switchName) => {
    (await import('./state/search.ts')).updateRandomSearchRequest({ protocol, switchName });
    openDrawer('search');
  },
};
