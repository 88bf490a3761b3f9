// Built-in assignments, ordered by difficulty. Each is written as a challenge (docs/reference/scenarios.md).
import { ADVANCED_HOMEWORK } from './assignments/advanced.ts';
import { INTERMEDIATE_HOMEWORK } from './assignments/intermediate.ts';
import { INTRODUCTORY_HOMEWORK } from './assignments/introductory.ts';

export interface BuiltInAssignment {
  readonly id: string;
  readonly title: string;
  /** Short description for the assignment picker. */
  readonly about: string;
  /** Source text of the challenge. */
  readonly text: string;
}

export const BUILT_IN_ASSIGNMENTS: readonly BuiltInAssignment[] = [INTRODUCTORY_HOMEWORK, INTERMEDIATE_HOMEWORK, ADVANCED_HOMEWORK]
  .flatMap((textsById) => Object.entries(textsById))
  .map(([id, text]) => defineAssignment(id, text));

function defineAssignment(id: string, text: string): BuiltInAssignment {
  const headerValue = (word: string): string => new RegExp(`^${word} (.*)$`, 'm').exec(text)?.[1]?.trim() ?? '';
  return { id, title: headerValue('title'), about: headerValue('about'), text: text.trim() };
}
