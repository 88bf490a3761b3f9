// Reads a Multi-Paxos diagram. docs/reference/diagrams.md has the syntax.
import { TableTextError } from '../../../../../core/syntax/source-line.ts';
import type { ClusterChoices } from '../../cluster-choices.ts';
import { listActors } from '../../parse/actors.ts';
import { BallotList, type BallotId } from '../../parse/ballots.ts';
import { readDiagram, type Statement } from '../../parse/diagram.ts';
import { ALTERNATIVE_CASE_PATTERN } from '../../parse/guesses.ts';
import { checkLabelLimits } from '../../parse/label-limits.ts';
import { withLateLogArrivals } from '../../parse/late-requests.ts';
import { prepareStatements } from '../../parse/single-run.ts';
import { isSameExchange, listMessages, type Doubt, type LogEvent, type LogSequence } from '../log-sequence.ts';
import { classifyArrows } from './classify-arrows.ts';
import { DoubtLog } from './doubt-log.ts';
import { LogEventList } from './log-event-list.ts';
import { ReadingContext } from './reading-context.ts';

/**
 * `doubts` are those about reading the text as Multi-Paxos at all.
 * @throws TableTextError
 */
export function readLogSequence(text: string, choices: ClusterChoices, doubts: readonly Doubt[] = []): LogSequence {
  const log = new DoubtLog();
  const diagram = readDiagram(text, log);
  const statements = classifyArrows(prepareStatements(diagram.statements, log), log);
  if (!statements.some(({ kind }) => kind === 'message'))
    throw new TableTextError('The text has no Multi-Paxos messages; expected lines such as “S1 -> S2: Accept(3, slot=1, X)”.');
  checkLabelLimits(statements);
  const actorList = listActors(diagram.lifelines, statements, log, choices);
  const context = new ReadingContext(statements, new BallotList(actorList.actors), log);
  for (const { label } of statements) context.ballots.readComparisons(label);
  new LogEventList(statements, actorList, context).build();
  recordLimitations(diagram.statements, log);
  guessSeparateRuns(context.events, log);
  if (Object.keys(context.slots.labels).length > 0) log.guess('The slots are symbols', statements[0]!.source);
  const { ballots, order } = context.ballots.sort(log);
  const sorted = context.events.map((event) => sortBallots(event, order));
  return {
    actors: actorList.actors,
    ballots,
    events: withLateLogArrivals(sorted, log),
    slotLabels: context.slots.labels,
    doubts: [...log.doubts, ...doubts].sort((a, b) => a.line - b.line),
    ignoredLines: log.listIgnoredLines(),
    ...log.listCaveats(),
    assumptions: log.listAssumptions(),
  };
}

/** Finds signs that the diagram is not one whole run of a fixed cluster. Most of them are labels of Synod's export. */
function recordLimitations(statements: readonly Statement[], log: DoubtLog): void {
  const drawsOwnRequests = statements.some((each) => each.kind === 'arrow' && each.from === each.to);
  for (const { kind, label, source } of statements) {
    if (/^is added, with|, slot \d+: (?:stop )?\{/.test(label))
      log.doubt(`The members change on line ${source.line}, and Synod checks only a fixed cluster`, statements[0]!.source);
    if (kind !== 'note') continue;
    if (ALTERNATIVE_CASE_PATTERN.test(label) || /\bbasic.paxos/i.test(label))
      log.guess(`Line ${source.line} may begin a separate run`, source);
    if (label.endsWith('of the run lie before.')) log.doubt('The diagram omits the start of its run', source);
    // Earlier releases did not show which requests a crash erases.
    if (/^crashes, [1-9]\d* record/.test(label) && !drawsOwnRequests) log.doubt('The text does not say which records are lost', source);
  }
}

/** After an unread note, a request that has already arrived may begin a second example. */
function guessSeparateRuns(events: readonly LogEvent[], log: DoubtLog): void {
  const { uncheckedLines } = log.listCaveats();
  const requests = listMessages(events, 'Prepare', 'Accept').filter(({ delivery }) => delivery === 'immediate');
  for (const request of requests) {
    const first = requests.find((other) => other.to === request.to && isSameExchange(other, request))!;
    const note = uncheckedLines.findLast((line) => first.line < line && line < request.line);
    if (note !== undefined) log.guess(`Line ${note} may begin a separate run`, request);
  }
}

function sortBallots(event: LogEvent, order: readonly BallotId[]): LogEvent {
  if (event.kind !== 'message' || event.message.type === 'Decided') return event;
  const message = { ...event.message, ballot: order.indexOf(event.message.ballot) };
  if (message.type !== 'Promise') return { ...event, message };
  const votes = message.votes.map((vote) => ({ ...vote, ballot: vote.ballot === null ? null : order.indexOf(vote.ballot) }));
  return { ...event, message: { ...message, votes } };
}
