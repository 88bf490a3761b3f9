// Prepares a table for the solver. Only the order of ballots matters, so each ballot is replaced by its rank in an ascending list. The list
// also has ballots that the table does not show, because their votes may have been overwritten.
import { memoizeByObject, type NodeId, type Slot } from '../../../base/index.ts';
import { tableEntryToOperation, operationToValue } from '../../../core/table/table-value.ts';
import { writtenSlotOf, type LogTable, type TableEntry } from '../../../core/table/log-table.ts';
import { compareBallots, NO_BALLOT, isWitness, quorumSize, type Ballot } from '../../../consensus/index.ts';
import { countNodes, listSetsOfAtLeast, nodesWhere, type NodeSet } from './node-sets.ts';

/** An index into `TableModel.ballots`. */
export type Rank = number;

/** The rank of a missing vote or promise. */
export const NO_RANK: Rank = -1;

/** The number of unlisted ballots that the model keeps between two neighboring ballots of the table. */
const UNLISTED_BALLOTS_PER_GAP = 2;
/** The same number for a second attempt, which is slower but finds histories with more overwritten votes. */
const REFINED_BALLOTS_PER_GAP = 4;
/** The searches take time quadratic in the number of ballots, including the unlisted ones. */
const MAX_SEARCHED_BALLOTS = 300;

interface RankedBallot {
  readonly ballot: Ballot;
  /** True if the ballot appears in the table. */
  readonly isListed: boolean;
  /** True if this unlisted ballot also represents further ballots of its gap, which the model omits. */
  readonly isRange: boolean;
  /** The nodes that can have taken part in the ballot: their promise is unknown, or at least this high. */
  readonly eligible: NodeSet;
}

/** The latest votes in one slot. Element 0 of each list belongs to n1. */
export interface SlotVotes {
  readonly slot: Slot;
  /** The slot's number in reasons. */
  readonly writtenSlot: number;
  readonly ranks: readonly Rank[];
  readonly values: readonly (string | null)[];
}

export interface TableModel {
  readonly table: LogTable;
  readonly nodes: number;
  readonly quorum1: number;
  readonly quorum2: number;
  /** The nodes that are not witnesses. */
  readonly replicas: NodeSet;
  /** Every set of exactly `quorum1` nodes. */
  readonly quorums: readonly NodeSet[];
  /** Every set of at least `quorum1` nodes. A leader may wait for more promises than it needs. */
  readonly quorumsOfAnySize: readonly NodeSet[];
  /** False if all ballots are plain numbers. Then no ballot lies between 3 and 4, as in a textbook. */
  readonly hasOwners: boolean;
  readonly ballots: readonly RankedBallot[];
  /** Each node's promise, or null if the promise is unknown. */
  readonly promises: readonly (Rank | null)[];
  /** Each node's highest vote in any slot. */
  readonly highestVotes: readonly Rank[];
  /** Each node's promise, or its highest vote if the promise is unknown. */
  readonly lowestPromises: readonly Rank[];
  /** Element 0 is slot 1. */
  readonly slots: readonly SlotVotes[];
  /** A plain number whose round occurs with several owners, so that its order among them is unknown. */
  readonly ambiguousBallot: Ballot | null;
}

export function buildTableModel(table: LogTable, unlistedPerGap = UNLISTED_BALLOTS_PER_GAP): TableModel {
  const { rows } = table;
  const nodes = rows.length;
  const settings = { nodes, quorum1: 0, quorum2: 0, witnesses: 0, ...table.quorums };
  const { listed, aliases, ambiguousBallot } = listBallots(table);
  const hasOwners = listed.some((b) => b.node > 0);
  const all = addUnlistedBallots(listed, hasOwners ? listed.reduce((most, b) => Math.max(most, b.node), nodes) : 0, unlistedPerGap);
  const ranks = new Map(all.map(({ ballot }, rank) => [ballotKey(ballot), rank]));
  const rankOf = (ballot: Ballot): Rank => ranks.get(ballotKey(aliases.get(ballotKey(ballot)) ?? ballot)) ?? NO_RANK;
  const promises = rows.map(({ promised }) => (promised === null ? null : rankOf(promised)));
  const slots = readSlots(table, rankOf);
  const highestVotes = rows.map((_, i) => slots.reduce((highest, votes) => Math.max(highest, votes.ranks[i]!), NO_RANK));
  const quorum1 = quorumSize(settings, nodes, 'phase1');
  const quorumsOfAnySize = listSetsOfAtLeast(quorum1, nodes);
  return {
    table,
    nodes,
    quorum1,
    quorum2: quorumSize(settings, nodes, 'phase2'),
    replicas: nodesWhere(nodeIds(nodes), (node) => !isWitness(settings, node)),
    quorums: quorumsOfAnySize.filter((set) => countNodes(set) === quorum1),
    quorumsOfAnySize,
    hasOwners,
    ballots: all.map((b, rank) => ({ ...b, eligible: nodesWhere(promises, (promise) => promise === null || promise >= rank) })),
    promises,
    highestVotes,
    lowestPromises: promises.map((promise, i) => promise ?? highestVotes[i]!),
    slots,
    ambiguousBallot,
  };
}

