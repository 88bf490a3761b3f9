// Registers the interactive lessons and the lesson editor.
import { lazyComponent } from '../../../ui/state/page/lazy-component.ts';
import { useNotation } from '../../../ui/state/page/notation.ts';
import type { Feature } from '../../../ui/state/feature-registry.ts';
import { opensDrawer } from '../../../ui/state/controls/commands.ts';
import { leaveLesson, useUiState } from '../../../ui/state/ui-state.ts';
import { looksLikeLesson } from '../../../core/syntax/detect-format.ts';
import { isUserLessonId } from '../../../ui/state/content/user-lessons.ts';

export const lessonsManifest: Feature<{
  drawers: 'writing';
  commands: 'writeLesson';
  routes: 'lesson' | 'lesson-text';
}> = {
  drawers: {
    writing: {
      title: 'Write a lesson',
      Content: lazyComponent(async () => (await import('./ui/LessonEditorDrawer.tsx')).LessonEditorDrawer),
    },
  },
  routes: {
    lesson: async () => (await import('./state/import-lesson.ts')).openBuiltInLessonLink,
    'lesson-text': async () => (await import('./state/import-lesson.ts')).openPackedLessonLink,
  },
  routesWithOwnRun: ['lesson', 'lesson-text'],
  commands: {
    writeLesson: {
      label: 'Write a lesson',
      tooltip: 'Edit Markdown with a live preview.',
      menu: { name: 'Teach', order: 30 },
      ...opensDrawer('writing'),
    },
  },
  start: suspendNotationInBuiltInLessons,
  onOldRunContinued: async (original) => {
    if (useUiState.getState().lesson !== '') (await import('./state/player.ts')).adoptContinuedRun(original);
  },
  loadLessonCarrier: async () => (await import('./state/update-lesson.ts')).carryLessonWork,
  importText: async (name, text) => {
    if (!looksLikeLesson(text)) return null;
    return (await import('./state/import-lesson.ts')).importLesson({ name, text, route: 'file' });
  },
  guide: {
    tabLabel: 'Lesson',
    Panel: lazyComponent(async () => (await import('./ui/LessonPlayer.tsx')).loadLessonPlayer()),
    Caption: lazyComponent(async () => (await import('./ui/LessonCaption.tsx')).LessonCaption),
    useIsOpen: () => useUiState((c) => c.lesson !== ''),
    close: leaveLesson,
  },
};

/** The text of a built-in lesson has the default notation, so the rest of the page must match it. */
function suspendNotationInBuiltInLessons(): void {
  const update = ({ lesson } = useUiState.getState()): void =>
    useNotation.setState({ isSuspended: lesson !== '' && !isUserLessonId(lesson) });
  useUiState.subscribe((now, before) => now.lesson !== before.lesson && update(now));
  update();
}
