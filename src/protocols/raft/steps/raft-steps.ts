import { findStepsInNotes, type ProtocolSteps, type StepContext } from '../../../core/steps/protocol-steps.ts';
import {
  describeMembershipStep,
  describeTransferStep,
  type MembershipStage,
  type TransferStage,
} from '../../../core/steps/reconfiguration-steps.ts';
import type { StepContent } from '../../../core/view/board/step.ts';
import type { RaftDecision, RaftMembershipChangeStatus } from '../algorithm/effects.ts';
import type { Raft } from '../simulation/raft.ts';
import { findElectionStep, findVoteRequestStep } from './election-steps.ts';
import { describeAppend, describeCommit, findRepairStep } from './replication-steps.ts';

const MEMBERSHIP_STAGES: Readonly<Record<RaftMembershipChangeStatus, MembershipStage | null>> = {
  asked: 'asked',
  refused: 'abandoned',
  'caught-up': 'caught-up',
  cancelled: 'abandoned',
  'not-cancelled': null,
  aborted: 'abandoned',
  done: 'decided',
  removed: 'removed',
};

const TRANSFER_STAGES: Readonly<Record<Extract<RaftDecision, { kind: 'hand-over' }>['stage'], TransferStage>> = {
  begun: 'asked',
  sent: 'sent',
  'timed-out': 'abandoned',
  refused: 'abandoned',
};

function findReconfigurationStep(c: StepContext<Raft>, note: RaftDecision): StepContent | null {
  if (note.kind === 'hand-over') return describeTransferStep(c, TRANSFER_STAGES[note.stage], note.to);
  if (note.kind === 'resign') return describeMembershipStep(c, 'removed', c.world.node(c.record.actor).node.log.configuration().members);
  if (note.kind !== 'change') return null;
  const stage = MEMBERSHIP_STAGES[note.stage];
  return stage === null ? null : describeMembershipStep(c, stage, note.members);
}

const NOTE_FINDERS = [findElectionStep, findRepairStep, findReconfigurationStep];

function find(c: StepContext<Raft>): StepContent[] {
  const steps = findStepsInNotes(c, NOTE_FINDERS);
  const request = findVoteRequestStep(c);
  return request === null ? steps : [...steps, request];
}

export const RAFT_STEPS: ProtocolSteps<Raft> = {
  find,
  describeProposal: describeAppend,
  describeChoice: describeCommit,
  acknowledgment: 'AppendReply',
  rules: {
    fsync: ['RP1'],
    apply: ['RC3'],
    request: ['RQ1', 'RQ2'],
    recovery: ['RP1', 'RP2'],
    checkpoint: ['RS1'],
    install: ['RS2'],
    quorum: ['RE5', 'RC1'],
    read: ['RR1', 'RR2', 'RR3'],
  },
};
