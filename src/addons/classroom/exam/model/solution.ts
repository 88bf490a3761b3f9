// Solves a draft with the table solver, and turns the verdicts into the lines of a worked solution and the feedback for wrong options.
import { tableSolverOf, type TableDecision } from '../../../../core/table/table-solver.ts';
import {
  itemSetWhere,
  itemsIn,
  fitsForm,
  type DraftItem,
  type ItemSet,
  type QuestionDraft,
  type QuestionTemplate,
} from './question-template.ts';
import type { SolutionStep } from './question.ts';

export interface SolvedDraft {
  readonly template: QuestionTemplate;
  readonly draft: QuestionDraft;
  /** One decision for each item. */
  readonly decisions: readonly TableDecision[];
  readonly correct: ItemSet;
}

/** A state, and the answers of the four options in any order. */
export interface OptionChoice {
  readonly solved: SolvedDraft;
  /** The ID of the misconception that the question tests. */
  readonly target: string;
  readonly answers: readonly ItemSet[];
}

const decideItem = (draft: QuestionDraft, { table = draft.table, claim }: Pick<DraftItem, 'table' | 'claim'>): TableDecision =>
  tableSolverOf(table).decide(table, claim, true);

/**
 * Returns null unless the solver decides every claim and its answer differs from `mistake`. Discarding a draft changes all later draws, so
 * the questions of a seed depend on each quick verdict of the solver, including `undecided`.
 */
export function solveDraft(template: QuestionTemplate, draft: QuestionDraft, mistake: ItemSet): SolvedDraft | null {
  const { form } = template;
  const decisions = draft.items.map((item) => decideItem(draft, item));
  if (decisions.some(({ verdict }) => verdict === 'undecided')) return null;
  const correct = itemSetWhere(decisions, ({ verdict }) => verdict === (form === 'exception' ? 'no' : 'yes'));
  if (correct === mistake || !fitsForm(form, correct)) return null;
  if (draft.isUnambiguous?.(correct, (claim) => decideItem(draft, { claim })) === false) return null;
  // The table of an `exception` question lacks a row, and its items have already checked the complete tables.
  if (form !== 'exception' && decideItem(draft, { claim: { kind: 'possible' } }).verdict !== 'yes') return null;
  return { template, draft, decisions, correct };
}

/** Returns the IDs of the misconceptions that give a wrong answer. */
export const listExposed = ({ draft: { mistakes }, correct }: SolvedDraft): string[] =>
  Object.keys(mistakes).filter((id) => mistakes[id] !== correct);

/** Returns one step for each item. */
export function explainItems({ template, draft, decisions, correct }: SolvedDraft): SolutionStep[] {
  const answer = itemsIn(draft.items, correct);
  return draft.items.map((item, index) => {
    const { verdict, quorum } = decisions[index]!;
    const holds = verdict === 'yes';
    const claim = holds ? item.claim : item.counterclaim;
    const hasRun = claim !== undefined && (holds || decideItem(draft, { ...item, claim }).verdict === 'yes');
    return {
      label: item.label,
      verdict: holds ? template.verdicts.yes : template.verdicts.no,
      isInAnswer: answer.includes(item),
      reason: item.explain(holds, quorum),
      evidence: hasRun ? { table: item.table ?? draft.table, claim } : null,
    };
  });
}

const isExplained = (item: DraftItem): boolean => item.isBeyondAnswer !== true;

/** Sorts a solution's steps in the order of the options or the table, and merges consecutive slots or ballots with the same reason. */
export function arrangeSteps(
  { template, draft }: SolvedDraft,
  steps: readonly SolutionStep[],
  answers: readonly ItemSet[],
): SolutionStep[] {
  if (template.form === 'exception') return answers.flatMap((answer) => itemsIn(steps, answer));
  const { ranges } = draft;
  if (ranges === undefined) return [...steps];
  const sorted = steps
    .map((step, index) => ({ step, position: ranges.positions[index]! }))
    .filter((_, index) => isExplained(draft.items[index]!))
    .sort((a, b) => a.position - b.position);
  const groups: { readonly step: SolutionStep; readonly first: number; last: number }[] = [];
  for (const { step, position } of sorted) {
    const group = groups.at(-1);
    if (group?.step.verdict === step.verdict && group.step.reason === step.reason) group.last = position;
    else groups.push({ step, first: position, last: position });
  }
  return groups.map(({ step, first, last }) => ({ ...step, label: ranges.format(first, last) }));
}

/** Refutes a wrong answer with one item. In a prefix, that is the disputed item next to the answer's own boundary, which reveals the least. */
export function refuteAnswer({ template: { form }, draft, correct }: SolvedDraft, steps: readonly SolutionStep[], answer: ItemSet): string {
  const disputed = itemsIn(steps, form === 'exception' ? answer : (answer ^ correct) & itemSetWhere(draft.items, isExplained));
  const { label, verdict, reason } = form === 'prefix' && answer > correct ? disputed.at(-1)! : disputed[0]!;
  return `${label}: ${verdict.toLowerCase()}. ${reason}`;
}
