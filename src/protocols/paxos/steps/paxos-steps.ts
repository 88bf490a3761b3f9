// Maps the notes of a Multi-Paxos node to steps, and its messages to rounds of voting.
import { paxosRules } from '../presentation/paxos-rules.ts';
import type { NodeId } from '../../../base/index.ts';
import { nodesInBitmask } from '../../../core/checks/findings.ts';
import type { SlotVote } from '../../../core/claims/parts.ts';
import { localTime } from '../../../core/sim/cluster/clock.ts';
import { explainRead } from '../../../core/steps/consensus/client-steps.ts';
import {
  explainChangeStage,
  explainCommonNote,
  explainInstall,
  explainTransferStage,
} from '../../../core/steps/consensus/common-note-steps.ts';
import {
  explainCampaign,
  explainElectionBlockedByLease,
  explainElectionRequest,
  explainFailedElection,
  explainPreVote,
  explainRefusal,
  explainStepDown,
  explainTwoLeaders,
} from '../../../core/steps/consensus/election-steps.ts';
import { explainVote } from '../../../core/steps/consensus/proposal-steps.ts';
import {
  claim,
  deliveredMessages,
  listMatchingNotesIfFirst,
  claimIdeaOnce,
  sentMessages,
  toMessageRef,
  type Claims,
  type NoteOfKind,
  type ProtocolSteps,
  type StepContext,
} from '../../../core/steps/step-context.ts';
import { compareBallots, configurationForSlot, nodeBit, sameBallot, type Ballot } from '../../../consensus/index.ts';
import { activeConfigurations, requiredVotes, isQuorum } from '../algorithm/configuration.ts';
import type { PaxosDecision } from '../algorithm/effects.ts';
import { collectConfigurations } from '../presentation/paxos-extent.ts';
import { claimSkippedGap } from '../../../core/steps/faults/skipped-gap.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import {
  explainAcceptResend,
  explainCatchUp,
  explainCatchUpRequest,
  explainLeaseWait,
  explainNewProposals,
  explainQuorumChoices,
  explainTruncatedVote,
  explainWindow,
} from './log-steps.ts';
import { explainLead, explainRecovery, findPhase1 } from './takeover-steps.ts';
import { PAXOS_CAPTIONS } from './story-captions.ts';
import { claimPromise, explainPromise, explainRejection } from './acceptor-steps.ts';
import { claimLearnerProgress } from '../../../core/steps/consensus/learner-progress.ts';
import { explainWithheldCheckpoint } from '../../../core/steps/faults/checkpoint-steps.ts';
import { explainCheckpointRound, explainCheckpointWait, explainTruncation } from './checkpoint-round-steps.ts';
import { claimUnsentElection } from '../../../core/steps/delays/delay-steps.ts';

type Context = StepContext<MultiPaxos>;
type Note<K extends PaxosDecision['kind']> = NoteOfKind<MultiPaxos, K>;

