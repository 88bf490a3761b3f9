// The long texts of Raft, and the settings, rule switches, messages and conditions that Raft, or some of its configurations, do not use.
import { READ_INVARIANT_TITLE } from '../../../core/checks/findings.ts';
import type { ProtocolHelp } from '../../../core/sim/protocol/protocol-texts.ts';
import {
  needsLeases,
  noEffectIf,
  partialEffectIf,
  type LimitationRule,
  type ProtocolLimitations,
} from '../../../core/sim/config/limitation.ts';
import { RAFT_RULE_SWITCHES } from '../algorithm/settings.ts';

const needsPreVote: LimitationRule = (c) => noEffectIf(!c.preVote, 'pre-vote is off');
const never =
  (reason: string): LimitationRule =>
  () => ({ effect: 'none', reason });
const noCatchUp = never('a Raft follower never asks for entries, because the leader resends them');
const noNewPromises = never('a Raft leader needs no votes from new members, and does not pause for them');

const RAFT_LIMITATIONS: ProtocolLimitations = {
  settings: {
    checkpointMode: (c) => partialEffectIf(c.checkpointMode === 'idle', 'Raft treats it as checkpoint-mode=background'),
    readMode: (c) => partialEffectIf(c.readMode === 'follower-lease', 'Raft has no follower leases, so the leader serves the reads'),
  },
  switches: { 'lease-after-transfer': needsLeases },
  messages: { PreVote: needsPreVote, PreVoteReply: needsPreVote },
  conditions: {
    'back-off': never('a Raft candidate does not back off'),
    adoption: never('a Raft leader keeps its own log, and adopts no entries'),
    'catch-up': noCatchUp,
    asking: noCatchUp,
    resumption: noNewPromises,
    'late-promises': noNewPromises,
    'lease-refusal': never('Raft reports a vote that a lease prevents as “refusal”'),
  },
};

/** Titles of the Raft invariants, which must hold after every event. */
const RAFT_CHECK_TITLES: Readonly<Record<string, string>> = {
  R1: 'Election Safety: a term has at most one leader.',
  R2: 'Leader Append-Only: a leader never overwrites or deletes an entry in its own log.',
  R3: 'Log Matching: if two logs have an entry with the same index and term, they are identical up to that index.',
  R4: 'Leader Completeness: a committed entry is in the log of every leader of a later term.',
  R5: 'State Machine Safety: no two servers apply different entries at the same index.',
  R6: 'Recoverable log: with safe settings, any majority of intact disks can rebuild every committed entry.',
  I10: READ_INVARIANT_TITLE,
};

export const RAFT_HELP: ProtocolHelp = {
  specFile: 'raft/SPEC.md',
  linkedTerms: 'committed:commits?(?! index)|committed,index,joint consensus:joint (?:consensus|configuration),snapshot,term,vote',
  colorLegend: 'color: term',
  gapAction: 'Overwrite an entry',
  noopsLabel: 'No-ops from new leaders',
  phaseChanges: 'RequestVote is sent, a vote is sent, a leader is elected, or its first entry is committed',
  electionHint: 'The node asks the others for votes, and gets them only if its log is up to date.',
  switches: RAFT_RULE_SWITCHES,
  checkTitles: RAFT_CHECK_TITLES,
  membershipChanges: 'Raft adds or removes one server directly. Any other change goes through joint consensus.',
  colors: 'Cells and messages have the color of their term',
  chosenRowHelp: 'the entries that are committed according to the disks',
  markerDescriptions: {
    filled: 'a new leader appended its no-op',
    adopted: null,
    installed: 'a snapshot was installed',
  },
  settings: {
    preVote:
      'Before starting an election, a node checks that a quorum would vote for it. Off: a node that receives no messages keeps deposing leaders.',
    checkQuorum:
      'A leader steps down after two election timeouts without replies from a quorum. Off: a leader that can send but not receive stays leader indefinitely.',
    window: 'The maximum number of entries in flight beyond the leader’s commit index.',
    checkpointEvery: 'The number of applied entries between snapshots (0: never).',
    checkpointMode:
      'Blocking: the node pauses while it serializes its state. Background: the node keeps running and writes a copy. Idle: the same as Background in Raft.',
    serialiseMicrosPerKib: 'The time to serialize or install 1 KiB of a snapshot.',
    bandwidthKibPerSecond:
      'The bandwidth of each link (0: no limit). Messages queue on the link, so a large snapshot delays later messages.',
    diskKibPerSecond:
      'The disk’s read and write rate (0: no limit). A large snapshot delays log writes. Spinning disk about 250,000, SATA SSD 500,000, NVMe 2,000,000.',
  },
  limitations: RAFT_LIMITATIONS,
  logRead: 'Uses a log entry and a round of replication, like a write.',
  lostDisk: 'may have cast votes or stored entries that its disk no longer holds',
  earlyReplies: 'votes and acknowledgments are sent before the data is on disk',
  churnCost: 'elections cost as much as commands, or more',
};
