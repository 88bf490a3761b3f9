import type { ProtocolSimulation } from '../../core/sim/protocol/protocol.ts';
import { RaftLog } from './algorithm/log.ts';
import { RaftChecks } from './checks/raft-checks.ts';
import { RAFT_STATE_READER } from './simulation/raft-reader.ts';
import { RAFT, RaftProtocol, type Raft } from './simulation/raft.ts';
import { RAFT_TABLE_DISKS } from './simulation/table-disks.ts';
import { CommitTracker } from './checks/commit-tracker.ts';
import { RaftRecoverabilityChecker } from './checks/raft-recoverability.ts';

export const RAFT_SIMULATION: ProtocolSimulation<Raft> = {
  rules: RAFT,
  reader: RAFT_STATE_READER,
  classes: { CommitTracker, RaftChecks, RaftLog, RaftRecoverabilityChecker, RaftRules: RaftProtocol },
  makeChecks: (world) => new RaftChecks(world),
  tableDisks: RAFT_TABLE_DISKS,
};
