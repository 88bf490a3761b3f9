import type { ProtocolHelp } from '../../../core/narration/protocol-texts.ts';
import { RAFT_RULE_SWITCHES } from '../algorithm/settings.ts';
import { RAFT_CHECK_TITLES } from '../checks/titles.ts';
import { RAFT_LIMITATIONS } from './raft-limitations.ts';

export const RAFT_HELP: ProtocolHelp = {
  specFile: 'raft/SPEC.md',
  switches: RAFT_RULE_SWITCHES,
  checkTitles: RAFT_CHECK_TITLES,
  membershipChanges: 'Raft adds or removes one server directly. Any other change goes through joint consensus.',
  election: 'Election: who may lead',
  replication: 'Replication: entries for the log',
  colors: 'The colour stands for the term of the message, not for a node. Each card shows the term of its node.',
  cells: [
    ['written', 'in the write cache, not synced: a crash may take it'],
    ['voted', 'synced; this node does not know yet whether it is committed'],
    ['chosen', 'known to be committed'],
    ['applied', 'committed, and the state machine has run it'],
    ['folded', 'covered by a snapshot: its effect is in the state, and its record is gone'],
  ],
  inFact: 'the entries that are committed according to the disks',
  marks: {
    filled: 'a new leader appended its no-op',
    adopted: null,
    installed: 'a snapshot was installed',
  },
  glossary: [
    ['term', 'a numbered period that begins with an election: t3 is term 3. It has at most one leader.'],
    ['index', 'a place in the replicated log. A log has no gaps.'],
    ['majority', 'more than half of the members: two of three, three of five. Any two majorities have a node in common.'],
    ['vote', 'for one candidate in one term. A node votes only for a candidate whose log is not behind its own.'],
    [
      'committed',
      'a majority has synced the entry during the entry’s own term. All entries before it are committed too. They never change.',
    ],
    ['applied', 'run by the state machine, in the order of the log.'],
    ['no-op', 'an entry that does nothing. A new leader appends one, so that the entries of earlier terms are committed with it.'],
    ['synced', 'safe on the disk; what is only written may be lost in a crash.'],
  ],
  settings: {
    preVote:
      'Before starting an election, a node checks that a quorum would vote for it. Off: a node that receives no messages keeps deposing leaders.',
    checkQuorum:
      'A leader steps down after T without replies from a quorum. Off: a leader that can send but not receive stays leader indefinitely.',
    window: 'The maximum number of entries in flight beyond the leader’s commit index.',
    checkpointEvery: 'The number of applied entries between snapshots (0: never).',
    checkpointMode:
      'Blocking: the node pauses while it serialises its state. Background: the node keeps running and writes a copy. Idle: the same as Background in Raft.',
    serialiseMicrosPerKib: 'The time to serialise or install 1 KiB of a snapshot.',
    bandwidthKibPerSecond:
      'The bandwidth of each link (0: no limit). Messages queue on the link, so a large snapshot delays later messages.',
    diskKibPerSecond:
      'The disk’s read and write rate (0: no limit). A large snapshot delays log writes. Spinning disk about 250,000, SATA SSD 500,000, NVMe 2,000,000.',
  },
  limitations: RAFT_LIMITATIONS,
  logRead: 'Takes a log entry and a round of replication, as a write does.',
  lostDisk: 'may have cast votes or stored entries that its disk no longer holds',
  earlyReplies: 'votes and confirmations leave before they are synced',
  churnCost: 'elections cost as much as commands, or more',
  realWorldBugs: {},
};
