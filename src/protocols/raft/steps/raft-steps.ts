// Maps the notes of a Raft server to steps, and its messages to rounds of voting.
import { RAFT_RULES } from '../presentation/raft-rules.ts';
import { majorityOf } from '../../../base/index.ts';
import { nodesInBitmask } from '../../../core/checks/findings.ts';
import { isUnsafeConfig } from '../../../core/sim/config/config.ts';
import { explainRead } from '../../../core/steps/consensus/client-steps.ts';
import {
  explainChangeStage,
  explainCommonNote,
  explainInstall,
  explainTransferStage,
} from '../../../core/steps/consensus/common-note-steps.ts';
import {
  explainCampaign,
  explainElected,
  explainFailedElection,
  explainPreVote,
  explainStepDown,
  explainTwoLeaders,
} from '../../../core/steps/consensus/election-steps.ts';
import {
  claim,
  listMatchingNotesIfFirst,
  claimIdeaOnce,
  sentMessages,
  type Claims,
  type NoteOfKind,
  type ProtocolSteps,
  type StepContext,
} from '../../../core/steps/step-context.ts';
import { raftTermToBallot } from '../../../consensus/index.ts';
import { votersOf } from '../algorithm/configuration.ts';
import type { RaftDecision } from '../algorithm/effects.ts';
import type { Raft } from '../simulation/raft.ts';
import { explainForgottenVote, explainLeaseWait, explainVoteDecision, findElectionRequest } from './election-steps.ts';
import {
  explainCommit,
  explainCopiedEntries,
  explainIgnoredReply,
  explainMismatch,
  explainOwnEntries,
  explainResends,
} from './log-steps.ts';
import { findLostAcknowledgment } from './repair-steps.ts';
import { RAFT_CAPTIONS } from './story-captions.ts';
import { claimLearnerProgress } from '../../../core/steps/consensus/learner-progress.ts';
import { claimBlockedRepair } from '../../../core/steps/faults/blocked-repair.ts';
import { claimUnsentElection } from '../../../core/steps/delays/delay-steps.ts';

type Context = StepContext<Raft>;
type Note<K extends RaftDecision['kind']> = NoteOfKind<Raft, K>;

const TRANSFER_STAGES = { begun: 'asked', sent: 'sent', 'timed-out': 'given-up', refused: 'refused' } as const;

function findSteps(c: Context, note: RaftDecision): readonly Claims[] {
  const { notes, actor: node } = c.record;
  switch (note.kind) {
    case 'start-election': {
      const failure = note.why === 'timeout' ? explainFailedElection(c) : [];
      const trigger = c.record.happening.kind === 'deliver' && notes.some((n) => n.kind === 'voted' && n.pre) ? 'pre-vote' : note.why;
      return [failure, note.pre ? explainPreVote(c) : explainCampaign(c, raftTermToBallot(note.term), trigger, 'term')];
    }
    case 'ballot':
      return explainVoteDecision(c, note);
    case 'restart':
      return [explainForgottenVote(c)];
    case 'lead': {
      const ballot = raftTermToBallot(note.term);
      const isComplete = !isUnsafeConfig(c.world.config) && c.world.node(node).node.leadership?.first !== 1;
      const losers = c.world.nodes.filter((n) => n.id !== node && n.node.term <= note.term);
      const unsent = losers.flatMap(({ id }) => claimUnsentElection(c, id)).slice(0, 1);
      return [
        [...explainElected(c, ballot, note.quorum), ...unsent, ...claimIdeaOnce(c, 'complete-log', isComplete)],
        explainTwoLeaders(c, ballot),
      ];
    }
    case 'resign':
      return [explainResignation(c, note)];
    case 'append': {
      const appends = listMatchingNotesIfFirst(notes, note, (n): n is Note<'append'> => n.kind === 'append' && n.why === note.why);
      return appends.length === 0 ? [] : note.why === 'copied' ? explainCopiedEntries(c, appends) : [explainOwnEntries(c, appends)];
    }
    case 'commit':
      return explainCommit(c, note);
    case 'mismatch':
      return [explainMismatch(c, note)];
    case 'resend': {
      const resends = listMatchingNotesIfFirst(notes, note, (n) => n.kind === 'resend');
      return resends.length === 0 ? [] : [explainResends(c, resends)];
    }
    case 'ignore':
      return [explainIgnoredReply(c)];
    case 'install':
      return [explainInstall(c, note.from, note.index)];
    case 'read':
      return [explainRead(c, note)];
    case 'change':
      return [explainChange(c, note)];
    case 'hand-over': {
      const messages = sentMessages(c, (f) => f.message.type === 'TimeoutNow' && note.stage === 'sent');
      const why = note.stage === 'timed-out' ? 'too-slow' : (note.refusal ?? null);
      return [explainTransferStage(c, { to: note.to, stage: TRANSFER_STAGES[note.stage], why, messages })];
    }
    case 'apply':
    case 'queue':
    case 'known':
    case 'checkpoint':
    case 'offer':
      return [explainCommonNote(c, note)];
    default:
      return [];
  }
}

