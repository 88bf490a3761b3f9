// Bookmarks, and a run's title, author and notes.
import { NotebookPen } from 'lucide-react';
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';

export const bookmarksFeature: Feature<{ dialogs: 'bookmark'; drawers: 'notes' }> = {
  dialogs: { bookmark: lazyComponent(async () => (await import('./ui/BookmarkDialog.tsx')).BookmarkDialog) },
  drawers: {
    notes: {
      title: 'This run',
      Content: lazyComponent(async () => (await import('./ui/NotesDrawer.tsx')).NotesDrawer),
      railButton: { icon: NotebookPen, tooltip: 'Title, author, notes, bookmarks', startsGroup: true },
      phoneButton: { label: 'Runs', icon: NotebookPen, tooltip: 'This run, and all that this browser keeps', startsGroup: true },
      before: 'help',
    },
  },
};
