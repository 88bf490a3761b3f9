// The list of built-in assignments. Each is a challenge file (docs/reference/scenarios.md) in assignments/.
import { loadTextFiles, orderTextFiles, withoutLeadingComment } from '../../../../base/text-files.ts';
import { withNotation, fillPhrases, type Notation, currentNotation } from '../../../../base/index.ts';

export interface BuiltInAssignment {
  readonly id: string;
  readonly title: string;
  /** Shown in the assignment picker. */
  readonly description: string;
  readonly isWarmUp: boolean;
  /** Source text of the challenge. */
  readonly text: string;
}

/** The IDs of the introductory, intermediate and advanced assignments, in order of difficulty. */
const ORDER = [
  ['first-leader', 'by-hand', 'bare-majority', 'follower-gap', 'old-leader-refused', 'mend-the-gap', 'cut-off-leader'],
  ['answered-and-dead', 'one-vote-saved', 'one-vote-lost', 'old-leader-returns', 'five-logs', 'two-leaders', 'lost-answer'],
  ['own-vote', 'too-far-behind', 'replace-a-node', 'rival-ballots', 'majority-of-two-ballots', 'ignored-votes', 'empty-disk'],
].flat();

const FILES = loadTextFiles(import.meta.url, './assignments/*.txt', () =>
  import.meta.glob<string>('./assignments/*.txt', { query: '?raw', import: 'default', eager: true }),
);

/** Variants are computed from these scenarios during grading. Once an assignment is released, its scenario and goals must not change. */
export const BUILT_IN_ASSIGNMENTS: readonly BuiltInAssignment[] = orderTextFiles(FILES, ORDER)
  .map(([id, text]) => toBuiltInAssignment(id, text))
  .map((assignment) => (assignment.isWarmUp ? assignment : withCreditOptions(assignment)));

/** Returns a built-in assignment in the current vocabulary, for display. Runs and files keep the default one. */
export const builtInAssignmentInNotation = (id: string): BuiltInAssignment => toBuiltInAssignment(id, FILES.get(id)!, currentNotation());

function toBuiltInAssignment(id: string, fileText: string, notation: Notation = {}): BuiltInAssignment {
  const text = withNotation(notation, () => fillPhrases(withoutLeadingComment(fileText)));
  const headerValue = (word: string): string => new RegExp(`^${word} (.*)$`, 'm').exec(text)?.[1]?.trim() ?? '';
  return { id, title: headerValue('title'), description: headerValue('about'), isWarmUp: /^warm-up$/m.test(text), text };
}

function withCreditOptions(assignment: BuiltInAssignment): BuiltInAssignment {
  const options = `answer-points 2\nsolvers off\nvariants built-in:${assignment.id}`;
  return { ...assignment, text: assignment.text.replace(/^from below$/m, `${options}\n$&`) };
}