function explainChange(c: Context, { stage, members, refusal }: Note<'change'>): Claims {
  const claims = explainChangeStage(c, { stage, members, why: refusal ?? null });
  if (stage !== 'caught-up' || claims.length === 0) return claims;
  const { log, commitIndex } = c.world.node(c.record.actor).node;
  const added = members.filter((id) => !log.configurationAt(commitIndex).members.includes(id));
  if (added.length === 0) return [];
  const blocked = added.flatMap((id) => claimBlockedRepair(c, c.record.actor, id)).slice(0, 1);
  return [...claims, ...(blocked.length > 0 ? blocked : claimLearnerProgress(c, added))];
}

function explainResignation(c: Context, { term, why }: Note<'resign'>): Claims {
  const { id, node } = c.world.node(c.record.actor);
  if (why === 'removed')
    return [claim(c, 'change', { node: id, stage: 'handed-over', members: node.log.configuration().members, why: null })];
  const cause = why === 'higher-term' ? ({ why: 'higher-ballot', seen: raftTermToBallot(node.term) } as const) : { why, seen: null };
  return explainStepDown(c, { was: 'leader', ballot: raftTermToBallot(term), ...cause });
}

export const RAFT_STEPS: ProtocolSteps<Raft> = {
  rules: () => RAFT_RULES,
  configurations: () => [],
  electorates({ world, record }, id, _phase, slot) {
    const { log } = world.node(id).node;
    // A commit can make the leader append the next configuration, which had no part in that commit.
    const commit = slot === undefined || id !== record.actor ? -1 : record.notes.findIndex((n) => n.kind === 'commit');
    const appended = commit < 0 ? undefined : record.notes.slice(commit).find((n) => n.kind === 'append');
    const { old, members } = appended === undefined ? log.configuration() : log.configurationAt(appended.index - 1);
    return (old === null ? [members] : [old, members]).map((side) => ({ members: side, needed: majorityOf(side.length) }));
  },
  membersInEffect: ({ log, commitIndex }) => votersOf(log.configurationAt(commitIndex)),
  roundOf({ from, to, message: m }) {
    if (m.type === 'RequestVote' && !m.pre) return { node: from, ballot: raftTermToBallot(m.term), slot: null };
    if (m.type === 'Vote' && m.granted && !m.pre) return { node: to, ballot: raftTermToBallot(m.election), slot: null };
    if (m.type === 'AppendEntries' && m.entries.length > 0) return { node: from, ballot: raftTermToBallot(m.term), slot: m.prevIndex + 1 };
    return m.type === 'AppendReply' && m.match > 0 ? { node: to, ballot: raftTermToBallot(m.term), slot: m.match } : null;
  },
  messageRoleIn({ ballot: { round: term }, slot }, m) {
    if (slot === null) {
      if (m.type === 'RequestVote') return !m.pre && m.term === term ? 'request' : null;
      return m.type === 'Vote' && m.granted && !m.pre && m.election === term ? 'reply' : null;
    }
    if (!('term' in m) || m.term !== term) return null;
    if (m.type === 'AppendEntries') return m.prevIndex < slot && slot <= m.prevIndex + m.entries.length ? 'request' : null;
    return (m.type === 'AppendReply' && m.match >= slot) || (m.type === 'Appended' && m.index >= slot) ? 'reply' : null;
  },
  countResends: ({ leadership }, _slot, to) => leadership?.followers.get(to)?.resends ?? 0,
  isPreVoting: ({ candidacy }) => candidacy?.pre === true,
  wouldRefuse: ({ term, votedFor }, { node, ballot, slot }) =>
    term > ballot.round || (slot === null && term === ballot.round && votedFor !== 0 && votedFor !== node),
  listCountedRepliers(world, { node: id, ballot, slot }) {
    const { status, node } = world.node(id);
    const { candidacy, leadership } = node;
    if (status === 'crashed' || status === 'damaged' || node.term !== ballot.round) return null;
    if (slot === null) return candidacy === null || candidacy.pre ? null : nodesInBitmask(candidacy.votes);
    if (leadership === null || slot <= node.commitIndex || slot > node.log.last()) return null;
    return [
      ...(leadership.synced >= slot ? [id] : []),
      ...[...leadership.followers].flatMap(([other, f]) => (f.match >= slot ? [other] : [])),
    ];
  },
  captions: RAFT_CAPTIONS,
  choosesPrefix: true,
  queueReason: ({ leadership }, reported) => (reported === 'window' && (leadership?.transfer ?? null) !== null ? 'transfer' : reported),
  modes: () => ({ isBasic: false, isThrifty: false, hasWitnesses: false }),
  findSteps,
  findWait: explainLeaseWait,
  findElectionRequest,
  findLostAcknowledgment,
};
