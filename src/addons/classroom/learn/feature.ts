// The learning path: one order through the lessons, exercises and assignments.
import type { Feature } from '../../../ui/state/feature-registry.ts';
import { opensDrawer } from '../../../ui/state/controls/commands.ts';
import { lazyComponent } from '../../../ui/state/page/lazy-component.ts';
import { announcedCourse, applyCourseNotation } from './state/announced-course.ts';
import { showCoursePageAtStart } from './state/course-page.ts';
import { LazyCoursePage } from './ui/LazyCoursePage.tsx';
import { GettingStartedHint } from './ui/GettingStartedHint.tsx';
import { runTransition } from '../../../ui/state/playback/transitions.ts';

export const learnManifest: Feature<{
  dialogs: 'course';
  drawers: 'lessons';
  commands: 'continuePath' | 'lessons';
  routes: 'notation' | 'course';
}> = {
  dialogs: { course: LazyCoursePage },
  drawers: {
    lessons: {
      title: 'Learning path',
      Content: lazyComponent(async () => (await import('./ui/PathDrawer.tsx')).loadPathDrawer()),
      formerName: 'homework',
    },
  },
  commands: {
    continuePath: {
      label: 'Continue learning',
      tooltip: 'Start lesson 1, or open your first unfinished item.',
      keywords: 'beginner, new to Paxos, where do I start',
      run: () => runTransition(async () => (await import('./state/path-progress.ts')).continuePath()),
    },
    lessons: {
      label: 'Learning path',
      tooltip: `Synod’s lessons, exercises and assignments${announcedCourse === null ? '' : ', and your course'}.`,
      menu: { name: 'Learn', order: 11 },
      shortcut: { key: 'L', group: 'Page', exitsEmbed: true },
      before: 'worlds',
      ...opensDrawer('lessons'),
    },
  },
  start: () => {
    applyCourseNotation();
    showCoursePageAtStart();
  },
  routes: { notation: () => Promise.resolve(applyCourseNotation), course: async () => (await import('./state/course.ts')).openCourseLink },
  onBackupRestored: async (backup) => {
    if (announcedCourse !== null) await (await import('./state/course.ts')).attachBackupToCourse(backup);
  },
  loadMigrations: async () => (await import('./migrations/classroom-migrations.ts')).CLASSROOM_MIGRATIONS,
  routesWithOwnRun: ['course'],
  BoardHint: GettingStartedHint,
  PathItemEnd: lazyComponent(async () => (await import('./ui/PathItemEnd.tsx')).PathItemEnd),
};
