// Exports a run as images, video, slides or text.
import { FileOutput } from 'lucide-react';
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { openDialog } from '../../ui/state/ui-state.ts';

export const exportManifest: Feature<{ dialogs: 'export'; commands: 'export' }> = {
  dialogs: { export: lazyComponent(async () => (await import('./ui/ExportDialog.tsx')).ExportDialog) },
  commands: {
    export: {
      label: 'Export…',
      icon: FileOutput,
      tooltip: 'Images, video, slides, or data for other tools.',
      menu: { name: 'Share', order: 12 },
      shortcut: { key: 'Shift+S', group: 'Page' },
      before: 'link',
      run: () => openDialog('export'),
    },
  },
  exportDiagram: async (span) => {
    (await import('./state/export-state.ts')).updateExportOptions({ format: 'diagram', span });
    openDialog('export');
  },
};
