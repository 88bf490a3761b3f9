// Replays a run with other settings and shows both runs side by side.
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';

export const whatIfFeature: Feature<{ dialogs: 'what-if'; routes: 'what-if' }> = {
  dialogs: { 'what-if': lazyComponent(async () => (await import('./ui/WhatIfDialog.tsx')).WhatIfDialog) },
  routes: { 'what-if': async () => (await import('./state/side-by-side.ts')).openWhatIfLink },
};
