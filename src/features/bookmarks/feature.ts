// Bookmarks, and a run's title, author and notes.
import { BookmarkPlus } from 'lucide-react';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { BookmarkSlot } from '../../ui/panels/guided/Explanation.tsx';
import { isRunEditable, opensDrawer } from '../../ui/state/commands.ts';
import { lazyComponent } from '../../ui/state/lazy-component.ts';

export const bookmarksManifest: Feature<{
  dialogs: 'bookmark';
  drawers: 'notes';
  commands: 'notes' | 'bookmark' | 'bookmarkNext' | 'bookmarkBack';
}> = {
  dialogs: { bookmark: lazyComponent(async () => (await import('./ui/BookmarkDialog.tsx')).BookmarkDialog) },
  drawers: {
    notes: {
      title: 'Notes and bookmarks',
      Content: lazyComponent(async () => (await import('./ui/NotesDrawer.tsx')).NotesDrawer),
    },
  },
  commands: {
    notes: {
      label: 'Notes and bookmarks',
      tooltip: 'This run’s title, author, notes and bookmarks.',
      menu: { name: 'Teach', order: 12 },
      ...opensDrawer('notes'),
    },
    bookmark: {
      label: 'Bookmark this moment',
      icon: BookmarkPlus,
      shortcut: { key: 'B', group: 'Time', description: 'Bookmark this moment, or edit its bookmark', inAudienceView: false },
      before: 'undo',
      isEnabled: isRunEditable,
      run: async () => (await import('./state/bookmarks.ts')).bookmarkCurrentEvent(),
    },
    bookmarkNext: {
      label: 'Next bookmark',
      shortcut: { key: 'J', group: 'Time', repeats: true },
      before: 'undo',
      run: async () => (await import('./state/bookmarks.ts')).goToAdjacentBookmark(1),
    },
    bookmarkBack: {
      label: 'Previous bookmark',
      shortcut: { key: 'Shift+J', group: 'Time', repeats: true },
      before: 'undo',
      run: async () => (await import('./state/bookmarks.ts')).goToAdjacentBookmark(-1),
    },
  },
  BoardHint: BookmarkSlot,
};