/** A candidate counts its own promise, so a quorum of witnesses elects no leader. */
export const electingQuorums = ({ quorums, replicas }: TableModel): NodeSet[] => quorums.filter((quorum) => (quorum & replicas) !== 0);

export const isSearchable = (model: TableModel): boolean => model.ballots.length <= MAX_SEARCHED_BALLOTS;

/** Returns a model with more unlisted ballots, or null if the given model omits none. */
export const refinedModelOf = memoizeByObject(({ table, ballots }: TableModel): TableModel | null =>
  ballots.some((b) => b.isRange) ? buildTableModel(table, REFINED_BALLOTS_PER_GAP) : null,
);

export const nodeIds = (nodes: number): NodeId[] => Array.from({ length: nodes }, (_, i) => i + 1);

const ballotKey = ({ round, node }: Ballot): number => round * 1024 + node;

interface ListedBallots {
  readonly listed: readonly Ballot[];
  /** A plain `3` means `3.n1` if that is the table's only other ballot of round 3. */
  readonly aliases: ReadonlyMap<number, Ballot>;
  readonly ambiguousBallot: Ballot | null;
}

function listBallots({ rows }: LogTable): ListedBallots {
  const distinct = new Map<number, Ballot>();
  for (const { promised, entries } of rows)
    for (const ballot of [promised, ...entries.map((entry) => entry?.ballot ?? null)])
      if (ballot !== null && ballot.round > 0) distinct.set(ballotKey(ballot), ballot);
  const sorted = [...distinct.values()].sort(compareBallots);
  const aliases = new Map<number, Ballot>();
  let ambiguousBallot: Ballot | null = null;
  for (const [i, ballot] of sorted.entries()) {
    if (ballot.node !== 0 || sorted[i + 1]?.round !== ballot.round) continue;
    aliases.set(ballotKey(ballot), sorted[i + 1]!);
    if (sorted[i + 2]?.round === ballot.round) ambiguousBallot ??= ballot;
  }
  return { listed: sorted.filter((ballot) => !aliases.has(ballotKey(ballot))), aliases, ambiguousBallot };
}

/** Returns the next higher ballot. `owners` is the number of nodes that own ballots, or 0 for plain numbers. */
export const nextBallot = ({ round, node }: Ballot, owners: number): Ballot =>
  node > 0 && node < owners ? { round, node: node + 1 } : { round: round + 1, node: Math.min(owners, 1) };

function addUnlistedBallots(listed: readonly Ballot[], owners: number, perGap: number): Omit<RankedBallot, 'eligible'>[] {
  return listed.flatMap((ballot, i) => {
    const gap: Ballot[] = [];
    let next = nextBallot(listed[i - 1] ?? NO_BALLOT, owners);
    for (; compareBallots(next, ballot) < 0 && gap.length < perGap; next = nextBallot(next, owners)) gap.push(next);
    const isRange = compareBallots(next, ballot) < 0;
    return [...gap.map((unlisted) => ({ ballot: unlisted, isListed: false, isRange })), { ballot, isListed: true, isRange: false }];
  });
}

function readSlots(table: LogTable, rankOf: (ballot: Ballot) => Rank): SlotVotes[] {
  const { rows } = table;
  const valueOf = (entry: TableEntry): string => entry.value ?? operationToValue(tableEntryToOperation(entry));
  return Array.from({ length: Math.max(0, ...rows.map((row) => row.entries.length)) }, (_, i) => {
    const entries = rows.map((row) => row.entries[i] ?? null);
    return {
      slot: i + 1,
      writtenSlot: writtenSlotOf(table, i + 1),
      ranks: entries.map((entry) => (entry === null ? NO_RANK : rankOf(entry.ballot))),
      values: entries.map((entry) => (entry === null ? null : valueOf(entry))),
    };
  });
}

/** Returns the votes in a slot, which may lie beyond the table. */
export const votesInSlot = ({ table, slots, promises }: TableModel, slot: Slot): SlotVotes =>
  slots[slot - 1] ?? {
    slot,
    writtenSlot: writtenSlotOf(table, slot),
    ranks: promises.map(() => NO_RANK),
    values: promises.map(() => null),
  };

export const votersAt = ({ ranks }: SlotVotes, rank: Rank): NodeSet => nodesWhere(ranks, (r) => r === rank);

/** Returns the value that the table shows for a ballot in this slot, or null. */
export const valueAt = ({ ranks, values }: SlotVotes, rank: Rank): string | null => values[ranks.indexOf(rank)] ?? null;

/** Lists the ballots in which the slot has votes, lowest first. */
export const votedRanks = ({ ranks }: SlotVotes): Rank[] => [...new Set(ranks)].filter((r) => r !== NO_RANK).sort((a, b) => a - b);

/** Returns the highest ballot among these nodes' latest votes. */
export const highestRankAmong = ({ ranks }: SlotVotes, nodes: NodeSet): Rank =>
  ranks.reduce((highest, rank, i) => (((nodes >> i) & 1) === 1 ? Math.max(highest, rank) : highest), NO_RANK);
