// Exports a run as images, video, slides or text.
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';

export const exportFeature: Feature<{ dialogs: 'export' }> = {
  dialogs: { export: lazyComponent(async () => (await import('./ui/ExportDialog.tsx')).ExportDialog) },
};
