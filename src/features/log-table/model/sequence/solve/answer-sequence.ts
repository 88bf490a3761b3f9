// Answers the questions about messages in time order: whether they are possible and what is chosen, or which line first breaks a rule.
import { majorityOf, partitionPoint, pluralize } from '../../../../../base/index.ts';
import { no, undecided, yes } from '../../../../../core/table/table-solver.ts';
import type { Sequence } from '../sequence.ts';
import { findCompletion, hasCompletion, type Completion } from './completion.ts';
import { answerChosen, listAddedRequests, listInferences } from './describe-completion.ts';
import { listAcceptors } from './example.ts';
import { explainStatement, explainWrongActor, type Explanation } from './explain-line.ts';
import { answerPossible, type MessageAnswer, type MessageFinding } from './message-answer.ts';
import { playExample } from './play-example.ts';
import { toProblem, withOmittedAcceptor, type Problem, type Statement } from './problem.ts';
import { BudgetExceededError, type Budget } from './sat-solver.ts';
import { findSwitchOffers } from './switch-offers.ts';
import type { CompletionRules } from './symbolic-run.ts';

/** Bounds each search: that for the first line that breaks a rule, and that for a completion. */
const MAX_WORK = 30_000_000;

/** Returns only the first answer unless the sequence is possible. */
export function answerSequence(sequence: Sequence, maxWork = MAX_WORK): readonly MessageAnswer[] {
  try {
    return new SequenceSolver(sequence, maxWork).answer();
  } catch (error) {
    if (!(error instanceof BudgetExceededError)) throw error;
    return [
      answerPossible(
        undecided('The search for omitted messages has reached its limit. Shorten the text, or show more of its Prepares and Accepts.'),
      ),
    ];
  }
}

/** What a completion may add. */
interface Scope extends CompletionRules {
  readonly actors: Problem['actors'];
}

class SequenceSolver {
  private readonly problem: Problem;
  /** Each scope includes the previous one: only replies, also requests, and also an acceptor. */
  private readonly scopes: readonly Scope[];
  private readonly maxWork: number;

  constructor(sequence: Sequence, maxWork: number) {
    this.problem = toProblem(sequence);
    this.maxWork = maxWork;
    const asShown = { actors: this.problem.actors, addsRequests: false, ruleSwitch: null };
    const withRequests = { ...asShown, addsRequests: true };
    const larger = sequence.isAcceptorCountStated ? null : withOmittedAcceptor(this.problem);
    this.scopes = [asShown, withRequests, ...(larger === null ? [] : [{ ...withRequests, actors: larger.actors }])];
  }

  answer(): MessageAnswer[] {
    const { problem } = this;
    if (listAcceptors(problem).length === 0) return [answerPossible(undecided('The text has no acceptor.'))];
    const unexpected = problem.statements.find((statement) => explainWrongActor(problem, statement) !== null);
    const statements = problem.statements.slice(0, unexpected && problem.statements.indexOf(unexpected));
    const index = this.countLegalStatements(statements, this.scopes);
    if (index < statements.length) {
      const explanation = explainStatement(problem, index, (prefix) => this.complete(prefix, this.scopes));
      return [this.answerBrokenLine(statements[index]!, explanation, unexpected === undefined)];
    }
    if (unexpected !== undefined) return [this.answerBrokenLine(unexpected, explainWrongActor(problem, unexpected)!, false)];
    return this.answerCompleted(this.complete(statements, this.scopes)!);
  }

  private answerBrokenLine({ line }: Statement, { rule, reason }: Explanation, triesSwitches: boolean): MessageAnswer {
    if (rule === null) return answerPossible(undecided(`Synod cannot check line ${line}. ${reason}`), { line });
    const switchOffers = triesSwitches ? findSwitchOffers(this.problem, true) : [];
    return answerPossible(no(`Line ${line} breaks rule ${rule}. ${reason}`), { line, rule, switchOffers });
  }

  private answerCompleted(completion: Completion): MessageAnswer[] {
    const details = { ...playExample(completion), inferences: listInferences(this.problem, completion) };
    const acceptors = listAcceptors(completion).length;
    const majority = `A majority is ${majorityOf(acceptors)} of ${acceptors}.`;
    const added = listAddedRequests(completion).length;
    const possible =
      added === 0
        ? answerPossible(yes(`Every line follows the rules. ${majority}`), details)
        : this.answerIncomplete(added, majority, details);
    return [possible, answerChosen(completion, details.scenario)];
  }

  /** The author may have meant the text to be complete, and then needs to know what is wrong with it. */
  private answerIncomplete(addedRequests: number, majority: string, details: Partial<MessageFinding>): MessageAnswer {
    const { problem } = this;
    const asShown = this.scopes.slice(0, 1);
    const index = this.countLegalStatements(problem.statements, asShown);
    const { line } = problem.statements[index]!;
    const { rule, reason } = explainStatement(problem, index, (prefix) => this.complete(prefix, asShown));
    const consequence = rule === null ? 'need a variant of Paxos' : `break rule ${rule}`;
    const decision = yes(
      `With the inferred requests, every line follows the rules. ${majority} Without those requests, line ${line} would ${consequence}. ${reason}`,
    );
    const condition = `with ${pluralize(addedRequests, 'request')} that the text does not show.`;
    if (rule !== 'L3') return { ...answerPossible(decision, details), summary: `Yes, ${condition}` };
    // A value that the shown promises forbid is more often the point of an example, or its mistake, than an omission.
    const answer = answerPossible(decision, { ...details, switchOffers: findSwitchOffers(problem, false) });
    return { ...answer, summary: `Only ${condition} As written, line ${line} breaks rule L3.` };
  }

  /** Returns the length of the longest prefix that has a completion. */
  private countLegalStatements(statements: readonly Statement[], scopes: readonly Scope[]): number {
    const budget: Budget = { remaining: this.maxWork };
    let count = 0;
    for (const scope of scopes) {
      const isLegal = (length: number): boolean =>
        hasCompletion({ ...this.problem, actors: scope.actors, statements: statements.slice(0, length) }, scope, budget);
      // A line that fails in one scope often fails in the next one, which a single short search shows.
      if (!isLegal(count + 1)) continue;
      if (isLegal(statements.length)) return statements.length;
      const known = count + 1;
      count = known + partitionPoint(statements.length - known - 1, (offset) => isLegal(known + offset + 1));
    }
    return count;
  }

  private complete(statements: readonly Statement[], scopes: readonly Scope[]): Completion | null {
    const budget: Budget = { remaining: this.maxWork };
    for (const scope of scopes) {
      const completion = findCompletion({ ...this.problem, actors: scope.actors, statements }, scope, budget);
      if (completion !== null) return completion;
    }
    return null;
  }
}
