// Draws a Multi-Paxos table by playing ballots in order. No acceptor votes twice in a slot, so the table shows every vote of its history,
// and no answer depends on an overwritten vote.
import { majorityOf, pickRandom, randomBetween, shuffled, type RandomStream, type Slot } from '../../../../../base/index.ts';
import type { LogTable, TableEntry, TableRow } from '../../../../../core/table/log-table.ts';
import { NO_BALLOT, type Ballot } from '../../../../../consensus/index.ts';
import { integersBetween, percentChance } from '../sampling.ts';
import { highestVote, NO_OP, votesIn } from './votes.ts';

/** Values are instructions, because any letter can begin the names of nodes, as in S1 or P1. */
export const VALUE_NAMES: readonly string[] = 'abs add clr dec div exp inc jmp mov mul neg pop ret shl sub xor'.split(' ');

export interface PaxosTableSize {
  readonly nodes: number;
  readonly slots: number;
  readonly ballots: number;
}

interface Acceptor extends TableRow {
  promised: Ballot;
  readonly entries: (TableEntry | null)[];
}

/** The table has promises and full ballots. `failedBallots` more ballots follow, which only a minority promises. */
export function drawPaxosTable(random: RandomStream, size: PaxosTableSize, failedBallots = 0): LogTable | null {
  const slots = integersBetween(1, size.slots);
  const rows = integersBetween(1, size.nodes).map((): Acceptor => ({ promised: NO_BALLOT, entries: slots.map(() => null) }));
  const unusedValues = shuffled(random, VALUE_NAMES);
  const majority = majorityOf(size.nodes);
  let round = 0;
  const prepare = (count: number): readonly Acceptor[] => {
    const quorum = shuffled(random, rows).slice(0, count);
    round += randomBetween(random, 1, failedBallots > 0 ? 3 : 2);
    const ballot: Ballot = { round, node: rows.indexOf(quorum[0]!) + 1 };
    for (const acceptor of quorum) acceptor.promised = ballot;
    return quorum;
  };
  for (let i = 0; i < size.ballots; i++) {
    const quorum = prepare(majority);
    const ballot = quorum[0]!.promised;
    // Early leaders reach few acceptors, which leaves room for competing values.
    const reachable = shuffled(random, rows).slice(0, randomBetween(random, 1, majority + i));
    const proposals = slots.map((slot) => requiredValue(quorum, slot));
    for (const [index, required] of proposals.entries()) {
      if (required === NO_OP && percentChance(random, 60)) continue;
      const hasNoVote = (acceptor: Acceptor): boolean => acceptor.entries[index] === null;
      // A ballot that reaches several acceptors reaches others in each slot, so that a table has slots of different kinds.
      const voters =
        reachable.length === 1
          ? reachable.filter(hasNoVote)
          : shuffled(random, rows.filter(hasNoVote)).slice(0, pickRandom(random, [0, 1, 1, majority - 1, majority, majority + i]));
      const value = voters.length === 0 ? undefined : (required ?? unusedValues.pop());
      if (value === undefined) continue;
      for (const voter of voters) {
        voter.promised = ballot;
        voter.entries[index] = { ballot, value };
      }
    }
  }
  for (let i = 0; i < failedBallots; i++) prepare(pickRandom(random, integersBetween(1, majority - 1)));
  const ballotsWithVotes = new Set(slots.flatMap((slot) => votesIn(rows, slot).map((vote) => vote.ballot.round)));
  const isFull = ballotsWithVotes.size === size.ballots && slots.every((slot) => votesIn(rows, slot).length > 0);
  return isFull ? { protocol: 'multi-paxos', rows } : null;
}

/** The value that a leader must propose after Phase 1 with these acceptors: the highest vote, a no-op in a gap, or null if it is free. */
export function requiredValue(quorum: readonly TableRow[], slot: Slot): string | null {
  const isGap = quorum.some((row) => row.entries.some((entry, index) => entry !== null && index >= slot));
  return highestVote(votesIn(quorum, slot))?.value ?? (isGap ? NO_OP : null);
}

/** Draws a table without promises. */
export function drawPaxosVotes(random: RandomStream, size: PaxosTableSize): LogTable | null {
  const table = drawPaxosTable(random, size);
  return table && { ...table, rows: table.rows.map(({ entries }) => ({ promised: null, entries })) };
}
