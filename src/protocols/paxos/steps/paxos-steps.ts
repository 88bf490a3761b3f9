import { formatMembers } from '../../../base/format.ts';
import { formatSlotRanges } from '../../../core/narration/narration-helpers.ts';
import { findStepsInNotes, makeRule, ran, type ProtocolSteps, type StepContext } from '../../../core/steps/protocol-steps.ts';
import {
  describeMembershipStep,
  describeTransferStep,
  type MembershipStage,
  type TransferStage,
} from '../../../core/steps/reconfiguration-steps.ts';
import type { StepContent } from '../../../core/view/board/step.ts';
import { newestConfiguration } from '../algorithm/configuration.ts';
import type { PaxosDecision, PaxosDecisionOfKind } from '../algorithm/effects.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import { findElectionStep, findPrepareStep } from './election-steps.ts';
import { describeAccept, describeChosen, findRepairStep } from './replication-steps.ts';
import { findTakeoverSteps } from './takeover-steps.ts';

const MEMBERSHIP_STAGES: Readonly<Partial<Record<PaxosDecisionOfKind<'membership'>['stage'], MembershipStage>>> = {
  asked: 'asked',
  refused: 'abandoned',
  cancelled: 'abandoned',
  'caught-up': 'caught-up',
  holding: 'holding',
  draining: 'holding',
  promises: 'promises',
  removed: 'removed',
  'handed-over': 'removed',
};

const TRANSFER_STAGES: Readonly<Partial<Record<PaxosDecisionOfKind<'transfer'>['stage'], TransferStage>>> = {
  asked: 'asked',
  preferred: 'asked',
  sent: 'sent',
  refused: 'abandoned',
  'given-up': 'abandoned',
};

const isWindowNoop = (n: PaxosDecision): n is PaxosDecisionOfKind<'propose'> =>
  n.kind === 'propose' && n.why === 'new' && n.entry.type === 'noop';

function findWindowStep(c: StepContext<MultiPaxos>): StepContent | null {
  if (!c.record.notes.some(isWindowNoop) || !c.memory.isNewTopic(`members window ${c.record.actor}`)) return null;
  const { node } = c.world.node(c.record.actor);
  const { slot, from, members } = newestConfiguration(node);
  const slots = c.record.notes.filter(isWindowNoop).map((n) => n.slot);
  const headline = `n${node.id} fills ${formatSlotRanges(slots)} with ${slots.length === 1 ? 'a no-op' : 'no-ops'}.`;
  return {
    kind: 'membership',
    label: 'Fill the window',
    headline,
    sentences: [
      `The change in slot ${slot} takes effect α = ${from - slot} slots later, so the old members still decide the slots before ${from}.`,
      'The no-ops end the change without waiting for more commands.',
    ],
    nodes: [node.id],
    slots,
    messages: [],
    rule: makeRule(
      ['M1', 'M3'],
      ran('a configuration in slot i governs from slot i + α on', `${formatMembers(members)} from slot ${from}`),
      ran('  propose a no-op in each free slot before that', formatSlotRanges(slots)),
    ),
  };
}

function findReconfigurationStep(c: StepContext<MultiPaxos>, note: PaxosDecision): StepContent | null {
  if (note.kind === 'configuration')
    return c.memory.isNewTopic(`members ${note.slot}`) ? describeMembershipStep(c, 'decided', note.members) : null;
  if (note.kind === 'membership') {
    const stage = MEMBERSHIP_STAGES[note.stage];
    return stage !== undefined && c.memory.isNewTopic(`members ${stage} ${c.record.actor}`)
      ? describeMembershipStep(c, stage, note.members)
      : null;
  }
  if (note.kind !== 'transfer') return null;
  const stage = TRANSFER_STAGES[note.stage];
  return stage === undefined ? null : describeTransferStep(c, stage, note.to);
}

const isCatchUp = (step: StepContent): boolean => step.kind === 'catch-up';

const NOTE_FINDERS = [findElectionStep, findRepairStep, findReconfigurationStep];

function find(c: StepContext<MultiPaxos>): StepContent[] {
  const steps = findStepsInNotes(c, NOTE_FINDERS);
  const prepare = findPrepareStep(c);
  const proposals = findTakeoverSteps(c);
  const window = findWindowStep(c);
  if (window !== null) proposals.push(window);
  if (steps.length === 0 && prepare === null) return proposals;
  return [...steps.filter((s) => !isCatchUp(s)), ...(prepare === null ? [] : [prepare]), ...proposals, ...steps.filter(isCatchUp)];
}

export const PAXOS_STEPS: ProtocolSteps<MultiPaxos> = {
  find,
  describeProposal: describeAccept,
  describeChoice: describeChosen,
  acknowledgment: 'Accepted',
  rules: {
    fsync: ['A3', 'D3'],
    apply: ['R3', 'R4'],
    request: ['S1', 'S2'],
    recovery: ['D7', 'D8'],
    checkpoint: ['C1', 'D6'],
    install: ['R5', 'C6'],
    quorum: ['L1', 'R1'],
    read: ['Q2', 'Q3', 'Q4', 'Q5'],
  },
};
