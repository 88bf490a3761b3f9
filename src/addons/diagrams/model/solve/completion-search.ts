// Searches the completions of a sequence in widening scopes, and finds the first line that breaks a rule as drawn.
import { partitionPoint } from '../../../../base/index.ts';
import { findCompletion, hasCompletion, type Completion } from './completion.ts';
import { explainStatement, type Explanation } from './explain-line.ts';
import type { RequestAllowance } from './pending-requests.ts';
import type { CompletionProblem, Statement } from './problem.ts';
import type { Budget } from './sat-solver.ts';
import type { CompletionRules } from './symbolic-run.ts';

export interface BrokenLine extends Explanation {
  readonly line: number;
  /** The index of the first statement that has no completion in `scopes`. */
  readonly index: number;
  readonly scopes: readonly CompletionRules[];
}

export const withDelays = (scopes: readonly CompletionRules[]): CompletionRules[] =>
  scopes.map((scope) => ({ ...scope, delaysRequests: true }));

/** Its methods throw `BudgetExceededError`. */
export class CompletionSearch {
  readonly problem: CompletionProblem;
  /** The one scope that adds only replies. */
  readonly replyScopes: readonly CompletionRules[];
  /** That scope, and then one that also adds requests. */
  readonly allScopes: readonly CompletionRules[];
  /** Bounds each search. */
  readonly maxWork: number;

  constructor(problem: CompletionProblem, allowance: RequestAllowance, maxWork: number) {
    const onlyReplies: CompletionRules = { allowance: 'none', delaysRequests: false, ruleSwitch: null };
    this.problem = problem;
    this.maxWork = maxWork;
    this.replyScopes = [onlyReplies];
    this.allScopes = [onlyReplies, { ...onlyReplies, allowance }];
  }

  /**
   * Added requests may explain any line, except a value that the drawn requests forbid (rule L3). Such a value is more often the point of
   * an example, or its mistake, than an omission.
   */
  findBrokenLineAsDrawn(): BrokenLine | null {
    const withReplies = this.findBrokenLine(this.replyScopes);
    if (withReplies === null || withReplies.rule === 'L3') return withReplies;
    const keepingScopes = this.allScopes.map((scope) => ({ ...scope, keepsDrawnRequests: true }));
    const withRequests = this.findBrokenLine(keepingScopes, withReplies.index);
    if (withRequests === null || withRequests.rule === 'L3') return withRequests;
    return this.findBrokenLine(this.allScopes, withRequests.index);
  }

  findBrokenLine(scopes: readonly CompletionRules[], knownLegal = 0): BrokenLine | null {
    const index = countLegalStatements(this.problem, scopes, { remaining: this.maxWork }, knownLegal);
    const statement = this.problem.statements[index];
    if (statement === undefined) return null;
    return { line: statement.line, index, scopes, ...explainStatement(this.problem, index, (prefix) => this.complete(scopes, prefix)) };
  }

  complete(scopes: readonly CompletionRules[], statements: readonly Statement[] = this.problem.statements): Completion | null {
    return completeInScopes({ ...this.problem, statements }, scopes, { remaining: this.maxWork });
  }
}

/** Returns the length of the longest prefix that has a completion. */
export function countLegalStatements(
  problem: CompletionProblem,
  scopes: readonly CompletionRules[],
  budget: Budget,
  knownLegal: number,
): number {
  const { statements } = problem;
  let count = knownLegal;
  for (const scope of scopes) {
    const isLegal = (length: number): boolean => hasCompletion({ ...problem, statements: statements.slice(0, length) }, scope, budget);
    // A line that fails in one scope often fails in the next one, which a single short search shows.
    if (!isLegal(count + 1)) continue;
    if (isLegal(statements.length)) return statements.length;
    const known = count + 1;
    count = known + partitionPoint(statements.length - known - 1, (offset) => isLegal(known + offset + 1));
  }
  return count;
}

/** Uses the first scope that has a completion. */
export function completeInScopes(problem: CompletionProblem, scopes: readonly CompletionRules[], budget: Budget): Completion | null {
  for (const scope of scopes) {
    const completion = findCompletion(problem, scope, budget);
    if (completion !== null) return completion;
  }
  return null;
}
