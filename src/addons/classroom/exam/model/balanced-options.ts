// Chooses a state and its options in such a way that the options do not reveal the answer (docs/development/exams.md#options).
import { assert, pickRandom, randomBelow, shuffled, type RandomStream } from '../../../../base/index.ts';
import { fitsForm, type ItemSet, type QuestionDraft } from './question-template.ts';
import { formatQuestionKind, type ExamQuestion } from './question.ts';
import type { QuestionRecipe } from './recipes.ts';
import { listExposed, solveDraft, type OptionChoice, type SolvedDraft } from './solution.ts';

/** The number of random states to try for one question. A recipe that never succeeds then fails with an error instead of hanging. */
const MAX_DRAFTS = 2_000_000;
/** Easy kinds have few different tables. After this many repeated ones, a question accepts a table that was drawn before but not asked. */
const MAX_REPEATS = 100;
/** After this many, it accepts a renamed copy of an earlier question's table. */
const MAX_ASKED_REPEATS = 400;
const OPTION_COUNT = 4;
/** A misconception that always errs in one direction leaves one option that cannot be correct. */
const MIN_POSSIBLE_KEYS = 3;

interface UsableDraft extends SolvedDraft {
  /** The answer of the targeted misconception. */
  readonly targetAnswer: ItemSet;
}

/** Returns a function that chooses the next variant of a question. It keeps the states that it did not use for later variants. */
export function makeBalancedChooser(recipe: QuestionRecipe): (random: RandomStream) => OptionChoice {
  const { kind, template, target } = recipe;
  /** The latest state of each pattern. */
  const pool = new Map<string, UsableDraft>();
  const drawnShapes = new Set<string>();
  const askedShapes = new Set<string>();
  const shapeOf = ({ table }: QuestionDraft): string => describeShape({ kind, table });
  return (random) => {
    let repeats = 0;
    for (let attempt = 0; attempt < MAX_DRAFTS; attempt++) {
      // The result is unused, but without this draw every seed would give other questions.
      randomBelow(random, 100);
      const draft = template.draft(random, kind.difficulty);
      const usable = draft && solveIfUsable(recipe, draft);
      if (draft === null || usable === null) continue;
      const shape = shapeOf(draft);
      if (drawnShapes.has(shape) && repeats++ < (askedShapes.has(shape) ? MAX_ASKED_REPEATS : MAX_REPEATS)) continue;
      drawnShapes.add(shape);
      // The template of such a question has drawn interchangeable options itself.
      if (template.form === 'exception') return { solved: usable, target, answers: draft.items.map((_, index) => 1 << index) };
      pool.set(patternOf(usable), usable);
      const group = growGroup([usable], shuffled(random, [...pool.values()]));
      if (group.length === 0) continue;
      // The options are fixed before the state is picked, so each state's answer is equally likely to be the key.
      const solved = pickRandom(random, group);
      pool.delete(patternOf(solved));
      askedShapes.add(shapeOf(solved.draft));
      return { solved, target, answers: optionsOf(group) };
    }
    assert(false, `No state suits a question of the kind ${formatQuestionKind(kind)} about ${target}.`);
  };
}

/** Returns null unless exactly the recipe's misconceptions give a wrong answer. */
function solveIfUsable({ template, exposed }: QuestionRecipe, draft: QuestionDraft): UsableDraft | null {
  const wrongAnswers = exposed.map((id) => draft.mistakes[id]);
  const targetAnswer = wrongAnswers[0];
  if (targetAnswer === undefined || wrongAnswers.includes(undefined)) return null;
  if (template.form === 'prefix' && !fitsForm('prefix', targetAnswer)) return null;
  // The other misconceptions must agree on the answer, which rules out most drafts without the solver.
  const others = new Set(Object.entries(draft.mistakes).flatMap(([id, answer]) => (exposed.includes(id) ? [] : [answer])));
  if (others.size > 1 || wrongAnswers.some((answer) => others.has(answer))) return null;
  const solved = solveDraft(template, draft, targetAnswer);
  if (solved === null) return null;
  const found = listExposed(solved);
  return found.length === exposed.length && found.every((id) => exposed.includes(id)) ? { ...solved, targetAnswer } : null;
}

/** Equal for states that could replace each other in a group. */
const patternOf = ({ draft, correct, targetAnswer }: UsableDraft): string => `${draft.items.length} ${correct} ${targetAnswer}`;

const optionsOf = (group: readonly UsableDraft[]): ItemSet[] => [...new Set(group.flatMap((each) => [each.correct, each.targetAnswer]))];

/** Adds states with other answers until they fit one set of options. Returns no states if the pool has too few. */
function growGroup(group: readonly UsableDraft[], pool: readonly UsableDraft[]): readonly UsableDraft[] {
  const fitting = pool.filter((other) => group.every(({ correct }) => correct !== other.correct) && canShareOptions([...group, other]));
  for (const [index, other] of fitting.entries()) {
    const grown = growGroup([...group, other], fitting.slice(index + 1));
    if (grown.length > 0) return grown;
  }
  return group.length >= MIN_POSSIBLE_KEYS && optionsOf(group).length === OPTION_COUNT ? group : [];
}

function canShareOptions(group: readonly UsableDraft[]): boolean {
  const options = optionsOf(group);
  const isPlausible = ({ draft, targetAnswer }: UsableDraft, option: ItemSet): boolean =>
    option === targetAnswer || (draft.equivalentItems ?? []).every((items) => [0, items].includes(option & items));
  const fits = (member: UsableDraft): boolean =>
    member.draft.items.length === group[0]!.draft.items.length && options.every((option) => isPlausible(member, option));
  return options.length <= OPTION_COUNT && group.every(fits);
}

/** Returns a text that is equal for questions whose tables differ only in the order of rows, and in the names of values and ballots. */
export function describeShape({ kind, table: { rows } }: Pick<ExamQuestion, 'kind' | 'table'>): string {
  const entries = rows.flatMap((row) => row.entries).filter((entry) => entry !== null);
  const rounds = [...new Set([...entries.map((entry) => entry.ballot.round), ...rows.map((row) => row.promised?.round ?? 0)])];
  const rankOf = (round: number): number => rounds.filter((other) => other < round).length;
  const shapes = rows.map((row) => {
    const cells = row.entries.map((entry, index) => {
      if (entry === null) return '-';
      const sameValue = rows.flatMap((other) => (other.entries[index]?.value === entry.value ? [other.entries[index].ballot.round] : []));
      return `${rankOf(entry.ballot.round)}/${entry.value === null ? '' : rankOf(Math.min(...sameValue))}`;
    });
    // A current term rarely affects a Raft answer, so it does not make a table different.
    return `${kind.protocol === 'raft' ? '' : rankOf(row.promised?.round ?? 0)} ${cells.join(' ')}`;
  });
  return `${kind.topic} ${shapes.sort().join(', ')}`;
}
