// A run stores its assignment in the default vocabulary. To display a built-in assignment in another one, the page writes the student's
// variant again from the assignment's file.
import { assert, notateProse, perNotation, sameJson, currentNotation } from '../../../../base/index.ts';
import type { HomeworkAssignment } from '../../../../core/scenario/assignment.ts';
import { parseChallenge, type ParsedChallenge } from '../../../../core/scenario/challenge.ts';
import { BUILT_IN_ASSIGNMENTS, builtInAssignmentInNotation, type BuiltInAssignment } from './assignments.ts';
import { renameProse, type VariantRenaming, parseNodeOrders, selectRenaming, renameGoal, RENAMABLE_COMMAND_PATTERN } from './renaming.ts';

interface AssignmentProse {
  readonly question: string;
  readonly hints: readonly string[];
}

const NO_RENAMING: VariantRenaming = { order: [], command: (word) => word };

function parseBuiltIn({ id, text }: BuiltInAssignment): ParsedChallenge {
  const parsed = parseChallenge(text, id);
  assert(parsed.ok, 'a built-in assignment is valid', { id });
  return parsed.value;
}

const listSources = perNotation(() =>
  BUILT_IN_ASSIGNMENTS.map((source) => ({ stored: parseBuiltIn(source), displayed: parseBuiltIn(builtInAssignmentInNotation(source.id)) })),
);

/** A variant renames the values of these keys. `createVariant` finds them by running the start, which would load the engine. */
const listWrittenKeys = ({ from }: ParsedChallenge, goals: readonly string[]): readonly string[] =>
  [...goals, from.kind === 'below' ? from.text : '']
    .flatMap((text) => text.split(/[\s,]+/))
    .flatMap((word) => RENAMABLE_COMMAND_PATTERN.exec(word)?.[1] ?? []);

const listParagraphs = ({ question, hints = [] }: HomeworkAssignment, renaming: VariantRenaming): readonly string[] =>
  [...question.split('\n'), ...hints].map((paragraph) => renameProse(renaming, paragraph));

/** Returns the question and the hints of a run's assignment in the current notation. */
export function assignmentProseInNotation(assignment: HomeworkAssignment, student: string | undefined, nodes: number): AssignmentProse {
  const { question, hints } = rewordBuiltInParagraphs(assignment, student, nodes);
  return { question: notateProse(question), hints: hints.map((hint) => notateProse(hint)) };
}

/** Returns the prose in the current vocabulary. A paragraph that a teacher wrote or edited keeps its words. */
function rewordBuiltInParagraphs(assignment: HomeworkAssignment, student: string | undefined, nodes: number): AssignmentProse {
  const { question, goals, hints = [], variants } = assignment;
  if (currentNotation().words !== 'proposal') return { question, hints };
  const stored: string[] = [];
  const displayed: string[] = [];
  for (const source of listSources()) {
    const isRenamedKey = (key: string): boolean => listWrittenKeys(source.stored, goals).includes(key);
    const renaming =
      student === undefined || variants === undefined
        ? NO_RENAMING
        : selectRenaming({ variants, orders: parseNodeOrders(variants, nodes), isRenamedKey }, student, 1);
    // Warm-ups and teachers' copies do not store the ID of their source.
    const sourceGoals = source.stored.goals.map((goal) => renameGoal(renaming, goal));
    if (!sameJson(goals, sourceGoals) && renameProse(renaming, source.stored.question) !== question) continue;
    stored.push(...listParagraphs(source.stored, renaming));
    displayed.push(...listParagraphs(source.displayed, renaming));
  }
  const display = (paragraph: string): string => displayed[stored.indexOf(paragraph)] ?? paragraph;
  return { question: question.split('\n').map(display).join('\n'), hints: hints.map(display) };
}
