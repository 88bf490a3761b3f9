// Answers the questions about messages in time order: whether they are possible and what is chosen, or which line first breaks a rule.
import { majorityOf } from '../../../../base/index.ts';
import { undecided, yes } from '../../../../core/table/table-solver.ts';
import type { Sequence } from '../sequence.ts';
import { answerBrokenLine, nullIfSearchLimitReached, toFootnote, type Violation } from './answer-broken-line.ts';
import { answerChosen } from './answer-chosen.ts';
import { describeCoverage, findNoteConflict, findUnrequestedReply } from './caveats.ts';
import { CompletionSearch, withDelays, type BrokenLine } from './completion-search.ts';
import type { Completion } from './completion.ts';
import {
  describeCondition,
  describeMissingRequests,
  listInferences,
  listMissingRequests,
  summarizeOmittedRejects,
} from './describe-completion.ts';
import { listAcceptors } from './example.ts';
import { explainWrongActor } from './explain-line.ts';
import { answerPossible, type MessageAnswer, type MessageFinding } from './message-answer.ts';
import { completeWithoutNotedPromises, explainNotedPromises } from './noted-promises.ts';
import { withOwnRequests } from './own-requests.ts';
import type { RequestAllowance } from './pending-requests.ts';
import { playExample } from './play-example.ts';
import { endBefore, toSolverProblem, type CompletionProblem } from './problem.ts';
import { withholdChosen } from './unread-notes.ts';

/** Bounds each search: that for the first line that breaks a rule, and that for a completion. */
const MAX_WORK = 30_000_000;

const LIMIT_MESSAGE = 'The search for omitted messages has reached its limit. Shorten the text, or show more of its messages.';

/** Returns only the first answer if the messages themselves are in doubt. */
export const answerSequence = (sequence: Sequence, maxWork = MAX_WORK): readonly MessageAnswer[] =>
  nullIfSearchLimitReached(() => judgeSequence(sequence, maxWork)) ?? [answerPossible(undecided(LIMIT_MESSAGE))];

function judgeSequence(sequence: Sequence, maxWork: number): MessageAnswer[] {
  const whole = toSolverProblem(sequence);
  if (listAcceptors(whole).length === 0) return [answerPossible(undecided('The text has no acceptor.'))];
  const unexpected = whole.statements.find((statement) => explainWrongActor(whole, statement) !== null);
  const problem = unexpected === undefined ? whole : endBefore(unexpected, whole);
  const judge: Judge = (allowance) => judgeWithOwnRequests(problem, allowance, maxWork);
  // A diagram is impossible only if drawing more requests cannot make it legal.
  const { search, broken } = judge('any');
  const literal = new CompletionSearch(problem, 'any', maxWork);
  const answerViolation = (violation: Violation): MessageAnswer[] =>
    answerBrokenLine(blameAsDrawn(violation, judge), unexpected === undefined ? literal : null, sequence);
  if (broken !== null && broken.rule !== null) return answerViolation({ ...broken, rule: broken.rule, search });
  if (unexpected !== undefined) {
    const { rule, reason } = explainWrongActor(whole, unexpected)!;
    const { line } = unexpected;
    if (broken !== null || rule === null) return [answerUncheckedLine(broken ?? { line, reason })];
    return answerViolation({ line, rule, reason, index: problem.statements.length, scopes: search.allScopes, search });
  }
  if (broken !== null) {
    // The line needs a variant of Paxos, but breaks no rule, so a delay may explain it.
    const strict = new CompletionSearch(search.problem, 'assumable', maxWork);
    const delayed = nullIfSearchLimitReached(() => strict.complete(withDelays(strict.allScopes)));
    return delayed === null ? [answerUncheckedLine(broken)] : answerCompleted(strict, delayed, sequence);
  }
  const completion = search.complete(search.allScopes)!;
  if (listMissingRequests(problem, completion).length === 0) return answerCompleted(search, completion, sequence);
  const strict = judge('assumable');
  return strict.broken === null
    ? answerCompleted(strict.search, strict.search.complete(strict.search.allScopes)!, sequence)
    : [answerMissingRequests(strict.broken, search.problem, completion)];
}

interface Judgment {
  readonly search: CompletionSearch;
  readonly broken: BrokenLine | null;
}

