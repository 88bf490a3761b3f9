import { READ_INVARIANT_TITLE, type InvariantCheckCounts } from '../../../core/checks/findings.ts';
import { phrase, byVocabulary, perNotation } from '../../../base/index.ts';

/** Titles of the Multi-Paxos invariants I1–I14, which must hold after every event. */
export const paxosCheckTitles = perNotation((): Readonly<Record<string, string>> => ({
  I1: 'Agreement: at most one entry is ever chosen in a slot.',
  I2: `Unique proposals: a ${phrase('ballot')} ${byVocabulary('proposes', 'is used for')} at most one entry per slot, belongs to one node, and is not reused after a restart.`,
  I3: `Promises are kept: a node never sends or counts its own ${phrase('vote:counted')} or promise ${phrase('in:ballot')} a ${phrase('ballot')} lower than a promise that it has sent.`,
  I4: `Durable promises and ${phrase('votes:counted')}: every promise and ${phrase('vote:counted')} that a node has sent remains on its disk.`,
  I5: `Stable choice: after an entry is chosen in a slot, higher ${byVocabulary('ballots propose', 'proposals have')} only that entry there.`,
  I6: 'Ordered application: a node applies only chosen entries, in slot order, without gaps and once each.',
  I7: 'Replica consistency: nodes that have applied the same slots have the same state.',
  I8: 'At-most-once execution: each command takes effect at most once, and its client receives that result.',
  I9: 'Durable acknowledgments: an acknowledged command is chosen, and remains chosen after any crash.',
  I10: READ_INVARIANT_TITLE,
  I11: `Exclusive leases: a node answers a read under a lease only if no other node has since been elected with a higher ${phrase('ballot')}.`,
  I12: 'Safe checkpoints: a checkpoint contains only chosen slots, and the log is truncated only after the checkpoint is on disk.',
  I13: 'Valid quorums: a quorum for a slot counts only the members for that slot.',
  I14: 'Recoverable log: with safe settings, any Phase 1 quorum of intact disks can rebuild every chosen slot.',
}));

export const emptyInvariantCounts = (): InvariantCheckCounts => Object.fromEntries(Object.keys(paxosCheckTitles()).map((id) => [id, 0]));
