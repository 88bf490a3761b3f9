// The long texts of Multi-Paxos, and the settings, rule switches, messages and conditions that some of its configurations do not use.
import type { ProtocolHelp } from '../../../core/sim/protocol/protocol-texts.ts';
import {
  needsCheckpoints,
  needsLeases,
  noEffectIf,
  partialEffectIf,
  type LimitationRule,
  type ProtocolLimitations,
} from '../../../core/sim/config/limitation.ts';
import { isWitness } from '../../../consensus/index.ts';
import { usesCoordinatedCheckpoints } from '../algorithm/settings.ts';
import { paxosRuleSwitches, type PaxosRuleSwitch } from '../algorithm/switches.ts';
import { paxosCheckTitles } from '../checks/titles.ts';
import { nodeName, phrase, perNotation, byVocabulary } from '../../../base/index.ts';

// Basic Paxos keeps no leader between commands (rule E4).
const needsStableLeader: LimitationRule = (c) => noEffectIf(c.election === 'basic', 'election=basic has no stable leader');
// Basic Paxos (rule E4) and ballot leader election (rule E8) skip the pre-vote (rule E5).
const needsPreVoteMode: LimitationRule = (c) =>
  noEffectIf(c.election === 'basic' || c.election === 'ble', `election=${c.election} runs no pre-vote`);
const needsPreVote: LimitationRule = (c) => needsPreVoteMode(c) ?? noEffectIf(!c.preVote, 'pre-vote is off');
// Nodes send probes only for ballot leader election (rule E7) or for a preferred leader (rule H3).
const needsProbes: LimitationRule = (c) =>
  noEffectIf(c.election !== 'ble' && c.preferredLeader === 0, 'only election=ble and a preferred leader send probes');
const needsFollowerLeases: LimitationRule = (c) => noEffectIf(c.followerLeaseMicros === 0, 'follower leases are off (follower-lease=0)');
const needsCoordination: LimitationRule = (c) =>
  needsCheckpoints(c) ?? noEffectIf(!usesCoordinatedCheckpoints(c), 'checkpoints are not coordinated');

const cappedQuorum =
  (name: 'quorum1' | 'quorum2'): LimitationRule =>
  (c) =>
    partialEffectIf(c[name] > c.nodes, `a quorum cannot be larger than the cluster (${c.nodes} nodes)`);

