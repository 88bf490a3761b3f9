import { READ_INVARIANT_TITLE, type InvariantCheckCounts } from '../../../core/checks/findings.ts';

/** Titles of the Multi-Paxos invariants I1–I13, which must hold after every event. */
export const PAXOS_CHECK_TITLES: Readonly<Record<string, string>> = {
  I1: 'Agreement: at most one entry is ever chosen in a slot.',
  I2: 'Unique proposals: a ballot proposes at most one entry per slot, belongs to one node, and is not reused after a restart.',
  I3: 'Promises are kept: a node never votes or promises in a ballot lower than a promise that it has sent.',
  I4: 'Durable promises and votes: every promise and vote that a node has sent remains on its disk.',
  I5: 'Stable choice: after an entry is chosen in a slot, higher ballots propose only that entry there.',
  I6: 'Ordered application: a node applies only chosen entries, in slot order, without gaps and once each.',
  I7: 'Replica consistency: nodes that have applied the same slots have the same state.',
  I8: 'At-most-once execution: each command takes effect at most once, and its client receives that result.',
  I9: 'Durable acknowledgments: an acknowledged command is chosen, and remains chosen after any crash.',
  I10: READ_INVARIANT_TITLE,
  I11: 'Exclusive leases: a node answers a read under a lease only if no other node has since been elected with a higher ballot.',
  I12: 'Safe checkpoints: a checkpoint contains only chosen slots, and the log is truncated only after the checkpoint is on disk.',
  I13: 'Valid quorums: a quorum for a slot counts only the members for that slot.',
};

export const emptyInvariantCounts = (): InvariantCheckCounts => Object.fromEntries(Object.keys(PAXOS_CHECK_TITLES).map((id) => [id, 0]));
