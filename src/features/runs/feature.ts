import { FolderClock } from 'lucide-react';
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { toggleDrawer } from '../../ui/state/ui-state.ts';

export const storedRunsManifest: Feature<{ drawers: 'runs'; commands: 'runs' }> = {
  drawers: {
    runs: {
      title: 'My runs',
      Content: lazyComponent(async () => (await import('./ui/RunsDrawer.tsx')).RunsDrawer),
      railButton: { icon: FolderClock, tooltip: 'All runs that this browser keeps for you', keys: 'runs' },
      before: 'help',
      phoneTabOf: 'notes',
    },
  },
  commands: {
    runs: {
      label: 'My runs',
      icon: FolderClock,
      shortcut: { key: 'Shift+O', group: 'Page', description: 'My runs: all that this browser keeps' },
      before: 'theme',
      run: () => toggleDrawer('runs'),
    },
  },
  importFile: async (file) => {
    // Treat an unreadable file as not a backup. The remaining import handlers report the error.
    if (!(await import('./state/backup-file.ts').then(({ isBackupFile }) => isBackupFile(file)).catch(() => false))) return null;
    const error = await (await import('./state/backup.ts')).restoreBackup(file, file.name);
    return error === null ? { ok: true } : { ok: false, error };
  },
};
