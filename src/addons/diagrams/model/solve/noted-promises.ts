// An unread note over an acceptor may describe a vote, which its Promise would have to report. No verdict may rest on that Promise if the
// text omits it, or draws it without saying what it reports.
import { majorityOf } from '../../../../base/index.ts';
import type { BallotIndex, ReadingCaveats, UnreadNote } from '../sequence.ts';
import type { Violation } from './answer-broken-line.ts';
import type { DoubtfulLine } from './caveats.ts';
import { CompletionSearch, withDelays } from './completion-search.ts';
import type { Completion } from './completion.ts';
import { envelopeKeyOf, listAcceptors, listGranted, type Envelope } from './example.ts';
import { isMessageStatement, type CompletionProblem } from './problem.ts';
import { describeNotedPromise, listNotesOver } from './unread-notes.ts';
import { nameActors, nameMessage } from './wording.ts';

interface NotedPromise {
  readonly envelope: Envelope;
  /** The first line that needs the ballot's promises. */
  readonly line: number;
  readonly notes: readonly UnreadNote[];
  /** Whether the text shows that the Promise arrives before `line`. */
  readonly isDrawn: boolean;
}

/** Returns the first line of a ballot's Phase 2. If only its Phase 1 is drawn, a later decision stands for that line. */
function findProposalLine({ statements }: CompletionProblem, ballot: BallotIndex): number | undefined {
  const own = statements.filter(isMessageStatement).filter(({ envelope }) => envelope.ballot === ballot);
  const proposal = own.find(({ envelope: { type } }) => type === 'Accept' || type === 'Accepted');
  const decisions = statements.filter((each) => (isMessageStatement(each) ? each.envelope.type === 'Decided' : each.kind === 'chosen'));
  return (proposal ?? decisions.find(({ line }) => line > (own[0]?.line ?? Infinity)))?.line;
}

function listNotedPromises(problem: CompletionProblem, caveats: ReadingCaveats): NotedPromise[] {
  return problem.ballots.flatMap(({ proposer }, ballot) => {
    const line = findProposalLine(problem, ballot) ?? 0;
    const own = problem.statements.filter(isMessageStatement).filter(({ envelope }) => envelope.ballot === ballot);
    const prepare = own.find(({ envelope }) => envelope.type === 'Prepare');
    return listAcceptors(problem).flatMap((from) => {
      const envelope = { type: 'Promise', ballot, from, to: proposer } as const;
      const key = envelopeKeyOf(envelope);
      const copies = own.filter((each) => envelopeKeyOf(each.envelope) === key);
      const isDrawn = copies.some((each) => each.kind === 'deliver' && each.line < line);
      // A server promises when it sends its Prepare.
      const notes = listNotesOver(caveats, from, from === proposer ? Math.min(line, prepare?.line ?? line) : line, isDrawn);
      const statesReport = copies.some(({ message }) => message.type === 'Promise' && message.vote !== null);
      const isUsable = isDrawn || !problem.shown.has(key);
      return notes.length > 0 && isUsable && !statesReport ? { envelope, line, notes, isDrawn } : [];
    });
  });
}

function listUsedPromises(problem: CompletionProblem, { inferredPromises }: Completion, caveats: ReadingCaveats): NotedPromise[] {
  const used = new Set(inferredPromises.map(envelopeKeyOf));
  return listNotedPromises(problem, caveats).filter(({ envelope, isDrawn }) => isDrawn || used.has(envelopeKeyOf(envelope)));
}

function completeWithout(
  problem: CompletionProblem,
  noted: readonly NotedPromise[],
  found: Completion,
  maxWork: number,
): Completion | null {
  // An omitted Promise of another acceptor must not replace a drawn one.
  const replacements = noted
    .filter(({ isDrawn }) => isDrawn)
    .flatMap(({ envelope }) => listAcceptors(problem).map((from) => ({ ...envelope, from })))
    .filter((envelope) => envelope.from !== envelope.to && !problem.shown.has(envelopeKeyOf(envelope)));
  const excludedPromises = new Set([...noted.map(({ envelope }) => envelope), ...replacements].map(envelopeKeyOf));
  const search = new CompletionSearch({ ...problem, excludedPromises }, 'assumable', maxWork);
  return search.complete(found.delayedRequests.length > 0 ? withDelays(search.allScopes) : search.allScopes);
}

/**
 * Returns null if every completion needs such a Promise.
 * @throws BudgetExceededError
 */
export function completeWithoutNotedPromises(
  problem: CompletionProblem,
  found: Completion,
  caveats: ReadingCaveats,
  maxWork: number,
): Completion | null {
  const used = listUsedPromises(problem, found, caveats);
  if (used.length === 0) return found;
  const completion = completeWithout(problem, listNotedPromises(problem, caveats), found, maxWork);
  // The played run keeps a drawn promise at its line, and a server always uses its own promise.
  return completion !== null && used.some(({ envelope, isDrawn }) => isDrawn || envelope.from === envelope.to) ? found : completion;
}

function describe(problem: CompletionProblem, noted: readonly NotedPromise[]): string {
  const acceptors = nameActors(problem, ...noted.map(({ envelope }) => envelope.from));
  return describeNotedPromise(
    noted.flatMap(({ notes }) => notes),
    `${nameMessage(problem, noted[0]!.envelope)} from ${acceptors}`,
  );
}

/**
 * Names the first ballot that needs such a Promise.
 * @throws BudgetExceededError
 */
export function explainNotedPromises(
  problem: CompletionProblem,
  found: Completion,
  caveats: ReadingCaveats,
  maxWork: number,
): DoubtfulLine {
  const [noted, used] = [listNotedPromises(problem, caveats), listUsedPromises(problem, found, caveats)];
  const listUpTo = (ballot: BallotIndex): NotedPromise[] => noted.filter(({ envelope }) => envelope.ballot <= ballot);
  const ballots = [...new Set(used.map(({ envelope }) => envelope.ballot))];
  const ballot = ballots.slice(0, -1).find((each) => completeWithout(problem, listUpTo(each), found, maxWork) === null) ?? ballots.at(-1);
  const needed = used.filter(({ envelope }) => envelope.ballot === ballot);
  return { line: needed[0]!.line, reason: describe(problem, needed) };
}

/** Returns a sentence if a value breaks rule L3 by the votes of a quorum that needs such a Promise. */
export function describeNotedQuorum({ rule, index, search }: Violation, earlierRun: Completion | null, caveats: ReadingCaveats): string[] {
  const { problem } = search;
  const statement = problem.statements[index];
  if (rule !== 'L3' || statement === undefined || !isMessageStatement(statement)) return [];
  const { ballot } = statement.envelope;
  const earlier = problem.statements.slice(0, index).filter(isMessageStatement);
  const own = earlier.filter(({ envelope }) => envelope.ballot === ballot);
  const drawn = new Set(own.flatMap(({ kind, envelope }) => (kind === 'deliver' && envelope.type === 'Promise' ? envelope.from : [])));
  const needsOmitted = drawn.size < majorityOf(listAcceptors(problem).length);
  const prepared =
    earlierRun !== null && own.some(({ envelope }) => envelope.type === 'Prepare') ? listGranted(earlierRun, 'Prepare', ballot) : null;
  const noted = listNotedPromises(problem, caveats).filter(
    ({ envelope, isDrawn }) =>
      envelope.ballot === ballot && (isDrawn || (needsOmitted && (prepared?.some((step) => step.envelope.to === envelope.from) ?? true))),
  );
  return noted.length === 0 ? [] : [describe(problem, noted)];
}
