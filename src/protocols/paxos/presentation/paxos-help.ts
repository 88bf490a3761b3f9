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
  election: 'Phase 1: who may lead',
  replication: 'Phase 2: votes for a value',
  colors: 'The colour says whose ballot the message belongs to. Each card shows the ballot of its node.',
  cells: [
    ['written', 'in the write cache, not synced: a crash may take it'],
    ['voted', 'the vote is synced'],
    ['chosen', 'known to be chosen'],
    ['applied', 'chosen, and the state machine has run it'],
    ['folded', 'covered by a checkpoint: its effect is in the state, and its record is gone'],
    ['none', 'nothing there, though a higher slot is in use'],
  ],
  inFact: 'what is chosen by the votes on the disks',
  marks: {},
  glossary: [
    [
      'ballot',
      'a numbered attempt to lead: 3.n2 is n2’s, in round 3. The higher round is higher; in the same round, the higher node. 3.n2 is above 3.n1 and 2.n5.',
    ],
    ['slot', 'a place in the replicated log.'],
    ['quorum', 'more than half of the members: two of three, three of five. Any two quorums have a node in common.'],
    ['promise', 'a node’s word not to vote in any lower ballot, in any slot.'],
    ['vote', 'for one entry, in one slot and one ballot. It counts once it is synced.'],
    ['chosen', 'a quorum has voted for it in one ballot. It never changes.'],
    ['applied', 'run by the state machine: in the order of the slots, never past a gap.'],
    ['no-op', 'an entry that does nothing. A new leader puts it in a gap where nothing can have been chosen.'],
    ['synced', 'safe on the disk; what is only written may be lost in a crash.'],
  ],
  settings: {},
  limitations: PAXOS_LIMITATIONS,
  logRead: 'Takes a slot and a round of votes, as a write does.',
  lostDisk: 'may have promised or voted what its disk no longer says',
  earlyReplies: 'promises and votes leave before they are synced',
  churnCost: 'a command costs what it costs in Basic Paxos, or more',
  realWorldBugs: PAXOS_REAL_WORLD_BUGS,
};
