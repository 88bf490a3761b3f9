// Steps of Raft's log replication: appending, committing, and repairing a follower's log.
import type { NodeId, Slot } from '../../../base/index.ts';
import type { SlotEntry } from '../../../core/claims/parts.ts';
import { isUnsafeConfig, type AnyInFlightMessage, type Flight } from '../../../core/sim/index.ts';
import { canExchangeMessages, runningLeaders } from '../../../core/steps/delays/connectivity.ts';
import {
  explainLearned,
  explainProposal,
  explainResend,
  explainVote,
  sentRequests,
  wasRequested,
} from '../../../core/steps/consensus/proposal-steps.ts';
import {
  claim,
  deliveredMessages,
  claimIdeaOnce,
  toMessageRef,
  type Claims,
  type NoteOfKind,
  type StepContext,
} from '../../../core/steps/step-context.ts';
import { claimCheckpointAttempt, claimEntryAttempt, findLatestAttempt } from '../../../core/steps/delays/attempts.ts';
import { claimMessageIfLost } from '../../../core/steps/delays/waits.ts';
import { raftTermToBallot } from '../../../consensus/index.ts';
import type { Raft } from '../simulation/raft.ts';
import { claimErased } from '../../../core/steps/faults/erasure-steps.ts';
import { claimErasedCheckpoint, explainWithheldCheckpoint } from '../../../core/steps/faults/checkpoint-steps.ts';
import { claimBlockedRepair } from '../../../core/steps/faults/blocked-repair.ts';
import { claimBacktrack } from './repair-steps.ts';

type Context = StepContext<Raft>;
type Note<K extends Raft['note']['kind']> = NoteOfKind<Raft, K>;

const toSlotEntry = ({ index, entry }: Note<'append'>): SlotEntry => ({ slot: index, entry });
const range = (first: Slot, last: Slot): Slot[] => Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);

export function explainOwnEntries(c: Context, appends: readonly Note<'append'>[]): Claims {
  const { index, term, why, entry } = appends[0]!;
  const claims = explainProposal(c, raftTermToBallot(term), appends.map(toSlotEntry), why === 'first');
  if (claims.length !== 1) return claims;
  if (entry.type === 'configuration') {
    const { id: leader, node } = c.world.node(c.record.actor);
    const isDirect = entry.old === undefined && node.log.configurationAt(index - 1).old === null && !isUnsafeConfig(c.world.config);
    return [
      ...claims,
      claim(c, 'joint', { leader, old: entry.old ?? null, members: entry.members }),
      ...claimIdeaOnce(c, 'single-change', isDirect),
    ];
  }
  const checksLogs = !c.world.config.switches.includes('no-consistency-check');
  return [
    ...claims,
    ...(why === 'first'
      ? claimIdeaOnce(c, 'own-term', !c.world.config.switches.includes('commit-earlier-terms'))
      : claimIdeaOnce(c, 'log-matching', checksLogs)),
  ];
}

export function explainCopiedEntries(c: Context, appends: readonly Note<'append'>[]): Claims[] {
  const { index, term, entry, removed, rewritten } = appends[0]!;
  const { id, node } = c.world.node(c.record.actor);
  const messages = deliveredMessages(c);
  const deleted = rewritten === true ? range(node.log.last() + 1, index + removed - 1) : [];
  if (deleted.length > 0) return [[claim(c, 'truncated', { node: id, slots: deleted, messages })]];
  const vote = explainVote(c, { slot: index, ballot: raftTermToBallot(term), entry });
  const isRepair = appends.some((a) => c.memory.takeExpected({ kind: 'repair', node: id, slot: a.index }) !== null) && vote.length === 0;
  if (vote[0]?.kind === 'replaced' && removed > 1) return [[...vote, claim(c, 'suffix-deleted', { node: id, count: removed - 1 })]];
  return [isRepair ? [claim(c, 'catch-up', { node: id, entries: appends.map(toSlotEntry), messages })] : vote];
}

export function explainCommit(c: Context, { index, how, matched }: Note<'commit'>): readonly Claims[] {
  const { record, world } = c;
  if (how === 'majority')
    return explainLearned(
      c,
      raftTermToBallot(world.node(record.actor).node.term),
      record.notes.flatMap((n) => (n.kind === 'apply' && n.slot <= index ? [{ slot: n.slot, entry: n.entry }] : [])),
    );
  if (matched === undefined) return [];
  // Most unchecked entries match anyway, so only one that differs from the leader's gets a step.
  const { log, leader } = world.node(record.actor).node;
  const [term, leadersTerm] = [log.termAt(index), world.node(leader).node.log.termAt(index)];
  if (term === undefined || leadersTerm === undefined || term === leadersTerm) return [];
  return [[claim(c, 'unchecked-commit', { node: record.actor, slot: index, term, leadersTerm, messages: deliveredMessages(c) })]];
}

