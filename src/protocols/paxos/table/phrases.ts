// Phrases that the solver's reasons share.
import { formatNodeList, formatWordList, majorityOf, phrase, byVocabulary } from '../../../base/index.ts';
import { formatTableBallot } from '../../../core/table/table-value.ts';
import { valueAt, votedRanks, votersAt, type Rank, type SlotVotes, type TableModel } from './table-model.ts';
import { listNodes, type NodeSet } from './node-sets.ts';
import type { SlotHistory } from './slot-history.ts';

/** Returns the sentence that explains which value a leader must propose (rule L3). */
export const highestVoteRule = (): string =>
  `A leader must propose the value with the highest ${phrase('ballot')} among the ${phrase('votes')} that its promises report.`;

export const formatNodeSet = (nodes: NodeSet): string => formatNodeList(listNodes(nodes));

/** Returns, for example, `ballot 3.n1`. */
export const describeBallot = ({ ballots }: TableModel, rank: Rank): string =>
  `${phrase('ballot')} ${formatTableBallot(ballots[rank]!.ballot)}`;

/** Returns `majority`, or for example `Phase 1 quorum of 4`. */
export function describeQuorum({ nodes, quorum1, quorum2 }: TableModel, phase: 1 | 2): string {
  const size = phase === 1 ? quorum1 : quorum2;
  return size === majorityOf(nodes) ? 'majority' : `Phase ${phase} quorum of ${size}`;
}

/** Describes these nodes' latest votes: `x in ballot 1 (n1 and n2) and y in ballot 2 (n3)`. */
export function describeVotes(model: TableModel, votes: SlotVotes, nodes: NodeSet): string {
  const ranks = votedRanks(votes).filter((rank) => (votersAt(votes, rank) & nodes) !== 0);
  return formatWordList(
    ranks.map(
      (r) => `${valueAt(votes, r)!} ${phrase('in:ballot')} ${describeBallot(model, r)} (${formatNodeSet(votersAt(votes, r) & nodes)})`,
    ),
  );
}

/** Describes the votes of a history that the table no longer shows: `n3 voted for y in ballot 2`. Returns null if there are none. */
export function describeOverwrittenVotes(model: TableModel, votes: SlotVotes, history: SlotHistory): string | null {
  const phrases = history.toReversed().flatMap(({ rank, value, voters }) => {
    const overwritten = voters & ~votersAt(votes, rank);
    return overwritten === 0
      ? []
      : [`${formatNodeSet(overwritten)} ${phrase('voted for')} ${value} ${phrase('in:ballot')} ${describeBallot(model, rank)}`];
  });
  return phrases.length === 0 ? null : phrases.join(', and ');
}

/** Names a ballot as the subject of “proposes”, which a number cannot be. */
export const describeProposer = (model: TableModel, rank: Rank): string =>
  `${byVocabulary('', 'the leader with ')}${describeBallot(model, rank)}`;
