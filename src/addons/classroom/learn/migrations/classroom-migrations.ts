// The migrations that need the classroom's code. ui/state/documents/migrations has the others, and runs them all.
import type { Migration } from '../../../../ui/state/documents/migrations/migration.ts';
import { recognizeCourseWork } from './course-work.ts';
import { recordLessonCopies } from './lesson-copies.ts';

export const CLASSROOM_MIGRATIONS: readonly Migration[] = [
  { number: 2, convert: recordLessonCopies },
  { number: 3, convert: recognizeCourseWork },
];
