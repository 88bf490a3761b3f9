import type { ProtocolSimulation } from '../../core/sim/protocol-simulation.ts';
import { RaftLog } from './algorithm/log.ts';
import { RaftChecks } from './checks/raft-checks.ts';
import { RAFT_MESSAGES } from './simulation/messages.ts';
import { RAFT_STATE_READER } from './simulation/raft-reader.ts';
import { RAFT, RaftRules, type Raft } from './simulation/raft.ts';
import { RAFT_RECORD_FORMAT } from './simulation/record-format.ts';

export const RAFT_SIMULATION: ProtocolSimulation<Raft> = {
  rules: RAFT,
  reader: RAFT_STATE_READER,
  messages: RAFT_MESSAGES,
  records: RAFT_RECORD_FORMAT,
  classes: { RaftChecks, RaftLog, RaftRules },
  makeChecks: (world) => new RaftChecks(world),
};
