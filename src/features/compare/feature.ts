// Compares leader placements and protocols by measurement.
import { createElement } from 'react';
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';

const CompareDialog = lazyComponent(async () => (await import('./ui/CompareDialog.tsx')).CompareDialog);

export const compareFeature: Feature<{ dialogs: 'compare' | 'raft'; routes: 'compare' }> = {
  dialogs: { compare: CompareDialog, raft: () => createElement(CompareDialog, { first: 'costs' }) },
  routes: { compare: async () => (await import('./state/measurement-links.ts')).openComparisonLink },
};
