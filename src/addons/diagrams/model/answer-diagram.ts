// Answers a diagram with the solver for its kind, and withholds each answer that depends on a doubtful guess of the cluster.
import { formatWordList, pluralize } from '../../../base/index.ts';
import { undecided, type TableDecision } from '../../../core/table/table-solver.ts';
import type { GuessedCluster } from './cluster-choices.ts';
import type { DiagramReading } from './diagram-reading.ts';
import { isLogSequence } from './multi-paxos/log-sequence.ts';
import { answerLogSequence } from './multi-paxos/solve/answer-log.ts';
import { answerSequence } from './solve/answer-sequence.ts';
import { answerPossible, summarizeOutcomes, type MessageAnswer, type MessageFinding } from './solve/message-answer.ts';

const DEPENDS_ON_CLUSTER = 'Undecided until the acceptors are named';

const solve = (reading: DiagramReading): readonly MessageAnswer[] =>
  isLogSequence(reading) ? answerLogSequence(reading) : answerSequence(reading);

export function answerDiagram(reading: DiagramReading): readonly MessageAnswer[] {
  const answers = solve(reading);
  const [possible, chosen] = answers;
  const finding = possible!.findings[0]!;
  const { withAllServers } = reading;
  if (withAllServers === undefined || (finding.verdict === 'undecided' && chosen === undefined)) return answers;
  const [otherPossible, otherChosen] = solve(withAllServers);
  const withhold = (each: MessageFinding): TableDecision => undecided(explainDoubt(reading, withAllServers, each));
  if (finding.verdict !== 'undecided' && otherPossible!.findings[0]!.verdict !== finding.verdict) {
    const { line, scenario = null, runNotes } = finding;
    return [answerPossible(withhold(finding), { scenario, ...(line !== undefined && { line }), ...(runNotes && { runNotes }) })];
  }
  const reason = `${finding.reason} The verdict is the same if ${describeOtherReading(reading)}.`;
  const confirmed = finding.verdict === 'undecided' ? possible! : { ...possible!, findings: [{ ...finding, reason }] };
  if (chosen === undefined) return [confirmed];
  const isCommon = ({ subject, verdict }: MessageFinding): boolean =>
    verdict === 'undecided' || otherChosen?.findings.find((other) => other.subject === subject)?.verdict === verdict;
  if (chosen.findings.every(isCommon)) return [confirmed, chosen];
  const findings = chosen.findings.map((each) => (isCommon(each) ? each : { ...each, ...withhold(each), outcome: DEPENDS_ON_CLUSTER }));
  return [confirmed, { ...chosen, summary: summarizeOutcomes(findings), findings }];
}

const listDoubtfulRoles = ({ guessedCluster }: DiagramReading): GuessedCluster['roles'] =>
  guessedCluster!.roles.filter(({ isDoubtful }) => isDoubtful);

/** Returns, for example, “Rome and Oslo are acceptors”. */
function describeOtherReading(reading: DiagramReading): string {
  const names = listDoubtfulRoles(reading).map(({ name }) => name.replaceAll('\n', ' '));
  return `${formatWordList(names)} ${names.length === 1 ? 'is an acceptor' : 'are acceptors'}`;
}

function explainDoubt(reading: DiagramReading, withAllServers: DiagramReading, { outcome, reason }: MessageFinding): string {
  const countAcceptors = ({ guessedCluster }: DiagramReading): string => pluralize(guessedCluster!.acceptorCount, 'acceptor');
  const { lifelineId } = listDoubtfulRoles(reading)[0]!;
  const declaration = `participant ${lifelineId} as ${lifelineId} (acceptor)`;
  return [
    `The answer depends on whether ${describeOtherReading(reading)}.`,
    `State the number of acceptors in a note such as “${countAcceptors(withAllServers)}”, or name each one as in “${declaration}”.`,
    `With ${countAcceptors(reading)}, the answer would be “${outcome}”. ${reason}`,
  ].join(' ');
}
