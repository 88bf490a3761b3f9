// The tree of a run's branches, and the comparison of two branches.
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';

export const branchesFeature: Feature<{ dialogs: 'branches' }> = {
  dialogs: { branches: lazyComponent(async () => (await import('./ui/BranchesDialog.tsx')).BranchesDialog) },
};