type Judge = (allowance: RequestAllowance) => Judgment;

/** Assumes that each server handles its own requests as it sends them, unless a line is legal only otherwise. Rule L3 is never excused. */
function judgeWithOwnRequests(problem: CompletionProblem, allowance: RequestAllowance, maxWork: number): Judgment {
  const search = new CompletionSearch(withOwnRequests(problem), allowance, maxWork);
  const broken = search.findBrokenLineAsDrawn();
  if (search.problem === problem || broken === null || broken.rule === 'L3') return { search, broken };
  const literal = new CompletionSearch(problem, allowance, maxWork);
  const literallyBroken = literal.findBrokenLineAsDrawn();
  return (literallyBroken?.index ?? Infinity) > broken.index ? { search: literal, broken: literallyBroken } : { search, broken };
}

/** A request that the solver adds for one line can make a correct later line illegal. The line that needs the request gets the blame. */
function blameAsDrawn(violation: Violation, judge: Judge): Violation {
  if (violation.scopes.every(({ allowance }) => allowance === 'none')) return violation;
  const { search, broken } = judge('answered');
  if (broken === null || broken.index > violation.index) return { ...violation, scopes: search.allScopes, search };
  if (broken.rule === null) return violation;
  const isSame = broken.line === violation.line && broken.rule === violation.rule;
  return { ...broken, rule: broken.rule, search, ...(!isSame && { remaining: violation }) };
}

const describeConsequence = ({ line, rule, reason }: BrokenLine): string =>
  `line ${line} would ${rule === null ? 'need a variant of Paxos' : `break rule ${rule}`}. ${reason}`;

function answerMissingRequests(broken: BrokenLine, problem: CompletionProblem, completion: Completion): MessageAnswer {
  const reason = `Without more requests, ${describeConsequence(broken)} ${describeMissingRequests(problem, completion)}`;
  return answerPossible(undecided(reason), { line: broken.line, completion: toFootnote(problem, completion) });
}

const answerUncheckedLine = ({ line, reason }: Pick<BrokenLine, 'line' | 'reason'>, details: Partial<MessageFinding> = {}): MessageAnswer =>
  answerPossible(undecided(`Synod cannot check line ${line}. ${reason}`), { ...details, line });

function answerCompleted(search: CompletionSearch, found: Completion, sequence: Sequence): MessageAnswer[] {
  const { problem } = search;
  const trusted = completeWithoutNotedPromises(problem, found, sequence, search.maxWork);
  const completion = trusted ?? found;
  const details = { ...playExample(completion), inferences: listInferences(problem, completion) };
  const doubt = findUnrequestedReply(problem, sequence);
  if (doubt !== null) return [answerUncheckedLine(doubt, details)];
  const chosen = answerChosen(problem, completion, sequence, details.scenario);
  if (trusted === null)
    return [answerUncheckedLine(explainNotedPromises(problem, found, sequence, search.maxWork), details), withholdChosen(chosen)];
  const conflict = findNoteConflict(problem, completion, sequence);
  if (conflict !== null) return [answerUncheckedLine(conflict, details), chosen];
  const condition = describeCondition(completion);
  const sentences = [
    condition === null ? 'Yes.' : `Yes, ${condition}.`,
    ...summarizeOmittedRejects(problem, completion),
    ...describeCoverage(sequence),
  ];
  const possible = answerPossible(yes(explainCompleted(search, completion, sequence)), details);
  return [{ ...possible, summary: sentences.join(' ') }, chosen];
}

function explainCompleted(search: CompletionSearch, completion: Completion, { uncheckedLines }: Sequence): string {
  const acceptors = listAcceptors(completion).length;
  const checkedUnit = uncheckedLines.length === 0 ? 'line' : 'message';
  const result = `${checkedUnit} follows the rules. A majority is ${majorityOf(acceptors)} of ${acceptors}.`;
  // The author may have meant the text to be complete, and then needs to know what is wrong with it.
  const broken = search.findBrokenLine(search.replyScopes);
  if (broken === null) return `Every ${result}`;
  const inferred = completion.delayedRequests.length > 0 ? 'arrivals' : 'requests';
  return `With the inferred ${inferred}, every ${result} Without those ${inferred}, ${describeConsequence(broken)}`;
}
