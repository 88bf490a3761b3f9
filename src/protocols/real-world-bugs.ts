// For each rule switch of Paxos, a real system that had the bug, or a way in which it arises. Claims about systems need a published source.
import { perNotation, phrase } from '../base/index.ts';
import { DEFAULT_PROTOCOL, type AnyRuleSwitch, type HasProtocolName } from '../core/sim/protocol/protocol-registry.ts';
import type { PaxosRuleSwitch } from './paxos/algorithm/switches.ts';

const paxosRealWorldBugs = perNotation((): Readonly<Record<PaxosRuleSwitch, string>> => ({
  'promise-before-sync':
    'etcd has a flag, --unsafe-no-fsync, that disables fsync for its log. With that flag, a crash can make a node forget its vote in a Raft election.',
  'vote-before-sync':
    'NATS JetStream, by default, acknowledged a write immediately and called fsync every two minutes (Jepsen on NATS 2.12.1, 2025). ZooKeeper does not wait for the fsync either with forceSync=no, which its manual calls unsafe.',
  'own-value':
    'Redis Sentinel did this in effect. A promoted replica continued with its own data, so writes that only the old primary had were lost, acknowledged or not (Jepsen, 2013).',
  'skip-phase-1':
    'Any system where an operator or another service appoints the leader can have this bug, if the new leader starts writing without recovering the writes in progress.',
  'small-quorum':
    'In Elasticsearch before version 7, one node was enough for a quorum unless minimum_master_nodes was set. Two halves of a cluster could each elect a master.',
  'reuse-ballot':
    'Any system that keeps the round only in memory, or does not wait for the disk, can have this bug. Raft needs the same care for currentTerm and votedFor.',
  'ignore-promise':
    'Any system can have this bug if a node that can reach two leaders keeps accepting from both. The node then counts toward two majorities.',
  'reply-early':
    'By default (w: 1), MongoDB before version 5 acknowledged a write that only the primary had, and a failover could roll it back. Databases with asynchronous replication still do this.',
  'checkpoint-past-chosen':
    'Any system can have this bug if its state machine runs ahead of the log for speed, and the checkpoint is a copy of its memory.',
  'truncate-early':
    'Until 2026, a power failure could make ClickHouse Keeper delete its newest snapshot, because one step of writing the snapshot lacked an fsync. The log was already truncated by then (ClickHouse issue 111339).',
  'forget-sessions':
    'Any system can have this bug, because a checkpoint with only the data looks complete. Raft therefore makes the session table part of the state machine (Ongaro, 2014, §6.3).',
  'no-drift-bound':
    'Any system that trusts two clocks to run at the same rate can have this bug. etcd’s Raft library warns that a leader can keep its lease for too long if clock drift is unbounded.',
  'lease-below-gap':
    'Any system can have this bug if it assumes that nothing is chosen above the commit index. A log with gaps can have chosen slots there.',
  'forget-lease-holders': `Any system can have this bug if the list of lease holders belongs to one ${phrase('ballot')} and is discarded with that ${phrase('ballot')}.`,
  'follow-old-leader':
    'Any system can have this bug if a node assumes that the latest message comes from the latest leader. A message can be delayed for longer than an election.',
  'read-without-quorum':
    'In early 2014, leaders in etcd and Consul answered reads from local state without confirming their leadership (Jepsen, 2014).',
  'two-memberships':
    'Raft’s single-server membership change had this bug as first published. Two successive leaders could each start a change, and their quorums did not always overlap (Ongaro, raft-dev, 2015).',
  'adopt-stale-stop':
    'Synod had this bug up to engine 4. Stoppable Paxos (Lamport, Malkhi and Zhou, 2008) describes the rule that prevents it.',
  'keep-read-confirmed':
    'Synod had this bug up to engine 4. Any system can have it if it stores the result of a quorum check and the members then change.',
  'overwrite-lease':
    'Synod had this bug up to engine 4. It assumed that a new leader proves that older leases have expired, but former members can elect a leader too.',
  'apply-past-gap':
    'Any system can have this bug if it applies an entry as soon as it hears that the entry is chosen. Tests without lost messages do not find it.',
  'no-dedup':
    'Any system can have this bug if a client library retries writes automatically. The first attempt may have taken effect, and the server cannot recognize the retry.',
  amnesia: `Any system can have this bug if a failed machine is replaced under its old identity. Systems that truncate or rebuild a corrupted log and then keep ${phrase('voting')} were shown to lose data (Alagappan et al., 2018).`,
  'believe-commit-index':
    'Any system can have this bug if it copies Raft’s commit index without Raft’s consistency check. A Raft follower also compares the term of the preceding entry.',
  'adopt-any-vote': `Any implementation can have this bug if it takes the first report that it receives. Tests find it only if two ${phrase('ballots:attempt')} have left different ${phrase('votes')} in one slot.`,
  'forget-vote-ballot': `Any implementation can have this bug if it stores one ${phrase('ballot')} per acceptor, for both its promise and its ${phrase('votes')}. A later promise then makes an old ${phrase('vote')} look new.`,
  'vote-keeps-promise': `Any implementation can have this bug if it assumes that every Accept follows a Prepare for the same ${phrase('ballot')}. That Prepare may have been lost.`,
  'skip-no-op':
    'Any implementation can have this bug if a new leader loops over the reported entries instead of over the slots. Tests with one command at a time leave no gap.',
  'retry-fsync':
    'Until 2019, PostgreSQL retried a failed fsync of its data files. Linux had marked the unwritten pages as clean, so the retry reported success. PostgreSQL now stops instead, unless data_sync_retry is on.',
  'count-old-promise': `Any implementation can have this bug if a reply does not name the ${phrase('ballot')} that it answers, or if the candidate does not compare it with its own.`,
}));

/** Raft has no such texts, although some of its switches have the same names. */
export const realWorldBugsOf = ({ protocol = DEFAULT_PROTOCOL }: HasProtocolName): Readonly<Partial<Record<AnyRuleSwitch, string>>> =>
  protocol === 'multi-paxos' ? paxosRealWorldBugs() : {};
