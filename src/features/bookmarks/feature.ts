// Prepares a run's lecture: its bookmarks, title, author and notes.
import { BookmarkPlus } from 'lucide-react';
import type { Feature } from '../../ui/state/feature-registry.ts';
import { BookmarkSlot } from '../../ui/panels/guided/Explanation.tsx';
import { opensDrawer } from '../../ui/state/controls/commands.ts';
import { lazyComponent } from '../../ui/state/page/lazy-component.ts';
import { findFormatTag } from '../../core/syntax/detect-format.ts';
import { getPermissions } from '../../ui/state/page/permissions.ts';

export const bookmarksManifest: Feature<{
  drawers: 'notes';
  commands: 'notes' | 'addToLecture' | 'bookmark' | 'bookmarkNext' | 'bookmarkBack';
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
    addToLecture: {
      label: 'Add this run to a lecture',
      keywords: 'parts several runs class',
      run: async () => (await import('./state/add-to-lecture.ts')).addToOpenLecture(),
    },
    bookmark: {
      label: 'Add this step to the lecture',
      keywords: 'bookmark',
      icon: BookmarkPlus,
      shortcut: { key: 'B', group: 'Time', description: 'Add this step to the lecture, or edit it', inAudienceView: false },
      before: 'undo',
      isEnabled: () => getPermissions().mayEditRun,
      run: async () => (await import('./state/bookmarks.ts')).editDisplayedStep(),
    },
    bookmarkNext: {
      label: 'Next lecture step',
      shortcut: { key: 'J', group: 'Time', repeats: true },
      watchable: true,
      before: 'undo',
      run: async () => (await import('./state/bookmarks.ts')).goToAdjacentBookmark(1),
    },
    bookmarkBack: {
      label: 'Previous lecture step',
      shortcut: { key: 'Shift+J', group: 'Time', repeats: true },
      watchable: true,
      before: 'undo',
      run: async () => (await import('./state/bookmarks.ts')).goToAdjacentBookmark(-1),
    },
  },
  importText: async (name, text) =>
    findFormatTag(text) === 'lecture'
      ? (await import('../../ui/state/lecture/open-lecture-file.ts')).openLectureText(name, text, 'file')
      : null,
  CaptionEditor: lazyComponent(async () => (await import('./ui/CaptionEditor.tsx')).CaptionEditor),
  BoardHint: BookmarkSlot,
};
