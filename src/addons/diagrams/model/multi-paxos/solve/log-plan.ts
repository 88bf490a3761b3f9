// Maps the actors, ballots, slots and values of a Multi-Paxos diagram to those of a run.
import { minOf, type Notation, type Slot } from '../../../../../base/index.ts';
import { NO_BALLOT, type Ballot } from '../../../../../consensus/index.ts';
import { describeChosenPrefix } from '../../../../../core/table/log-table.ts';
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
  /** 1 if the text has a slot 0, which the engine lacks. Otherwise 0. */
  readonly slotShift: number;
  /** The last slot before those of the text. Every node starts with a checkpoint there, unless it is 0. */
  readonly chosenPrefix: Slot;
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
  const slotShift = firstSlot === 0 ? 1 : 0;
  const chosenPrefix = Math.max(0, firstSlot - 1);
  const renumbered = proposals.map(({ slot }) => slot).filter((slot) => nameSlot(log, slot) !== `slot ${slot + slotShift}`);
  if (renumbered.length > 0)
    notes.push(`In the run, ${nameSlot(log, minOf(renumbered))} is slot ${minOf(renumbered) + slotShift}, and so on.`);
  if (chosenPrefix > 0) notes.push(describeChosenPrefix({ chosenPrefix }));
  const learners = [...log.actors.keys()].slice(actors.length);
  if (learners.length > 0) notes.push(`The run omits ${nameActors(log, ...learners)}, because every server learns.`);
  return {
    nodeCount: actors.length,
    ballotOf: (ballot) => cluster.ballots.get(positionOf(ballot)) ?? NO_BALLOT,
    slotShift,
    chosenPrefix,
    notation: cluster.notation,
    notes,
  };
}

export const toRunSlot = ({ slotShift }: LogPlan, slot: Slot): Slot => slot + slotShift;

/** Returns the command that a scenario writes for a value: `v=red`, `x=4` or `no-op`. */
export const toCommand = (value: string): string =>
  entryCommandText({ ballot: NO_BALLOT, value: normalizeValue(value) ?? value.replace(/[=,]/g, ':') });
