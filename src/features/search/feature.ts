// Searches random seeds for an invariant violation.
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';

export const searchFeature: Feature<{ drawers: 'search' }> = {
  drawers: {
    search: {
      title: 'Find a violation',
      Content: lazyComponent(async () => (await import('./ui/SearchDrawer.tsx')).SearchDrawer),
      tabOf: 'checks',
      tabLabel: 'Search',
    },
  },
};
