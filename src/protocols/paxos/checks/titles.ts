import { READ_INVARIANT_TITLE, type InvariantCheckCounts } from '../../../core/checks/findings.ts';

/** Titles of the Multi-Paxos invariants I1–I13, which must hold after every event. */
export const PAXOS_CHECK_TITLES: Readonly<Record<string, string>> = {
  I1: 'One entry per slot is ever chosen.',
  I2: 'A ballot proposes one entry per slot, and belongs to one life of one node.',
  I3: 'No node votes or promises below a promise that it has sent.',
  I4: 'What a node has promised or voted for stays on its disk.',
  I5: 'After an entry is chosen, every higher ballot proposes it again.',
  I6: 'Every node applies the chosen entries, in order, without a gap, once each.',
  I7: 'Nodes that have applied the same slots have the same state.',
  I8: 'Each command takes effect at most once, and with the result that its client is told.',
  I9: 'An answered command is chosen, and stays so through every crash.',
  I10: READ_INVARIANT_TITLE,
  I11: 'While a read is answered under a lease, no other node has completed a higher ballot since.',
  I12: 'A checkpoint holds chosen slots only, and a log is cut only below one that is synced.',
  I13: 'A quorum is counted over the members that govern the slot.',
};

export const emptyInvariantCounts = (): InvariantCheckCounts => ({
  I1: 0,
  I2: 0,
  I3: 0,
  I4: 0,
  I5: 0,
  I6: 0,
  I7: 0,
  I8: 0,
  I9: 0,
  I10: 0,
  I11: 0,
  I12: 0,
  I13: 0,
});