function findSteps(c: Context, note: PaxosDecision): readonly Claims[] {
  const { notes, happening } = c.record;
  switch (note.kind) {
    case 'pre-vote':
      return [note.stage === 'asked' ? explainPreVote(c) : note.stage === 'refused' ? explainPreVoteRefusal(c, note) : []];
    case 'candidate':
      return [explainCampaign(c, note.ballot, deliveredMessages(c)[0]?.type === 'PreVoteReply' ? 'pre-vote' : note.why, 'ballot')];
    case 'ble':
      return note.stage === 'raised' ? [explainRaisedBallot(c, note.ballot)] : [];
    case 'lease':
      return note.what === 'refused' && note.whose === 'leader' ? [explainLeaseBlock(c)] : [];
    case 'promised':
      return [explainOldPromise(c, true)];
    case 'ignore':
      return [note.what === 'CatchUpRequest' && note.why === 'repeated' ? explainWithheldCheckpoint(c) : explainOldPromise(c, false)];
    case 'lead':
      return [
        explainLead(c, note),
        explainTwoLeaders(c, note.ballot),
        notes.some((n) => n.kind === 'propose' && purposeOf(n) === 'recovery') ? [] : claimSkippedGap(c, c.record.actor),
      ];
    case 'step-down':
      return [explainDeposed(c, note)];
    case 'abdicate':
      return [[claim(c, 'abdicate', { node: c.record.actor, ballot: note.ballot })]];
    case 'back-off':
      return happening.kind === 'deliver' || notes.some((n) => n.kind === 'step-down') ? [] : [explainFailedElection(c)];
    case 'propose':
      return explainProposals(c, note);
    case 'vote':
      if (note.isTruncated === true) return [explainTruncatedVote(c, note)];
      return note.again || (note.ballot.node === c.record.actor && c.world.nodes.length > 1) ? [] : [explainVote(c, toSlotVote(note))];
    case 'promise':
      return [explainPromise(c, note)];
    case 'refuse':
      return [explainRejection(c, note)];
    case 'count':
      return note.count >= note.needed && !notes.some((n) => n.kind === 'chosen') ? [explainLeaseWait(c, note.ballot, note.slot)] : [];
    case 'chosen': {
      const choices = listMatchingNotesIfFirst(notes, note, (n): n is Note<'chosen'> => n.kind === 'chosen' && n.how === note.how);
      if (choices.length === 0 || note.how === 'commit-index') return [];
      return note.how === 'quorum' ? explainQuorumChoices(c, choices) : explainCatchUp(c, choices);
    }
    case 'resend':
      return note.what === 'Accept' ? [explainAcceptResend(c, note)] : [];
    case 'ask':
      return [explainCatchUpRequest(c, note)];
    case 'name-checkpoint':
      return [explainCheckpointRound(c, note.index)];
    case 'truncate':
      return [explainTruncation(c, note.index)];
    case 'install':
      return [explainInstall(c, note.from, note.index)];
    case 'read':
      return [explainRead(c, note)];
    case 'apply':
      return [explainCommonNote(c, note), explainNewMembers(c, note.slot)];
    case 'configuration':
      return [explainChosenConfiguration(c, note), explainNewMembers(c, note.slot)];
    case 'membership':
      return [explainChange(c, note)];
    case 'transfer':
      return [explainTransfer(c, note)];
    case 'queue':
    case 'known':
    case 'checkpoint':
    case 'offer':
      return [explainCommonNote(c, note)];
    default:
      return [];
  }
}

const toSlotVote = ({ slot, ballot, entry }: Note<'vote'>): SlotVote => ({
  slot,
  ballot,
  entry,
});

const purposeOf = ({ why, entry }: Note<'propose'>): string => (why !== 'new' ? 'recovery' : entry.type === 'noop' ? 'window' : 'new');

function explainProposals(c: Context, note: Note<'propose'>): readonly Claims[] {
  const purpose = purposeOf(note);
  const proposals = listMatchingNotesIfFirst(
    c.record.notes,
    note,
    (n): n is Note<'propose'> => n.kind === 'propose' && purposeOf(n) === purpose,
  );
  if (proposals.length === 0) return [];
  return purpose === 'recovery'
    ? explainRecovery(c, proposals)
    : [(purpose === 'window' ? explainWindow : explainNewProposals)(c, proposals)];
}

function explainPreVoteRefusal(c: Context, { node: candidate }: Note<'pre-vote'>): Claims {
  const { node, clock } = c.world.node(c.record.actor);
  const silence = localTime(clock, c.world.now) - (node.heardAt ?? -Infinity);
  const hasHeard = node.leader !== candidate && silence < node.settings.electionTimeoutMicros;
  return explainRefusal(c, candidate, true, {
    reason: node.role === 'leader' ? 'leads' : hasHeard ? 'heard' : 'lease',
  });
}

/** Only the first node to miss the elected ballot gets a step (rule E8). */
function explainRaisedBallot(c: Context, ballot: Ballot): Claims {
  const { id, node } = c.world.node(c.record.actor);
  const { elected, connected } = node.ble!;
  // A node that has restarted still reaches a quorum, but with its lowest ballot.
  if ((connected & nodeBit(elected.node)) !== 0) return [];
  return c.memory.takeTopic({ kind: 'ballot-raised' }) ? [claim(c, 'ballot-raised', { node: id, ballot, elected })] : [];
}

function explainLeaseBlock(c: Context): Claims {
  const [request] = deliveredMessages(c);
  if (request?.type === 'Prepare') return explainRefusal(c, request.from, false, { reason: 'lease' });
  return explainElectionBlockedByLease(c);
}

function explainOldPromise(c: Context, isCounted: boolean): Claims {
  const { happening } = c.record;
  const before = c.memory.roleBefore(c.record.actor);
  if (happening.kind !== 'deliver' || before?.role !== 'candidate') return [];
  const message = toMessageRef(happening.flight);
  if (message.type !== 'Promise' || compareBallots(message.ballot!, before.ballot) >= 0) return [];
  if (isCounted) c.memory.electionOf(c.record.actor).ballotWithOldPromise = before.ballot;
  const isNotable = message.from !== message.to && (isCounted || c.memory.changedDeliveries.has(message.id));
  return isNotable && c.memory.takeTopic({ kind: 'old-promise' })
    ? [claim(c, 'old-promise', { message, ballot: before.ballot, isCounted })]
    : [];
}

