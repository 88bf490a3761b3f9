// Prepares a run's lecture: its bookmarks, title, author and notes.
import { BookmarkPlus } from 'lucide-react';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { BookmarkSlot } from '../../ui/panels/guided/Explanation.tsx';
import { isRunEditable, opensDrawer } from '../../ui/state/controls/commands.ts';
import { lazyComponent } from '../../ui/state/page/lazy-component.ts';
import { runTransition } from '../../ui/state/playback/transitions.ts';

export const bookmarksManifest: Feature<{
  drawers: 'notes';
  commands: 'notes' | 'bookmark' | 'bookmarkNext' | 'bookmarkBack';
}> = {
  drawers: {
    notes: {
      title: 'Lecture and notes',
      Content: lazyComponent(async () => (await import('./ui/NotesDrawer.tsx')).NotesDrawer),
    },
  },
  commands: {
    notes: {
      label: 'Lecture and notes',
      tooltip: 'Select steps, and add captions, questions and private notes.',
      menu: { name: 'Teach', order: 10 },
      ...opensDrawer('notes'),
    },
    bookmark: {
      label: 'Add this step to the lecture',
      keywords: 'bookmark',
      icon: BookmarkPlus,
      shortcut: { key: 'B', group: 'Time', description: 'Add this step to the lecture, or edit it', inAudienceView: false },
      before: 'undo',
      isEnabled: isRunEditable,
      run: async () => (await import('./state/bookmarks.ts')).editDisplayedStep(),
    },
    bookmarkNext: {
      label: 'Next lecture step',
      shortcut: { key: 'J', group: 'Time', repeats: true },
      before: 'undo',
      run: async () => (await import('./state/bookmarks.ts')).goToAdjacentBookmark(1),
    },
    bookmarkBack: {
      label: 'Previous lecture step',
      shortcut: { key: 'Shift+J', group: 'Time', repeats: true },
      before: 'undo',
      run: async () => (await import('./state/bookmarks.ts')).goToAdjacentBookmark(-1),
    },
  },
  start: watchForStoredLectures,
  CaptionEditor: lazyComponent(async () => (await import('./ui/CaptionEditor.tsx')).CaptionEditor),
  BoardHint: BookmarkSlot,
};

/** Most browsers store no lecture with parts, and never load the code for one. */
async function watchForStoredLectures(): Promise<void> {
  const { useContentItems } = await import('../../ui/state/content/content.ts');
  const check = (): void => {
    if (![...useContentItems.getState().items.keys()].some((key) => key.startsWith('lecture/'))) return;
    unsubscribe();
    void runTransition(async () => (await import('../../ui/state/lecture/follow-stored-lecture.ts')).followStoredLectures());
  };
  const unsubscribe = useContentItems.subscribe(check);
  check();
}