export function explainMismatch(c: Context, { prevIndex }: Note<'mismatch'>): Claims {
  const { world, memory } = c;
  const { id, node } = world.node(c.record.actor);
  const term = node.log.termAt(prevIndex) ?? null;
  const isTruncated = node.leader !== 0 && world.node(node.leader).node.log.floor > Math.min(node.log.last(), prevIndex - 1);
  const blocked = node.leader === 0 ? [] : claimBlockedRepair(c, node.leader, id);
  const reason = term !== null ? [] : isTruncated ? explainTruncated(c, node.leader, blocked.length > 0) : explainShortLog(c);
  const reply = c.record.sent.find((f) => f.message.type === 'AppendReply');
  if (
    reason === null ||
    reply?.fate !== 'arrive' ||
    !runningLeaders(world).includes(reply.to) ||
    !memory.takeTopic({ kind: 'mismatch', node: id, isLogShort: term === null })
  )
    return [];
  if (!memory.takeMilestone({ kind: 'mismatch', node: id, slot: prevIndex, entryTerm: term, term: node.term })) return [];
  memory.expect({ kind: 'repair', node: id, slot: prevIndex });
  const mismatch = claim(c, 'mismatch', { node: id, slot: prevIndex, term, messages: [toMessageRef(reply)] });
  return [mismatch, ...reason, ...blocked, ...claimBacktrack(c, reply)];
}

/** If the repair `isBlocked`, no snapshot follows, and the reason is how the acting server has lost the entries. */
function explainTruncated(c: Context, leader: NodeId, isBlocked: boolean): Claims {
  const node = c.record.actor;
  const slot = c.world.node(node).node.log.last() + 1;
  if (isBlocked) return [...claimErasedCheckpoint(c, node, slot), ...claimErased(c, node, slot)].slice(0, 1);
  const previous = claimCheckpointAttempt(c, leader, node);
  const reason = previous.length > 0 ? previous : claimErasedCheckpoint(c, node, slot);
  return [claim(c, 'needs-checkpoint', { node, leader }), ...reason];
}

/** Explains that the leader ignores a follower that has lost its snapshot in a crash. The step of a mismatch covers a lost message. */
export function explainIgnoredReply(c: Context): Claims {
  const [reply] = deliveredMessages(c);
  if (reply?.type !== 'AppendReply' || c.world.node(reply.to).node.leadership?.followers.get(reply.from)?.installing !== true) return [];
  const erased = claimErasedCheckpoint(c, reply.from, c.world.node(reply.from).node.log.last() + 1);
  return erased.length === 0 ? [] : explainWithheldCheckpoint(c);
}

/** Says why the acting server lacks its next entry. Returns null if the current leader's messages have merely overtaken each other. */
function explainShortLog(c: Context): Claims | null {
  const { id, node } = c.world.node(c.record.actor);
  const slot = node.log.last() + 1;
  const carriesSlot = ({ to, message: m }: AnyInFlightMessage): boolean =>
    to === id && m.type === 'AppendEntries' && m.prevIndex < slot && slot <= m.prevIndex + m.entries.length;
  const late = c.world.flights().filter((f) => f.fate === 'arrive' && carriesSlot(f));
  const isPostponed = (f: Flight<Raft>): boolean => f.waits === true || c.memory.changedDeliveries.get(f.id) === 'delay';
  const attempt = findLatestAttempt(c, carriesSlot);
  const latest = claimEntryAttempt(c, attempt, slot);
  if (late.length > 0) return late.every(isPostponed) ? latest : null;
  const erased = claimErased(c, id, slot);
  if (erased.length > 0) return erased;
  const copies = c.memory.messages.filter(({ flight }) => carriesSlot(flight));
  const last = copies.at(-1);
  const first = copies.find((m) => m.fate === 'lost');
  const hasOtherFirstCause = latest.length > 0 && first?.lossReason !== attempt?.fate;
  if (last?.flight.message.type !== 'AppendEntries' || last.fate === 'lost')
    return [...(hasOtherFirstCause ? claimMessageIfLost(c, first) : []), ...latest];
  const { term, prevIndex } = last.flight.message;
  if (term === node.term) return null;
  return last.fate === 'refused' && prevIndex === slot - 1
    ? [claim(c, 'entry-refused', { message: toMessageRef(last.flight), slot }, [last.event])]
    : [];
}

const MAX_NAMED_SLOTS = 64;

/** A resend matters if an entry is still open, or if it can bring a follower up to date. */
export function explainResends(c: Context, resends: readonly Note<'resend'>[]): Claims {
  const { id, node } = c.world.node(c.record.actor);
  const ballot = raftTermToBallot(node.term);
  const countSent = (slot: Slot): number => sentRequests(c, ballot, [slot]).length;
  const isSent = (slot: Slot): boolean => countSent(slot) > 0;
  const sentFrom = (first: Slot): Slot[] =>
    range(first, Math.min(node.log.last(), first + MAX_NAMED_SLOTS)).filter((slot) => countSent(slot) === countSent(first));
  // A leader counts copies only for entries of its own term.
  const open = { node: id, ballot, slot: Math.max(node.commitIndex + 1, node.leadership?.first ?? 0) };
  if (isSent(open.slot) && resends.some(({ to }) => wasRequested(c, open, to))) return explainResend(c, ballot, sentFrom(open.slot));
  const useful = resends.filter(
    ({ to, from }) => canExchangeMessages(c.world, id, to) && isSent(from) && c.world.node(to).node.log.last() < from,
  );
  const claims = useful.length === 0 ? [] : explainResend(c, ballot, sentFrom(useful[0]!.from));
  if (claims.length > 0) for (const { to, from } of useful) c.memory.expect({ kind: 'repair', node: to, slot: from });
  return claims;
}