function explainDeposed(c: Context, { ballot, seen, was, why }: Note<'step-down'>): Claims {
  if (why === 'transfer') return [];
  const { memory, record } = c;
  const isOutranked = why === 'higher-ballot';
  const claims = explainStepDown(c, {
    was,
    ballot,
    why,
    seen: isOutranked ? seen : null,
  });
  if (!isOutranked || claims.length === 0) return claims;
  const withPromise = claims.length === 1 ? [...claims, ...claimUnsentElection(c, record.actor), ...claimPromise(c)] : claims;
  if (was === 'leader') return withPromise;
  memory.electionOf(record.actor).displacedBy.set(seen.node, record.number);
  const { displacedBy } = memory.electionOf(seen.node);
  const earlier = displacedBy.get(record.actor) ?? null;
  displacedBy.delete(record.actor);
  const isLivelock = earlier !== null && record.notes.some((n) => n.kind === 'back-off') && memory.takeIdea('livelock');
  return isLivelock ? [...claims, claim(c, 'idea', { name: 'livelock' }, [earlier, record.number])] : withPromise;
}

const previousMembers = ({ memory }: Context, from: number): readonly NodeId[] | undefined =>
  memory.configurations.findLast((k) => k.from < from)?.members;

function explainChosenConfiguration(c: Context, { slot, from, members }: Note<'configuration'>): Claims {
  const old = previousMembers(c, from);
  const isFirst = c.world.nodes.every((n) => n.id === c.record.actor || n.node.appliedIndex < slot);
  const followsPending = c.memory.configurations.some((other) => slot + 1 < other.from && other.from < from);
  return old === undefined ||
    !isFirst ||
    c.checks.chosen(slot)?.entry.type !== 'configuration' ||
    !c.memory.takeMilestone({ kind: 'configuration-chosen', slot })
    ? []
    : [claim(c, 'takes-effect', { slot, from, members, old, ...(followsPending && { followsPending }) })];
}

// The first node that applies the last slot of the old members brings the change into effect.
function explainNewMembers(c: Context, applied: number): Claims {
  const { from, members, slot } = c.memory.configurations.at(-1)!;
  const node = c.record.actor;
  if (from !== applied + 1 || slot === 0 || c.world.nodes.some((n) => n.id !== node && n.node.appliedIndex >= applied)) return [];
  // With a window of one slot, the configuration's own note comes first.
  const isAnnounced = slot < applied || !c.memory.takeMilestone({ kind: 'configuration-applied', slot });
  const old = previousMembers(c, from);
  return isAnnounced && old !== undefined && c.memory.takeMilestone({ kind: 'configuration-in-effect', slot: from })
    ? [claim(c, 'in-effect', { node, from, members, old })]
    : [];
}

function explainChange(c: Context, { stage: reported, members }: Note<'membership'>): Claims {
  const stage = reported === 'draining' ? 'holding' : reported;
  const node = c.record.actor;
  if (stage === 'proposed' || !c.memory.takeTopic({ kind: 'change-stage', stage, node })) return [];
  // A leader that has been removed takes no more commands.
  if (stage === 'resumed' && !c.memory.configurations.at(-1)!.members.includes(node)) return [];
  const why = stage === 'refused' && c.world.node(node).node.role !== 'leader' ? 'not-leader' : null;
  const claims = explainChangeStage(c, { stage, members, why });
  return stage === 'caught-up' && claims.length > 0 ? [...claims, ...claimLearnerProgress(c, members)] : claims;
}

function explainTransfer(c: Context, { stage, to, why: reason }: Note<'transfer'>): Claims {
  if (stage === 'draining') return [];
  const messages = sentMessages(c, (f) => f.message.type === 'TakeOver' && stage === 'sent');
  const { id: node, node: state } = c.world.node(c.record.actor);
  const why =
    reason === 'no-leader' ? (state.role === 'leader' ? null : 'not-leader') : reason === 'no-member' ? 'not-member' : (reason ?? null);
  return [
    ...explainTransferStage(c, {
      to,
      stage: stage === 'preferred' ? 'asked' : stage,
      why,
      messages,
    }),
    ...(stage === 'sent' ? [claim(c, 'stood-down', { node })] : []),
  ];
}

