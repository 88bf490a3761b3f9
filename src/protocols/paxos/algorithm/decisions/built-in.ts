// The rules of Paxos.
import { compareBallots, higherBallot, nodeBitmask, NOOP, sameBallot } from '../../../../consensus/index.ts';
import { activeMembers, isQuorumOfAllConfigs } from '../configuration.ts';
import type { Decisions } from './decisions.ts';

export const BUILT_IN_DECISIONS: Decisions = {
  /** Phase 1b: an acceptor promises the ballot and reports its votes, unless it has promised a higher ballot (rules A1, A2, D2, D4). */
  answerPrepare(promised, votes, ballot) {
    if (compareBallots(ballot, promised) < 0) return { reply: 'reject', promised, reported: [], waitsForSync: false };
    return { reply: 'grant', promised: ballot, reported: votes, waitsForSync: true };
  },

  /** Phase 2b: an acceptor votes, unless it has promised a higher ballot. The vote raises its promise (rules A3, D3, D4). */
  answerAccept(promised, vote, m) {
    if (compareBallots(m.ballot, promised) < 0) return { reply: 'reject', promised, vote: null, waitsForSync: false };
    const hasVoted = vote !== undefined && sameBallot(vote.ballot, m.ballot);
    return { reply: 'grant', promised: m.ballot, vote: hasVoted ? null : m, waitsForSync: true };
  },

  /** A promise for an earlier ballot does not count, because the acceptor may have voted since it sent it (rule L1). */
  recordPromise(node, c, from, m) {
    if (!sameBallot(c.ballot, m.ballot)) return 'stale';
    if (c.promises.has(from)) return 'repeated';
    if (!activeMembers(node).includes(from)) return 'stale';
    c.promises.set(from, m);
    return 'counted';
  },

  /** A candidate is elected when a quorum of every active configuration has promised its ballot (rule L1). */
  isElected(node, c) {
    return isQuorumOfAllConfigs(node, nodeBitmask(c.promises.keys()), 'phase1');
  },

  /**
   * The central rule of Paxos (rule L3): in each slot, the leader adopts the reported vote with the highest ballot. If an entry is chosen,
   * some member of the leader's quorum has voted for it, and every later ballot has proposed that same entry.
   */
  mergeReport(highest, by, { ballot, entry }) {
    if (highest === undefined || compareBallots(ballot, highest.ballot) > 0) return { ballot, entry, by: [by] };
    return sameBallot(ballot, highest.ballot) ? { ...highest, by: [...highest.by, by] } : highest;
  },

  /** Phase 2a: the leader is free to propose any entry only if no promise has reported a vote (rules L3, V2). */
  valueToPropose(_slot, highest, wanted) {
    return highest === undefined ? { entry: wanted ?? NOOP } : { entry: highest.entry, adopted: highest };
  },

  /** An entry is chosen when a quorum has voted for it in one ballot (rule R1). */
  isChosen(_node, { count, needed }) {
    return count >= needed;
  },

  /** A vote in another ballot than the leader's may be for an entry that was not chosen (rule R2). */
  isMyVoteChosen(_slot, vote, leaderBallot) {
    return sameBallot(vote.ballot, leaderBallot);
  },

  /** A node applies the chosen entries up to the first gap (rule R3). */
  applyThrough({ commitIndex, log }) {
    let slot = commitIndex;
    while (log.chosen(slot + 1) !== undefined) slot++;
    return slot;
  },

  /** A client numbers its commands in order, so only a higher number is a new command (rule S2). */
  isDuplicate(sequence, lastSequence) {
    return sequence <= lastSequence;
  },

  /** A restarted acceptor has its last vote in each slot, and has promised the highest ballot in any record (rule D7). */
  restore(acceptor, records) {
    for (const record of records) {
      if ('ballot' in record) acceptor.promised = higherBallot(acceptor.promised, record.ballot);
      if (record.type === 'vote') acceptor.log.setVote(record.slot, record);
    }
  },
};
