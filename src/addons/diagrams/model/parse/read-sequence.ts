// Reads the messages of Paxos for one value from a Mermaid sequence diagram or from plain lines. docs/reference/diagrams.md has the syntax.
import type { Result } from '../../../../base/index.ts';
import { catchRefusal, TableTextError } from '../../../../core/syntax/source-line.ts';
import { NO_CLUSTER_CHOICES, type ClusterChoices } from '../cluster-choices.ts';
import { mapBallots, type Sequence, type SequenceEvent } from '../sequence.ts';
import { listActors } from './actors.ts';
import { BallotList } from './ballots.ts';
import { classifyStatements } from './classify.ts';
import { EXPECTED_ARROW_SYNTAX_HINT, readDiagram } from './diagram.ts';
import { EventList } from './event-list.ts';
import { recordGuesses } from './guesses.ts';
import { checkLabelLimits } from './label-limits.ts';
import { withLateArrivals } from './late-requests.ts';
import { ReadingLog } from './reading-log.ts';
import { assumeOneSlot, prepareStatements } from './single-run.ts';
import { listNamedSlots } from './slot-names.ts';
import { listSlotNames } from './slots.ts';

export const readSequence = (text: string, choices = NO_CLUSTER_CHOICES): Result<Sequence> =>
  catchRefusal(() => readOrRefuse(text, choices));

function readOrRefuse(text: string, choices: ClusterChoices): Sequence {
  const log = new ReadingLog();
  const diagram = readDiagram(text, log);
  const statements = classifyStatements(prepareStatements(diagram.statements, log), log);
  if (!statements.some(({ kind }) => kind === 'message'))
    throw new TableTextError(`The text has no Paxos messages; expected ${EXPECTED_ARROW_SYNTAX_HINT}.`);
  checkLabelLimits(statements);
  assumeOneSlot(statements, text, log);
  const actorList = listActors(diagram.lifelines, statements, log, choices);
  const ballotList = new BallotList(actorList.actors);
  for (const { label } of statements) ballotList.readComparisons(label);
  const [slot] = listNamedSlots(statements);
  const drawn = new EventList(statements, actorList, ballotList, log, slot).build();
  const events = slot === undefined ? drawn : drawn.map((event) => skipChosenSlot(event, drawn));
  const { ballots, order } = ballotList.sort(log);
  recordGuesses(statements, ballots, log);
  const sorted = events.map((event) =>
    event.kind === 'message' ? { ...event, message: mapBallots(event.message, (id) => order.indexOf(id)) } : event,
  );
  return {
    actors: actorList.actors,
    ...(slot !== undefined && { slot }),
    ballots,
    events: withLateArrivals(sorted, log),
    ignoredLines: log.listIgnoredLines(),
    ...log.listCaveats(),
    assumptions: log.listAssumptions(),
  };
}

/** After the slot is announced as chosen, a leader that proposes nothing there may have prepared only the later slots. */
function skipChosenSlot(event: SequenceEvent, events: readonly SequenceEvent[]): SequenceEvent {
  if (event.kind !== 'message' || event.message.type !== 'Promise' || event.message.vote !== 'none') return event;
  const { ballot } = event.message;
  const isAnnounced = events.some(
    (other) => other.line < event.line && (other.kind === 'chosen' || (other.kind === 'message' && other.message.type === 'Decided')),
  );
  const proposes = events.some((other) => other.kind === 'message' && other.message.type === 'Accept' && other.message.ballot === ballot);
  return isAnnounced && !proposes && listSlotNames(event.text).length === 0
    ? { ...event, message: { ...event.message, vote: null } }
    : event;
}
