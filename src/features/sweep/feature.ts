// Parameter sweeps: one setting is varied and the results are charted.
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';

export const sweepFeature: Feature<{ dialogs: 'measure'; routes: 'measure' }> = {
  dialogs: { measure: lazyComponent(async () => (await import('./ui/MeasureDialog.tsx')).MeasureDialog) },
  routes: { measure: async () => (await import('../compare/state/measurement-links.ts')).openSweepLink },
};
