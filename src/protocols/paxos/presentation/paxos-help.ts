import type { ProtocolHelp } from '../../../core/narration/protocol-texts.ts';
import { PAXOS_REAL_WORLD_BUGS } from './real-world-bugs.ts';
import { PAXOS_RULE_SWITCHES } from '../algorithm/switches.ts';
import { PAXOS_CHECK_TITLES } from '../checks/titles.ts';
import { PAXOS_LIMITATIONS } from './paxos-limitations.ts';

export const PAXOS_HELP: ProtocolHelp = {
  specFile: 'paxos/SPEC.md',
  switches: PAXOS_RULE_SWITCHES,
  checkTitles: PAXOS_CHECK_TITLES,
  membershipChanges: null,
  election: 'Phase 1: leader election',
  replication: 'Phase 2: voting on a value',
  colors: 'A message has the color of the node that owns its ballot. Each card shows its node’s ballot.',
  cells: [
    ['written', 'written but not yet fsynced, so a crash can lose it'],
    ['voted', 'the vote is on disk'],
    ['chosen', 'known to be chosen'],
    ['applied', 'chosen and applied to the state machine'],
    ['folded', 'covered by a checkpoint and truncated from the log'],
    ['none', 'a gap: empty, although a higher slot is in use'],
  ],
  inFact: 'the entries that are chosen according to the votes on disk',
  marks: {},
  glossary: [
    [
      'ballot',
      'a numbered attempt to become the leader. 3.n2 is round 3 of node n2. Ballots are ordered by round, then by node, so 3.n2 is higher than 3.n1 and 2.n5.',
    ],
    ['slot', 'a position in the replicated log.'],
    ['quorum', 'more than half of the members: two of three, three of five. Any two quorums have a node in common.'],
    ['promise', 'a node’s commitment not to vote in any lower ballot, in any slot.'],
    ['vote', 'a node’s acceptance of an entry for one slot in one ballot. A vote counts only after the fsync.'],
    ['chosen', 'an entry is chosen when a quorum has voted for it in one ballot. A chosen entry never changes.'],
    ['applied', 'executed by the state machine. Entries are applied in slot order, never past a gap.'],
    ['no-op', 'an entry that does nothing. A new leader uses it to fill a gap in which nothing can have been chosen.'],
    ['synced', 'made durable by an fsync. A crash can lose a record that is written but not synced.'],
  ],
  settings: {},
  limitations: PAXOS_LIMITATIONS,
  logRead: 'Uses a slot and a round of votes, like a write.',
  lostDisk: 'may have made promises or votes that are no longer on its disk',
  earlyReplies: 'promises and votes are sent before they are on disk',
  churnCost: 'a command costs at least as much as in Basic Paxos',
  realWorldBugs: PAXOS_REAL_WORLD_BUGS,
};
