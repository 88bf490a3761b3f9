// Reads a bookmark's assignment. The parser includes the language of conditions, so only a text with a `goal` line needs it to be loaded.
import { LazyPart } from '../../base/lazy-part.ts';
import type { HomeworkAssignment, parseAssignment } from './assignment.ts';

export const ASSIGNMENT_PARSER = new LazyPart<typeof parseAssignment>('parser of assignments');

export const hasGoalLine = (text: string): boolean => /^goal\b/m.test(text);

/** Returns the same as `parseAssignment`. */
export const findAssignment = (text: string): HomeworkAssignment | null => (hasGoalLine(text) ? ASSIGNMENT_PARSER.get()(text) : null);
