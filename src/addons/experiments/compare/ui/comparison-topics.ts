// Text of the Multi-Paxos and Raft comparison. Raft follows Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, 2014
// (section numbers from the extended version). Multi-Paxos follows src/protocols/paxos/SPEC.md.
import { phrase, byVocabulary, perNotation } from '../../../../base/index.ts';

interface TopicText {
  readonly title: string;
  readonly paxos: string;
  readonly raft: string;
  /** Section references in the Raft paper. */
  readonly source: string;
}

export const protocolDifferences = perNotation(
  () =>
    ({
      command: {
        title: 'A command under a stable leader',
        paxos: 'Only Phase 2: the leader sends Accept to each other member and receives Accepted (L1, R1).',
        raft: 'The leader sends AppendEntries to each other server and receives a reply. This is also one round trip.',
        source: '§5.3',
      },
      election: {
        title: 'An election',
        paxos: `A candidate sends Prepare to all nodes and needs promises from a quorum (A1, L1). Of two candidates, the higher ${phrase('ballot')} wins.`,
        raft: 'A candidate sends RequestVote to all servers and needs votes from a majority. Each server has one vote per term. If the votes are split, a new term begins.',
        source: '§5.2',
      },
      who: {
        title: 'Eligible leaders',
        paxos: `Any member, regardless of its log, because acceptors compare only ${phrase('ballots')} (A1). An acceptor that has granted a lease refuses other candidates (Q3).`,
        raft: 'Only a candidate whose log is at least as up to date as the voter’s: by the term of the last entry, then by its index.',
        source: '§5.4.1',
      },
      carries: {
        title: 'Content of election messages',
        paxos: `Prepare carries the ${phrase('ballot')} and the first slot that is not known to be chosen. A promise reports every ${phrase('vote')} from that slot onward (A2).`,
        raft: 'RequestVote carries the term, the candidate, and the index and term of its last entry. The reply carries a term and the decision, but no entries.',
        source: '§5.2, figure 2',
      },
      repair: {
        title: 'Log repair by a new leader',
        paxos: `The leader proposes the reported entries again ${phrase('in:ballot')} its own ${phrase('ballot')}, and fills gaps with no-ops (L3). It fetches the entries that are known to be chosen (L2).`,
        raft: 'The leader keeps its own log. Conflicting entries on followers are overwritten.',
        source: '§5.3',
      },
      holes: {
        title: 'Gaps in the log',
        paxos: `Allowed within the window: each slot has its own ${phrase('votes:counted')}. An entry is applied only when there is no gap before it (R3).`,
        raft: 'None: a follower refuses an entry unless it has the preceding entry, with the same term as the leader.',
        source: '§5.3',
      },
      chosen: {
        title: 'Committing an earlier leader’s entry',
        paxos: `An entry is chosen when a quorum has ${phrase('voted for')} it ${phrase('in:ballot')} one ${phrase('ballot')} (R1). A new leader proposes the entry again, and the nodes ${byVocabulary('vote again', 'accept it again')}.`,
        raft: 'Replication on a majority is not enough. A leader counts replicas only for entries of its own term, and earlier entries are committed with those.',
        source: '§5.4.2',
      },
      'no-op': {
        title: 'No-ops',
        paxos: `Only in a gap: a slot for which the quorum reports no ${phrase('vote')}, below a slot with a reported ${phrase('vote:short')} (L3).`,
        raft: 'One at the start of every term, so that the leader knows which entries are committed.',
        source: '§8',
      },
      follower: {
        title: 'A lagging follower',
        paxos: 'The follower requests chosen entries, which any node may supply (R2), or receives a checkpoint (R5).',
        raft: 'The leader backtracks until the logs agree and sends the later entries, or sends a snapshot.',
        source: '§5.3, §7',
      },
      snapshots: {
        title: 'Checkpoints',
        paxos: 'Each node checkpoints its applied state independently (C3). Optionally, the leader coordinates the checkpoints (C4).',
        raft: 'Each server takes snapshots of its committed entries independently.',
        source: '§7',
      },
      members: {
        title: 'Membership changes',
        paxos:
          'A log entry lists the new members. They take effect α slots later, and the leader fills those slots with commands or no-ops (M1–M3).',
        raft: 'Joint consensus: during the change, each decision needs a majority of the old members and a majority of the new members. (One server at a time: Ongaro’s dissertation, §4.)',
        source: '§6',
      },
      reads: {
        title: 'Reads',
        paxos: 'Through the log, by a round of heartbeats, or by a lease (Q1–Q4). Any node can serve stale reads (Q5).',
        raft: 'At the leader, after a no-op of its term and a round of heartbeats; or by a lease, which relies on bounded clock drift.',
        source: '§8',
      },
      disk: {
        title: 'On disk before a reply',
        paxos: `The promise and the ${phrase('vote')} (D2, D3); a candidate’s own ${phrase('ballot')} before it sends Prepare (D1).`,
        raft: 'The current term, the vote of that term, and the log.',
        source: 'figure 2',
      },
    }) satisfies Record<string, TopicText>,
);

export type ProtocolDifferenceName = keyof ReturnType<typeof protocolDifferences>;
