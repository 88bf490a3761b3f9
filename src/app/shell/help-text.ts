// Legend and glossary text of the Help drawer, for each protocol.
import type { ProtocolName } from '../../core/sim/config.ts';
import type { MarkerKind } from '../../core/view/marker-icons.ts';

type Definitions = readonly (readonly [what: string, says: string])[];

interface HelpText {
  readonly election: string;
  readonly replication: string;
  readonly colors: string;
  readonly cells: Definitions;
  readonly inFact: string;
  /** Protocol-specific descriptions of timeline markers. Null hides a marker that the protocol lacks. */
  readonly marks: Partial<Record<MarkerKind, string | null>>;
  readonly glossary: Definitions;
}

const PAXOS: HelpText = {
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
};

const RAFT: HelpText = {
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
  inFact: 'what is committed',
  marks: { filled: 'a new leader appended its no-op', adopted: null },
  glossary: [
    ['term', 'a numbered period that begins with an election: t3 is term 3. It has at most one leader.'],
    ['index', 'a place in the replicated log. A log has no gaps.'],
    ['majority', 'more than half of the members: two of three, three of five. Any two majorities have a node in common.'],
    ['vote', 'for one candidate in one term. A node votes only for a candidate whose log is not behind its own.'],
    [
      'committed',
      'the leader that made the entry has stored it on a majority. All entries before it are committed too. They never change.',
    ],
    ['applied', 'run by the state machine, in the order of the log.'],
    ['no-op', 'an entry that does nothing. A new leader appends one, so that the entries of earlier terms are committed with it.'],
    ['synced', 'safe on the disk; what is only written may be lost in a crash.'],
  ],
};

export const PROTOCOL_HELP_TEXT: Readonly<Record<ProtocolName, HelpText>> = { 'multi-paxos': PAXOS, raft: RAFT };
