// Bookmarks, and a run's title, author and notes.
import { NotebookPen, BookmarkPlus } from 'lucide-react';
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { CurrentBookmark } from './ui/CurrentBookmark.tsx';

export const bookmarksManifest: Feature<{ dialogs: 'bookmark'; drawers: 'notes'; commands: 'bookmark' | 'bookmarkNext' | 'bookmarkBack' }> =
  {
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
    commands: {
      bookmark: {
        label: 'Bookmark this moment',
        icon: BookmarkPlus,
        shortcut: { key: 'B', group: 'Time', description: 'Bookmark this moment, or edit its bookmark', inAudienceView: false },
        before: 'undo',
        isEnabled: ({ run }) => run?.readOnly === false,
        run: async () => (await import('./state/bookmarks.ts')).bookmarkCurrentEvent(),
      },
      bookmarkNext: {
        label: 'On to the next bookmark',
        shortcut: { key: 'J', group: 'Time', repeats: true },
        before: 'undo',
        run: async () => (await import('./state/bookmarks.ts')).goToAdjacentBookmark(1),
      },
      bookmarkBack: {
        label: 'Back to the bookmark before',
        shortcut: { key: 'Shift+J', group: 'Time', repeats: true },
        before: 'undo',
        run: async () => (await import('./state/bookmarks.ts')).goToAdjacentBookmark(-1),
      },
    },
    StageHint: CurrentBookmark,
  };
