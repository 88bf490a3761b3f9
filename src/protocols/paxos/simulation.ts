import type { ProtocolSimulation } from '../../core/sim/protocol/protocol.ts';
import { SlotLog } from './algorithm/log.ts';
import { ApplyChecker } from './checks/apply-checker.ts';
import { CheckpointChecker } from './checks/checkpoint-checker.ts';
import { ChosenEntryTracker, MembershipTracker } from './checks/choice-tracker.ts';
import { PaxosChecks } from './checks/paxos-checks.ts';
import { AcceptorPromiseChecker } from './checks/promise-checker.ts';
import { ReplyChecker } from './checks/reply-checker.ts';
import { PAXOS_TABLE_DISKS } from './simulation/table-disks.ts';
import { MULTI_PAXOS, MultiPaxosProtocol, type MultiPaxos } from './simulation/multi-paxos.ts';
import { PAXOS_STATE_READER } from './simulation/paxos-reader.ts';
import { PaxosRecoverabilityChecker } from './checks/paxos-recoverability.ts';

export const PAXOS_SIMULATION: ProtocolSimulation<MultiPaxos> = {
  rules: MULTI_PAXOS,
  reader: PAXOS_STATE_READER,
  classes: {
    Answers: ReplyChecker,
    Applied: ApplyChecker,
    Checkpoints: CheckpointChecker,
    Checks: PaxosChecks,
    Choices: ChosenEntryTracker,
    Memberships: MembershipTracker,
    MultiPaxosRules: MultiPaxosProtocol,
    PaxosRecoverabilityChecker,
    Promises: AcceptorPromiseChecker,
    SlotLog,
  },
  makeChecks: (world) => new PaxosChecks(world),
  tableDisks: PAXOS_TABLE_DISKS,
};
