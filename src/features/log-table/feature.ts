// Edits a table of logs, answers questions about it, and starts runs from it.
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { openDialog } from '../../ui/state/ui-state.ts';

export const logTableManifest: Feature<{ dialogs: 'votes'; commands: 'votes' }> = {
  dialogs: { votes: lazyComponent(async () => (await import('./ui/LogTableDialog.tsx')).LogTableDialog) },
  commands: {
    votes: {
      label: 'Start from a table of logs…',
      tooltip: 'Enter the nodes’ votes or logs, and see what can happen next.',
      menu: { name: 'Scenarios', order: 11 },
      run: () => openDialog('votes'),
    },
  },
  importText: async (name, text) =>
    /\.[ct]sv$/i.test(name) ? (await import('./state/open-table-file.ts')).openTableFile(name, text) : null,
};
