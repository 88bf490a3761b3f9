// For each rule that can be disabled, a real system that had the bug or a way in which it arises. Claims about named systems use only
// published sources.
import type { PaxosRuleSwitch } from '../algorithm/switches.ts';

export const PAXOS_REAL_WORLD_BUGS: Readonly<Record<PaxosRuleSwitch, string>> = {
  'promise-before-sync':
    'etcd has a flag, --unsafe-no-fsync, that turns off the sync of its log: a node votes in an election, and a crash can make it forget that vote.',
  'vote-before-sync':
    'NATS JetStream, by default, acknowledged a write at once and synced every two minutes (Jepsen on NATS 2.12.1, 2025). ZooKeeper does not wait for the sync either with forceSync=no, which its manual calls unsafe.',
  'own-value':
    'Redis Sentinel did this in effect: a promoted replica went on with its own data. What only the old primary had was lost, acknowledged or not (Jepsen, 2013).',
  'skip-phase-1':
    'Any system where an operator or another service appoints the leader can have this bug: the new leader writes at once, and has not asked what was under way.',
  'small-quorum':
    'Elasticsearch before version 7: unless minimum_master_nodes was set, one node was enough for a quorum. Two halves of a cluster could each elect a master.',
  'reuse-ballot':
    'Any system that keeps the round only in memory, or does not wait for the disk, can have this bug. Raft needs the same care for currentTerm and votedFor.',
  'ignore-promise':
    'Any system can have this bug if a node that still reaches two leaders goes on answering both: then it counts for two majorities.',
  'reply-early':
    'MongoDB before version 5: by default (w: 1) a write was acknowledged when only the primary had it, and a failover could undo it. Databases with asynchronous replication still do this.',
  'checkpoint-past-chosen':
    'Any system can have this bug if its state machine runs ahead of the log for speed, and the checkpoint is a copy of its memory.',
  'truncate-early':
    'ClickHouse Keeper until 2026: a power failure could make it delete its newest snapshot, because one step of writing it was not synced. The log below was cut already (its issue 111339).',
  'forget-sessions':
    'Any system can have this bug: a checkpoint of the data alone looks complete. In Raft the table is part of the state machine for this reason (Ongaro, 2014, §6.3).',
  'no-drift-bound':
    'Any system that trusts two clocks to run at the same rate can have this bug. The Raft library of etcd warns of it: if a clock may drift or pause without a bound, a leader can keep its lease for too long.',
  'lease-below-gap':
    'Any system can have this bug if it assumes that nothing is chosen above the commit index. A log with gaps can have chosen slots there.',
  'forget-lease-holders': 'Any system can have this bug if the list of lease holders belongs to one ballot, and is thrown away with it.',
  'follow-old-leader':
    'Any system can have this bug if a node takes the newest message for the newest leader. Messages can be late by more than an election.',
  'read-without-quorum':
    'etcd and Consul, in early 2014: a leader answered reads from its own state, and did not check that it still was the leader (Jepsen, 2014).',
  'two-memberships':
    'Raft’s change of a single server, as first published: one leader began a change, the next leader began another, and their quorums could have no node in common (Ongaro, raft-dev, 2015).',
  'adopt-stale-stop':
    'Synod had this bug up to engine 4. Stoppable Paxos (Lamport, Malkhi and Zhou, 2008) describes the rule that prevents it.',
  'keep-read-confirmed':
    'Synod had this bug up to engine 4. Any system can have it if it stores the result of a quorum check and the members then change.',
  'overwrite-lease':
    'Synod had this bug up to engine 4. It assumed that a new leader proves that older leases have expired, but former members can elect a leader too.',
  'apply-past-gap':
    'Any system can have this bug if it applies an entry as soon as it hears that the entry is chosen. Tests without lost messages do not find it.',
  'no-dedup':
    'Any system can have this bug if a client library sends a write again by itself: the first attempt may have taken effect, and the server cannot tell the two apart.',
  amnesia:
    'Any system can have this bug if a failed machine is replaced under its old name. Systems that cut or rebuild a damaged log, and then go on voting, were shown to lose data (Alagappan et al., 2018).',
  'believe-commit-index':
    'Any system can have this bug if it copies the commit index from Raft, but not the check that belongs to it: a follower of Raft also compares the term of the entry before.',
};
