// The interface between the question generator and the topics. A template draws a random state and lists the claims to decide. The solver
// decides the claims, and the generator turns the verdicts into options.
import type { RandomStream } from '../../../../base/index.ts';
import type { LogTable } from '../../../../core/table/log-table.ts';
import type { TableClaim, TableDecision } from '../../../../core/table/table-solver.ts';
import type { Misconception, QuestionDifficulty } from './question.ts';

/** A set of a draft's items. Bit 0 stands for the first item. Every answer, right or wrong, is such a set. */
export type ItemSet = number;

export const itemSetWhere = <T>(items: readonly T[], test: (item: T, index: number) => boolean): ItemSet =>
  items.reduce((set, item, index) => (test(item, index) ? set | (1 << index) : set), 0);

export const itemsIn = <T>(items: readonly T[], set: ItemSet): T[] => items.filter((_, index) => ((set >> index) & 1) === 1);

export const firstItems = (count: number): ItemSet => (1 << count) - 1;

export const countItems = (set: ItemSet): number => (set === 0 ? 0 : (set & 1) + countItems(set >> 1));

export interface DraftItem {
  readonly label: string;
  readonly claim: TableClaim;
  /** A claim whose run shows why `claim` does not hold. */
  readonly counterclaim?: TableClaim;
  /** The table that the claim is about, if it is not the question's table. */
  readonly table?: LogTable;
  /** Leaves the item out of solutions and feedback, because the question is settled before it. */
  readonly isBeyondAnswer?: boolean;
  /** Returns the reason for the solver's verdict in one sentence. The solver's own reason is too long for a line of a solution. */
  explain(holds: boolean, quorum: TableDecision['quorum']): string;
}

/** Describes items that are consecutive indexes or ballots, so that a solution can merge neighbors with the same reason. */
interface ItemRanges {
  /** The index or round of each item. */
  readonly positions: readonly number[];
  format(first: number, last: number): string;
}

export type ClaimDecider = (claim: TableClaim) => TableDecision;

export interface QuestionDraft<MisconceptionId extends string = string> {
  readonly setup: string;
  readonly table: LogTable;
  readonly prompt: string;
  /** If the answer is a list, what it lists, such as `slots`. */
  readonly listOf?: string;
  readonly items: readonly DraftItem[];
  /** The answer that each misconception gives. A misconception that does not apply is omitted. */
  readonly mistakes: Readonly<Partial<Record<MisconceptionId, ItemSet>>>;
  readonly ranges?: ItemRanges;
  /** Groups of items that the table does not tell apart. An option that splits a group would be visibly wrong. */
  readonly equivalentItems?: readonly ItemSet[];
  formatAnswer(answer: ItemSet): string;
  /** Returns false if the answer would need more than the template's rule, or would depend on how the question is read. */
  isUnambiguous?(answer: ItemSet, decide: ClaimDecider): boolean;
}

type ByDifficulty<T> = Readonly<Partial<Record<QuestionDifficulty, readonly T[]>>>;

export interface QuestionTemplate<MisconceptionId extends string = string> {
  /**
   * `subset`: the answer is a non-empty set of the items whose claims hold. `prefix`: the items whose claims hold precede all others.
   * `exception`: the items are the four options, and the answer is the only item whose claim does not hold.
   */
  readonly form: 'subset' | 'prefix' | 'exception';
  readonly rule: string;
  /** The words for an item whose claim holds, and for an item whose claim does not. */
  readonly verdicts: { readonly yes: string; readonly no: string };
  readonly misconceptions: Readonly<Record<MisconceptionId, Misconception>>;
  /**
   * Each list starts with a misconception that a question can target, whose answer is always among the wrong options. The rest of the list
   * are the others that give a wrong answer in such a question. Unlisted misconceptions give the correct answer or do not apply.
   */
  readonly recipes: ByDifficulty<readonly NoInfer<MisconceptionId>[]>;
  /** Returns null if the random state does not suit the topic. */
  draft(random: RandomStream, difficulty: QuestionDifficulty): QuestionDraft<NoInfer<MisconceptionId>> | null;
}

export function fitsForm(form: QuestionTemplate['form'], answer: ItemSet): boolean {
  if (form === 'subset') return answer !== 0;
  return form === 'prefix' ? answer === firstItems(countItems(answer)) : countItems(answer) === 1;
}

export const defineTemplate = <Id extends string>(template: QuestionTemplate<Id>): QuestionTemplate => template;
