import type { FragmentParams } from '../base/url-fragment.ts';

type RouteHandler = (value: string, params: FragmentParams) => boolean | Promise<boolean>;

export const ROUTES: Readonly<Record<string, () => Promise<RouteHandler>>> = {
  lesson: async () => (await import('../features/lessons/state/lesson-links.ts')).openCourseLessonLink,
  'lesson-text': async () => (await import('../features/lessons/state/lesson-links.ts')).openPackedLessonLink,
  practise: async () => (await import('../features/practice/ui/practice-store.ts')).openExerciseLink,
  'what-if': async () => (await import('../features/what-if/state/side-by-side.ts')).openWhatIfLink,
  compare: async () => (await import('../features/compare/state/measurement-links.ts')).openComparisonLink,
  measure: async () => (await import('../features/compare/state/measurement-links.ts')).openSweepLink,
  explore: async () => (await import('../features/compare/state/measurement-links.ts')).openExplorationLink,
};