const PAXOS_LIMITATIONS: ProtocolLimitations = {
  settings: {
    preVote: needsPreVoteMode,
    checkQuorum: needsStableLeader,
    heartbeatMicros: needsStableLeader,
    preferredLeader: (c) =>
      needsStableLeader(c) ?? noEffectIf(isWitness(c, c.preferredLeader), `${nodeName(c.preferredLeader)} is a witness`),
    thrifty: (c) => partialEffectIf(c.election === 'basic', 'election=basic sends every Accept to all members'),
    quorum1: cappedQuorum('quorum1'),
    quorum2: cappedQuorum('quorum2'),
    witnesses: (c) => partialEffectIf(c.witnesses >= c.nodes, `${nodeName(1)} is never a witness`),
    // Rule M3: α is fixed when the cluster starts, and is at least the initial window.
    window(c) {
      const alpha = Math.max(c.alpha, c.initialWindow);
      return partialEffectIf(c.window > alpha, `alpha=${alpha} caps the window at ${alpha}, and only a new run can raise alpha`);
    },
    alpha: (c) => partialEffectIf(c.alpha < c.initialWindow, `alpha is raised to the initial window, ${c.initialWindow}`),
    batchSize: (c) => partialEffectIf(c.election === 'basic', `election=basic proposes one command per ${phrase('ballot')}`),
    batchMicros: (c) => noEffectIf(c.batchSize === 1, 'with batch=1, a batch is always full'),
    checkpointPolicy: (c) => needsCheckpoints(c) ?? needsStableLeader(c),
    checkpointMode: (c) =>
      partialEffectIf(
        c.checkpointMode === 'idle' && usesCoordinatedCheckpoints(c),
        'coordinated checkpoints start immediately, in the background',
      ),
    checkpointWaitMicros: (c) =>
      needsCheckpoints(c) ??
      noEffectIf(c.checkpointMode !== 'idle' && !usesCoordinatedCheckpoints(c), 'only coordinated and idle checkpoints wait'),
    leaseMicros: (c) => partialEffectIf(c.election === 'basic', 'election=basic serves no reads under a lease'),
    // Rule Q4: a follower's lease must end within the leader's lease.
    followerLeaseMicros: (c) =>
      needsStableLeader(c) ??
      partialEffectIf(c.followerLeaseMicros > c.leaseMicros, 'the leader grants no follower lease that is longer than its own lease'),
    readMode: (c) =>
      partialEffectIf(
        c.election === 'basic' && c.readMode !== 'log' && c.readMode !== 'stale',
        'election=basic sends such reads through the log',
      ) ??
      partialEffectIf(
        c.readMode === 'follower-lease' && c.followerLeaseMicros === 0,
        'follower leases are off (follower-lease=0), so the leader serves the reads',
      ),
  },
  switches: {
    'checkpoint-past-chosen': needsCheckpoints,
    'truncate-early': needsCheckpoints,
    'forget-sessions': needsCheckpoints,
    'no-drift-bound': (c) => needsLeases(c) ?? noEffectIf(c.driftPpm === 0, 'the clocks do not drift (drift=0)'),
    'overwrite-lease': needsLeases,
    'lease-below-gap': needsFollowerLeases,
    'forget-lease-holders': needsFollowerLeases,
  },
  messages: {
    PreVote: needsPreVote,
    PreVoteReply: needsPreVote,
    Probe: needsProbes,
    ProbeReply: needsProbes,
    TakeOver: needsStableLeader,
    LeaseRequest: needsFollowerLeases,
    LeaseGrant: needsFollowerLeases,
    CheckpointAt: needsCoordination,
    Truncate: needsCoordination,
    // Rule W2: replicas also report their checkpoints to witnesses.
    CheckpointDone: (c) => (c.witnesses > 0 ? null : needsCoordination(c)),
  },
  conditions: { 'lease-refusal': (c) => (c.followerLeaseMicros > 0 ? null : needsLeases(c)) },
};

/** For each rule switch, a real system that had the bug, or a way in which it arises. Claims about systems need a published source. */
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

export const paxosHelp = perNotation((): ProtocolHelp => ({
  specFile: 'paxos/SPEC.md',
  linkedTerms: `Accept:Accept(?:s|ed)?,${phrase('ballot')},checkpoint,chosen,gap,Prepare,promise:[Pp]romise[sd]?,slot,${phrase('vote')},witness`,
  colorLegend: `color: ${byVocabulary('ballot owner', 'proposer')}`,
  gapAction: 'Make a gap',
  noopsLabel: 'Slots filled with a no-op',
  phaseChanges: 'Prepare is sent, Promise is sent, Accept is sent, or the open slots are chosen',
  electionHint: 'The node asks the others for promises, and must adopt the values that they report.',
  switches: paxosRuleSwitches(),
  checkTitles: paxosCheckTitles(),
  membershipChanges: null,
  colors: `Cells and messages have the color of the node that owns their ${phrase('ballot')}`,
  chosenRowHelp: `the entries that are chosen according to the ${phrase('votes')} on disk`,
  markerDescriptions: {},
  settings: {},
  limitations: PAXOS_LIMITATIONS,
  logRead: `Uses a slot and a round of ${phrase('votes:counted')}, like a write.`,
  lostDisk: `may have made promises or ${phrase('votes')} that are no longer on its disk`,
  earlyReplies: `promises and ${phrase('votes:counted')} are sent before they are on disk`,
  churnCost: 'a command costs at least as much as in Basic Paxos',
  realWorldBugs: paxosRealWorldBugs(),
}));
