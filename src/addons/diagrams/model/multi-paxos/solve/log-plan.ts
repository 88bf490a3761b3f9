// Maps the actors, ballots, slots and values of a Multi-Paxos diagram to those of a run.
import type { Notation, Slot } from '../../../../../base/index.ts';
import { NO_BALLOT, type Ballot } from '../../../../../consensus/index.ts';
import { entryCommandText, normalizeValue } from '../../../../../core/table/table-value.ts';
import type { BallotIndex } from '../../sequence.ts';
import { planNodes } from '../../solve/cluster-plan.ts';
import type { Example } from '../../solve/example.ts';
import { nameActors } from '../../solve/wording.ts';
import { nameSlot } from '../describe-log-sequence.ts';
import type { VotingHistory } from './voting-history.ts';

/** Actor 0 is n1, and so on. Learners have no node. */
export interface LogPlan {
  readonly nodeCount: number;
  readonly ballotOf: (ballot: BallotIndex | null) => Ballot;
  readonly slotOf: (slot: Slot) => Slot;
  readonly notation: Notation;
  /** One sentence for each difference from the text. */
  readonly notes: readonly string[];
}

const UNSTATED_BALLOT = { label: 'old', round: 1, proposer: null };

export function planLog({ log, proposals }: VotingHistory): LogPlan {
  const actors = log.actors.filter(({ role }) => role !== 'learner');
  const positionOf = (ballot: BallotIndex | null): number => (ballot ?? -1) + 1;
  // The run needs an owner for a ballot that only a Promise mentions.
  const ballots = [UNSTATED_BALLOT, ...log.ballots].map(({ label, round, proposer }, position) => {
    const owner = proposer ?? log.earlierVotes.find(({ ballot }) => positionOf(ballot) === position)?.acceptor;
    return { label, round, proposer: owner ?? 0, isUsed: owner !== undefined, value: null, wanted: null };
  });
  const used = ballots.flatMap(({ isUsed }, position) => (isUsed ? position : []));
  const example: Example = { actors, ballots, steps: [], ruleSwitch: null };
  const cluster = planNodes(example, new Map(), used);
  const notes = [...cluster.notes];
  const firstSlot = proposals.length === 0 ? 1 : Math.min(...proposals.map(({ slot }) => slot));
  if (nameSlot(log, firstSlot) !== 'slot 1') notes.push(`In the run, ${nameSlot(log, firstSlot)} is slot 1, and so on.`);
  const learners = [...log.actors.keys()].slice(actors.length);
  if (learners.length > 0) notes.push(`The run omits ${nameActors(log, ...learners)}, because every server learns.`);
  return {
    nodeCount: actors.length,
    ballotOf: (ballot) => cluster.ballots.get(positionOf(ballot)) ?? NO_BALLOT,
    slotOf: (slot) => slot - firstSlot + 1,
    notation: cluster.notation,
    notes,
  };
}

/** Returns the command that a scenario writes for a value: `v=red`, `x=4` or `no-op`. */
export const toCommand = (value: string): string =>
  entryCommandText({ ballot: NO_BALLOT, value: normalizeValue(value) ?? value.replace(/[=,]/g, ':') });
