// The table "Durability against throughput": four ways to store a write, each measured in a run with a power failure.
import type { Feature } from '../../../ui/state/feature-registry.ts';
import { lazyComponent } from '../../../ui/state/page/lazy-component.ts';
import { openDialogAfterTransitions } from '../../../ui/state/runs/run-scope.ts';

export const durabilityManifest: Feature<{ dialogs: 'durability'; commands: 'durabilityTable'; routes: 'durability' }> = {
  dialogs: { durability: lazyComponent(async () => (await import('./ui/DurabilityDialog.tsx')).DurabilityDialog) },
  routes: { durability: async () => (await import('./state/durability-store.ts')).openDurabilityLink },
  commands: {
    durabilityTable: {
      label: 'Durability against throughput',
      tooltip: 'Compare four ways to store a write, and what a power failure loses.',
      menu: { name: 'Compare', order: 14 },
      run: () => openDialogAfterTransitions('durability'),
    },
  },
};