/** Explains the Prepare of a node that leads already, but lacks promises from the next members (rule M4). */
function explainNewMembersPrepare(c: Context, ballot: Ballot): Claims {
  const { id: leader, node } = c.world.node(c.record.actor);
  if (node.leadership === null || !sameBallot(node.ballot, ballot)) return [];
  const configuration = activeConfigurations(node).at(-1)!;
  const { members, slot } = configuration;
  if (slot === 0 || isQuorum(node, configuration, node.leadership.promised, 'phase1')) return [];
  const messages = sentMessages(c, (f) => f.message.type === 'Prepare');
  const isNew = messages.length > 0 && c.memory.takeMilestone({ kind: 'prepare-new-members', ballot, slot });
  return isNew ? [claim(c, 'prepare-new-members', { leader, members, messages })] : [];
}

function findElectionRequest(c: Context): Claims {
  const prepare = c.record.sent.find((f) => f.message.type === 'Prepare' && f.sentBy === c.record.number)?.message;
  if (prepare?.type !== 'Prepare') return [];
  const claims = explainElectionRequest(c, prepare.ballot, {
    firstSlot: prepare.firstSlot,
  });
  return claims.length === 0 ? explainNewMembersPrepare(c, prepare.ballot) : [...claims, ...claimIdeaOnce(c, 'prepare')];
}

export const PAXOS_STEPS: ProtocolSteps<MultiPaxos> = {
  rules: paxosRules,
  configurations: collectConfigurations,
  electorates({ world, memory }, id, phase, slot) {
    const { node } = world.node(id);
    // A node forgets a configuration as soon as the next one takes effect, so a slot's members come from the memory.
    const configurations = phase === 'phase2' ? [configurationForSlot(memory, slot ?? node.commitIndex + 1)] : activeConfigurations(node);
    return configurations.map((c) => {
      const needed = requiredVotes(node, c, phase);
      const [first, second] = [requiredVotes(node, c, 'phase1'), requiredVotes(node, c, 'phase2')];
      return {
        members: c.members,
        needed,
        ...(first !== second && { phase: needed === first ? 1 : 2 }),
      };
    });
  },
  membersInEffect: (node) => configurationForSlot(node, node.commitIndex + 1).members,
  roundOf({ from, to, message: m }) {
    if (m.type === 'Prepare' || m.type === 'Promise')
      return {
        node: m.type === 'Prepare' ? from : to,
        ballot: m.ballot,
        slot: null,
      };
    return m.type === 'Accept' || m.type === 'Accepted'
      ? {
          node: m.type === 'Accept' ? from : to,
          ballot: m.ballot,
          slot: m.slot,
        }
      : null;
  },
  messageRoleIn({ ballot, slot }, m) {
    const belongs =
      slot === null ? m.type === 'Prepare' || m.type === 'Promise' : (m.type === 'Accept' || m.type === 'Accepted') && m.slot === slot;
    if (!belongs || !('ballot' in m) || !sameBallot(m.ballot, ballot)) return null;
    return m.type === 'Prepare' || m.type === 'Accept' ? 'request' : 'reply';
  },
  countResends: ({ leadership }, slot) => leadership?.proposals.get(slot)?.resends ?? 0,
  isPreVoting: ({ preVote }) => preVote !== null,
  wouldRefuse: ({ promised }, { ballot }) => compareBallots(promised, ballot) > 0,
  listCountedRepliers(world, { node: id, ballot, slot }) {
    const { status, node } = world.node(id);
    if (status === 'crashed' || status === 'damaged' || !sameBallot(node.ballot, ballot)) return null;
    if (slot === null) return node.candidacy === null ? null : [...node.candidacy.promises.keys()];
    const proposal = node.leadership?.proposals.get(slot);
    return proposal === undefined || slot <= node.log.floor ? null : nodesInBitmask(proposal.votes);
  },
  captions: PAXOS_CAPTIONS,
  choosesPrefix: false,
  queueReason({ leadership, queue, settings }, reported) {
    if (reported === 'membership' && leadership?.resumeSlot === null) return null;
    if (reported !== 'batch') return reported;
    if (settings.election === 'basic' && leadership?.served === true) return 'basic';
    return leadership?.batchWaits === true && queue.length < settings.batchSize ? 'batch' : null;
  },
  modes: ({ election, thrifty, witnesses }) => ({
    isBasic: election === 'basic',
    isThrifty: thrifty,
    hasWitnesses: witnesses > 0,
  }),
  findSteps,
  findWait: explainCheckpointWait,
  findPromises: (c, ballot) => findPhase1(c, ballot)?.phase1.promises,
  findElectionRequest,
};
