import type { Feature } from '../../ui/state/feature-registry.ts';
import { opensDrawer } from '../../ui/state/controls/commands.ts';
import { lazyComponent } from '../../ui/state/page/lazy-component.ts';
import { UpdatePrompt } from './ui/UpdatePrompt.tsx';

export const storedRunsManifest: Feature<{ drawers: 'runs'; commands: 'runs' }> = {
  drawers: {
    runs: {
      title: 'My runs',
      Content: lazyComponent(async () => (await import('./ui/RunsDrawer.tsx')).RunsDrawer),
    },
  },
  commands: {
    runs: {
      label: 'My runs',
      tooltip: 'Every run stored in this browser.',
      menu: { name: 'Scenarios', order: 30 },
      shortcut: { key: 'Shift+O', group: 'Page' },
      before: 'theme',
      ...opensDrawer('runs'),
    },
  },
  start: async () => (await import('./state/watch-stored-runs.ts')).watchStoredRuns(),
  Overlay: UpdatePrompt,
  importFile: async (file) => {
    const { isBackupFile } = await import('./state/backup-file.ts');
    // Treat an unreadable file as not a backup. The remaining import handlers report the error.
    if (!(await isBackupFile(file).catch(() => false))) return null;
    const error = await (await import('./state/backup.ts')).restoreBackup(file, file.name);
    return error === null ? { ok: true } : { ok: false, error };
  },
};
