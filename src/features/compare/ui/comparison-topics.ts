// Text of the Multi-Paxos and Raft comparison. Raft follows Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, 2014
// (section numbers from the extended version). Multi-Paxos follows src/protocols/paxos/SPEC.md.

interface TopicText {
  readonly name: string;
  readonly title: string;
  readonly paxos: string;
  readonly raft: string;
  /** Section references in the Raft paper. */
  readonly source: string;
}

export const PROTOCOL_DIFFERENCES = [
  {
    name: 'command',
    title: 'A command under a stable leader',
    paxos: 'Phase 2 alone: an Accept to each other member, an Accepted back (L1, R1).',
    raft: 'AppendEntries to each other server, a reply back: one round trip as well.',
    source: '§5.3',
  },
  {
    name: 'election',
    title: 'An election',
    paxos: 'A Prepare to all, promises from a quorum (A1, L1). Of two rivals, the one with the higher ballot wins.',
    raft: 'RequestVote to all, votes from a majority: one round as well. Each server has one vote a term. If the votes are split, a new term begins.',
    source: '§5.2',
  },
  {
    name: 'who',
    title: 'Who may lead',
    paxos:
      'Any member, whatever its log holds: acceptors compare ballots (A1). While a lease binds them, they refuse every candidate (Q3).',
    raft: 'Only a candidate whose log is at least as up to date as the voter’s: by the term of the last entry, then by its index.',
    source: '§5.4.1',
  },
  {
    name: 'carries',
    title: 'What a vote request and its answer carry',
    paxos: 'The ballot, and the first slot that is not known to be chosen. A promise reports every vote from there on (A2).',
    raft: 'Term, candidate, index and term of its last entry. The answer: a term, and yes or no. No entry flows to a candidate.',
    source: '§5.2, figure 2',
  },
  {
    name: 'repair',
    title: 'What a new leader does to the log',
    paxos:
      'It proposes the reported entries again, in its own ballot, and no-ops in the gaps (L3). It fetches what is known to be chosen (L2).',
    raft: 'Nothing to its own. Followers’ entries that conflict with it are deleted and overwritten.',
    source: '§5.3',
  },
  {
    name: 'holes',
    title: 'Holes in the log',
    paxos: 'Allowed within the window: each slot has its own votes. An entry is applied only when there is no hole before it (R3).',
    raft: 'None: a follower refuses an entry unless it has the one before it, with the term that the leader names for that one.',
    source: '§5.3',
  },
  {
    name: 'chosen',
    title: 'When an entry of an earlier leader counts',
    paxos: 'When a quorum has voted for it in one ballot (R1): a new leader proposes it again, and the nodes vote again.',
    raft: 'That a majority has it is not enough. A leader counts copies only of entries of its own term. The entries before are committed with them.',
    source: '§5.4.2',
  },
  {
    name: 'no-op',
    title: 'No-ops',
    paxos: 'Only in a gap: a slot in which nobody in the quorum has voted, below one in which somebody has (L3).',
    raft: 'One at the start of every term, so that the leader knows which entries are committed.',
    source: '§8',
  },
  {
    name: 'follower',
    title: 'A follower that lags',
    paxos: 'It asks any node that has them: chosen entries may be copied (R2). Or it is sent a checkpoint (R5).',
    raft: 'The leader steps back until the logs agree, and sends what follows; or it sends a snapshot.',
    source: '§5.3, §7',
  },
  {
    name: 'snapshots',
    title: 'Checkpoints',
    paxos: 'Each node takes its own, of what it has applied (C3). A setting coordinates them (C4).',
    raft: 'Each server takes its own, of committed entries.',
    source: '§7',
  },
  {
    name: 'members',
    title: 'Change of members',
    paxos:
      'An entry of the log lists the new members. They govern from a later slot on: after a pause, or without one by the α-window (M1–M3).',
    raft: 'Joint consensus: for a while each decision needs a majority of the old members and a majority of the new ones. (One server at a time: Ongaro’s dissertation, §4.)',
    source: '§6',
  },
  {
    name: 'reads',
    title: 'Reads',
    paxos: 'Through the log, by a round of heartbeats, or by a lease (Q1–Q4); stale at any node (Q5).',
    raft: 'At the leader, after a no-op of its term and a round of heartbeats; or by a lease, which trusts clocks.',
    source: '§8',
  },
  {
    name: 'disk',
    title: 'On disk before an answer',
    paxos: 'The promise and the vote (D2, D3); a candidate’s own ballot before it asks (D1).',
    raft: 'The current term, the vote of that term, and the log.',
    source: 'figure 2',
  },
] as const satisfies readonly TopicText[];

export type ProtocolDifference = (typeof PROTOCOL_DIFFERENCES)[number];
export type ProtocolDifferenceName = ProtocolDifference['name'];
