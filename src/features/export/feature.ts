// Exports a run as images, video, slides or text.
import { FileOutput } from 'lucide-react';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { lazyComponent } from '../../ui/state/page/lazy-component.ts';
import { openDialogAfterTransitions } from '../../ui/state/runs/run-scope.ts';
import { DEFAULT_SHARE_CHOICES, useShareChoices } from '../../ui/state/sharing/share.ts';
import type { ExportDialogOptions } from './state/export-state.ts';
import { readLocalJson, STORAGE_AREAS } from '../../ui/state/persistence/local-storage.ts';

export const exportManifest: Feature<{ dialogs: 'export'; commands: 'export' | 'exportSlides' | 'exportFigure' }> = {
  dialogs: { export: lazyComponent(async () => (await import('./ui/ExportDialog.tsx')).ExportDialog) },
  commands: {
    export: {
      label: 'Export…',
      icon: FileOutput,
      tooltip: 'Slides, video, pictures, a lesson, or data for other tools.',
      keywords: 'image gif mp4 png svg csv shiviz perfetto mermaid edn itf',
      shortcut: { key: 'Shift+S', group: 'Page' },
      before: 'link',
      run: () => openExportDialog({}),
    },
    exportSlides: {
      label: 'Export slides…',
      tooltip: 'One slide for each step of the lecture.',
      keywords: 'pdf powerpoint pptx keynote deck',
      run: () => openExportDialog({ format: 'slides' }),
    },
    exportFigure: {
      label: 'Export a figure for print…',
      run: () => openExportDialog({ format: 'figure' }),
    },
  },
  start: () => {
    if (STORAGE_AREAS.some((area) => readLocalJson('synod form slides', area)))
      void import('./state/migrate-slide-edits.ts').then(({ watchSlideEdits }) => watchSlideEdits());
  },
  exportDiagram: (span) => openExportDialog({ format: 'figure', figureView: 'space-time', pictureView: 'space-time', span }),
};

async function openExportDialog(options: Partial<ExportDialogOptions>): Promise<void> {
  useShareChoices.setState(DEFAULT_SHARE_CHOICES);
  (await import('./state/export-state.ts')).updateExportOptions(options);
  await openDialogAfterTransitions('export');
}
