// Reads Paxos messages in time order from a Mermaid sequence diagram or from plain lines. docs/reference/sequences.md has the syntax.
import type { Result } from '../../../../../base/index.ts';
import { catchRefusal, quote, TableTextError } from '../../../../../core/table/table-source.ts';
import type { Sequence } from '../sequence.ts';
import { listActors } from './actors.ts';
import { BallotList, mapBallots } from './ballots.ts';
import { classifyStatements } from './classify.ts';
import { EXPECTED_MESSAGE, readDiagram, type Statement } from './diagram.ts';
import { EventList } from './event-list.ts';
import { ReadingLog } from './reading-log.ts';
import { refuseOtherProtocols, refuseSeveralCases, refuseSeveralCommands, refuseSeveralSlots } from './single-run.ts';

export const readSequence = (text: string): Result<Sequence> => catchRefusal(() => readOrRefuse(text));

function readOrRefuse(text: string): Sequence {
  const log = new ReadingLog();
  const diagram = readDiagram(text, log);
  refuseOtherProtocols(diagram.statements);
  refuseSeveralSlots(diagram.statements, log);
  refuseSeveralCases(diagram.statements, log);
  const statements = classifyStatements(joinBareBallotPairs(joinBallotPairs(diagram.statements), log), log);
  if (!statements.some(({ kind }) => kind === 'message'))
    throw new TableTextError(`The text has no Paxos messages; expected ${EXPECTED_MESSAGE}.`);
  const actorList = listActors(diagram.lifelines, statements, log);
  const ballotList = new BallotList(actorList.actors);
  const events = new EventList(statements, actorList, ballotList, log).build();
  refuseSeveralCommands(events, text);
  const { ballots, order } = ballotList.sort(log);
  return {
    actors: actorList.actors,
    isAcceptorCountStated: actorList.countSource !== null,
    ballots,
    events: events.map((event) =>
      event.kind === 'message' ? { ...event, message: mapBallots(event.message, (id) => order.indexOf(id)) } : event,
    ),
    ignoredLines: log.listIgnoredLines(),
    uncheckedLines: log.listUncheckedLines(),
    assumptions: log.listAssumptions(),
  };
}

const PAIR = /[(<⟨[{](\d+), ?(\w+)[)>⟩\]}]/g;
const PREPARED_PAIR = new RegExp(String.raw`prepare ?(?:\(|\(?\w+ ?= ?)${PAIR.source}`, 'i');

/** Rewrites a ballot such as that of `Prepare((3, P1))` as `3.P1` in every label, where it would look like a ballot and a value. */
function joinBallotPairs(statements: readonly Statement[]): Statement[] {
  const owners = new Set(statements.map(({ label }) => PREPARED_PAIR.exec(label)?.[2]));
  const join = (pair: string, round: string, owner: string): string => (owners.has(owner) ? ` ${round}.${owner}` : pair);
  return statements.map((statement) => ({ ...statement, label: statement.label.replace(PAIR, join) }));
}

const BARE_PAIR = /(?<=[(,=] ?)(\d+), ?(\w+)(?=[,)])/g;

/** `Prepare(3, 1)` may carry a value. It has the ballot 3.1 if an Accept repeats such a pair before its value. */
function joinBareBallotPairs(statements: readonly Statement[], log: ReadingLog): readonly Statement[] {
  const listPairs = (pattern: RegExp): string[] => statements.flatMap(({ label }) => pattern.exec(label)?.slice(1).join('.') ?? []);
  const prepared = new Set(listPairs(/prepare ?\((\d+), ?(\p{L}?\d+)\)/iu));
  if (!listPairs(/(?:accept!?|propose) ?\((\d+), ?(\w+),/i).some((pair) => prepared.has(pair))) return statements;
  return statements.map((statement) => {
    const label = statement.label.replace(BARE_PAIR, (pair, round: string, owner: string) => {
      const ballot = `${round}.${owner}`;
      if (!prepared.has(ballot)) return pair;
      log.assume(`${quote(pair)} is the ballot ${ballot}`, statement.source);
      return ballot;
    });
    return { ...statement, label };
  });
}
