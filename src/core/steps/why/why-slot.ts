// Why a log cell is in its state: the cell of one node, or that of the global view.
import type { NodeId, Slot } from '../../../base/index.ts';
import { formatBallot, sameBallot, sameEntry } from '../../../consensus/index.ts';
import type { Claim } from '../../claims/claim.ts';
import { isQuorum, type Round } from '../../claims/parts.ts';
import {
  hasLostVolatileState,
  isUnsafeConfig,
  nodeStateReaderOf,
  syncedVotes,
  type AnyInFlightMessage,
  type NodeEvent,
} from '../../sim/index.ts';
import { frameBuilderOf } from '../../view/protocol-view.ts';
import { runningLeaders } from '../delays/connectivity.ts';
import { explainUnknownChoices, sentRequests } from '../consensus/proposal-steps.ts';
import { claim, deliveredMessages, toMessageRef, ballotOf, isWitnessNode, mayBeForgotten, type StepContext } from '../step-context.ts';
import { claimCheckpoint, hasSyncedCheckpoint } from '../faults/checkpoint-steps.ts';
import { explainWait, findReplies, tallyOpenRound } from '../delays/waits.ts';
import { findNodeStopCause, lastCauseIn, replay, type AnswerClaims, type Cause, type Findings, type Inquiry } from './inquiry.ts';
import { explainDroppedValues, findSlotDecisions, type SlotDecision } from './why-dropped.ts';
import { claimUnreached, claimWait, explainLeadership } from './why-node.ts';
import { claimErased, isKnownAsNotChosen } from '../faults/erasure-steps.ts';
import { claimBlockedRepair } from '../faults/blocked-repair.ts';
import { findSyncDoubts } from '../faults/sync-doubts.ts';
import { knewAsChosen } from '../faults/input-steps.ts';
import { claimPassedOver } from '../faults/passed-over.ts';

export function explainSlot(inquiry: Inquiry, slot: Slot, node: NodeId | null): Findings {
  const chosen = inquiry.moment.checks.chosen(slot);
  const decisions: SlotDecision[] = [];
  const watch = (past: StepContext, events: readonly NodeEvent[]): AnswerClaims[] => {
    decisions.push(...findSlotDecisions(past, events, slot));
    return watchSlot(past, events, slot, node);
  };
  const { c, found, last } = replay(inquiry, watch, chosen?.event);
  const dropped = explainDroppedValues(c, decisions, slot, node);
  const cells = c.world.nodes.map((n) => claimCell(c, n.id, slot));
  const cell = node === null ? null : cells[node - 1]!;
  const choice = last('on-disk');
  const ballot = cell?.kind === 'stored' ? cell.ballot : (chosen?.ballot ?? null);
  const entry = cell?.kind === 'stored' || cell?.kind === 'known' ? cell.entry : chosen?.entry;
  const proposal = found.findLast(
    ({ claims: [p] }) =>
      p?.kind === 'propose' &&
      (ballot === null || sameBallot(p.ballot, ballot)) &&
      (entry === undefined || sameEntry(p.entries[0]!.entry, entry)),
  );
  const origin = proposal && addStepClaims(inquiry, proposal, slot);
  const isUnused = cells.every((x) => x.kind === 'no-entry' && !x.isTruncated);
  if (cell === null) {
    const isTruncated = chosen === undefined && cells.some((x) => x.kind === 'no-entry' && x.isTruncated);
    if (isTruncated) return { claims: cells.filter((x) => x.kind === 'no-entry' && x.isTruncated).slice(0, 1), causes: [] };
    const erased = isUnused ? c.world.nodes.flatMap(({ id }) => claimErased(c, id, slot)).slice(0, 1) : [];
    const present = isUnused ? [claim(c, 'unused', { slot })] : cells.filter((x) => x.kind !== 'no-entry').slice(0, 1);
    if (mayBeForgotten(c, slot)) return { claims: [...present, ...erased], causes: [origin] };
    const state = [claimOutcome(c, cells, slot), ...erased, ...(chosen === undefined ? groupVotes(cells) : groupConflicts(cells))];
    return { claims: [...state, ...dropped, ...explainOpenSlot(c, cells, slot)], causes: [origin, choice] };
  }
  const stop = findNodeStopCause(inquiry, node!);
  const stopped = c.world.node(node!).status === 'up' ? [] : claimWait(c, node!);
  if (cell.kind === 'known') {
    const { appliedIndex, commitIndex } = c.world.node(cell.node).node;
    const hasGap = stopped.length === 0 && appliedIndex < slot && commitIndex < slot;
    const gap = hasGap ? [claim(c, 'waiting', { node: cell.node, wait: { reason: 'gap', slot: commitIndex + 1 } })] : [];
    const skipped = claimPassedOver(c, cell.node, [cell]);
    return {
      claims: [{ ...cell, isApplied: cell.isApplied && skipped.length === 0 }, ...dropped, ...stopped, ...gap, ...skipped],
      causes: [origin, choice, last('told', 'learned'), stop],
    };
  }
  if (cell.kind === 'no-entry' && cell.isTruncated) return { claims: [cell], causes: [last('checkpoint', 'checkpoint-installed')] };
  const isVote = ({ claims: [h] }: Cause): boolean => h?.kind === 'handled' && h.outcome === 'voted';
  const erased = cell.kind === 'no-entry' ? claimErased(c, cell.node, slot) : [];
  const delivery = cell.kind === 'stored' || erased.length > 0 ? found.findLast(isVote) : last('handled', 'message-lost', 'dropped');
  const outcome =
    chosen === undefined && (isUnused || mayBeForgotten(c, slot) || cells.some((x) => x.kind === 'no-entry' && x.isTruncated))
      ? []
      : [claimOutcome(c, cells, slot)];
  const lag = chosen === undefined || stopped.length > 0 ? [] : explainUnawareness(c, node!, slot, cell.kind === 'stored');
  return {
    claims: [cell, ...erased, ...dropped, ...stopped, ...outcome, ...lag, ...(stopped.length > 0 ? [] : explainOpenSlot(c, cells, slot))],
    causes: [origin, delivery && addStepClaims(inquiry, delivery, slot), stop],
  };
}

function claimCell(c: StepContext, node: NodeId, slot: Slot): Claim {
  const n = c.world.node(node);
  const reader = nodeStateReaderOf(c.world);
  const { state, ballot } = frameBuilderOf(c.world).row(n, [slot])[0]!;
  if (state === 'empty' || state === 'gap' || state === 'folded')
    return claim(c, 'no-entry', { node, slot, isTruncated: state === 'folded' });
  // Rule code may not have restored a vote that the disk has.
  const votes = hasLostVolatileState(n) || (c.world.config.rules && state === 'voted') ? syncedVotes(n.disk, slot, reader) : [];
  const vote = votes.findLast((v) => formatBallot(v.ballot) === ballot?.text) ?? reader.vote(n.node, slot);
  if (state === 'written' || state === 'voted') {
    const stored = { slot, ballot: vote!.ballot, entry: vote!.entry };
    const isSynced = state === 'voted';
    return claim(c, 'stored', { nodes: [node], ...stored, isSynced, ...(isSynced && findSyncDoubts(c.world, [node], stored)) });
  }
  const entry = reader.chosen(n.node, slot) ?? vote!.entry;
  const chosen = c.checks.chosen(slot);
  const isChosen = chosen === undefined ? !isUnsafeConfig(c.world.config) : sameEntry(chosen.entry, entry);
  const isRefuted = vote !== undefined && sameEntry(vote.entry, entry) && isKnownAsNotChosen(c, { ...vote, slot });
  return claim(c, 'known', {
    node,
    slot,
    entry,
    isApplied: state === 'applied',
    isChosen,
    ...(!isChosen && !isRefuted && { isUncertain: true }),
  });
}

function claimOutcome(c: StepContext, cells: AnswerClaims, slot: Slot): Claim {
  const entry = c.checks.chosen(slot)?.entry ?? null;
  const knows = (cell: Claim, commitIndex: Slot): boolean =>
    cell.kind === 'known' ? cell.isChosen : commitIndex >= slot || (cell.kind === 'no-entry' && cell.isTruncated);
  const knownBy = c.world.nodes.filter((n, i) => !hasLostVolatileState(n) && knows(cells[i]!, n.node.commitIndex)).map((n) => n.id);
  return claim(c, 'outcome', { slot, entry, knownBy });
}

/** Joins the cells that have the same vote. */
function groupVotes(cells: AnswerClaims): AnswerClaims {
  const groups = new Map<string, Claim<'stored'>>();
  for (const cell of cells) {
    if (cell.kind !== 'stored') continue;
    const key = JSON.stringify([cell.ballot, cell.entry, cell.isSynced, cell.unwritten, cell.unprotected]);
    groups.set(key, { ...cell, nodes: [...(groups.get(key)?.nodes ?? []), ...cell.nodes] });
  }
  return [...groups.values()];
}

/** Joins the cells that treat the same entry as chosen, although another was chosen first. */
function groupConflicts(cells: AnswerClaims): AnswerClaims {
  const wrong = cells.filter((cell) => cell.kind === 'known').filter((cell) => !cell.isChosen);
  return wrong.flatMap((cell) => {
    const { slot, entry, events } = cell;
    const group = wrong.filter((other) => sameEntry(other.entry, entry));
    return group[0] === cell ? { kind: 'conflicting', slot, entry, nodes: group.map(({ node }) => node), events } : [];
  });
}

/** Says what keeps the slot from being chosen, or the leader from learning that it is. */
function explainOpenSlot(c: StepContext, cells: AnswerClaims, slot: Slot): AnswerClaims {
  const isChosen = c.checks.chosen(slot) !== undefined;
  const isUnused = cells.every((cell) => cell.kind === 'no-entry' && !cell.isTruncated);
  const unused = isUnused ? [claim(c, 'unused', { slot })] : [];
  const reader = nodeStateReaderOf(c.world);
  for (const node of runningLeaders(c.world)) {
    const state = c.world.node(node).node;
    const round = roundAt(c, node, slot);
    if (tallyOpenRound(c, round) === null) continue;
    // Only a Raft leader has an open round for a vote of an earlier ballot.
    const first = reader.lastRecoveredSlot?.(state) ?? 0;
    const isInherited = round.ballot.node === 0 && slot < first && !isUnsafeConfig(c.world.config);
    const decisive = isInherited ? { ...round, slot: first } : round;
    const tally = tallyOpenRound(c, decisive)!;
    const rule = isInherited ? [claim(c, 'waiting', { node, wait: { reason: 'own-term', slot: first } })] : [];
    return [...rule, ...(isQuorum(tally) ? claimWait(c, node) : explainWait(c, decisive, tally))];
  }
  return isChosen ? [] : [...unused, ...explainLeadership(c)];
}

/** Says why a running node does not know a chosen entry, as far as that is established. */
function explainUnawareness(c: StepContext, node: NodeId, slot: Slot, hasVote: boolean): AnswerClaims {
  const [leader] = runningLeaders(c.world);
  if (c.world.node(node).node.role === 'leader') return tallyOpenRound(c, roundAt(c, node, slot)) === null ? claimWait(c, node) : [];
  const unreached = claimUnreached(c, node, leader);
  if (unreached.length > 0) return unreached;
  const blocked = leader === undefined ? [] : claimBlockedRepair(c, leader, node);
  if (blocked.length > 0) return blocked;
  const request = hasVote ? undefined : c.world.flights().find((f) => f.fate === 'arrive' && carriesSlot(c, f, slot, node));
  if (request !== undefined)
    return [claim(c, 'waiting', { node, wait: { reason: 'delivery', text: request.message.type, nodes: [request.from], slot } })];
  const catchUp = claimWait(c, node).filter((w) => w.kind === 'waiting' && w.wait.reason === 'entries' && w.wait.slot! >= slot);
  const knows = (id: NodeId): boolean => c.world.node(id).status === 'up' && c.world.node(id).node.commitIndex >= slot;
  const isKnown = !knows(node) && c.world.nodes.some((n) => knows(n.id));
  return catchUp.length === 0 && hasVote && isKnown ? [claim(c, 'waiting', { node, wait: { reason: 'commit-index', slot } })] : catchUp;
}

const roundAt = ({ world }: StepContext, node: NodeId, slot: Slot): Round => ({ node, ballot: ballotOf(world, node), slot });

/** Adds what the steps of the same event say about the slot. A refusal's reason replaces the bare refusal. */
function addStepClaims({ steps }: Inquiry, cause: Cause, slot: Slot): Cause {
  const isProposal = cause.claims[0]!.kind === 'propose';
  const isRelevant = (c: Claim): boolean =>
    isProposal
      ? (c.kind === 'adopted-vote' && c.adopted.slot === slot) || (c.kind === 'fill' && c.slots.includes(slot))
      : c.kind === 'mismatch' || c.kind === 'accept-refused';
  const reasons = lastCauseIn(steps.between(cause.event, cause.event), isRelevant)?.claims ?? [];
  return reasons.length === 0 ? cause : { ...cause, claims: isProposal ? [...reasons, ...cause.claims] : reasons };
}

/** Whether the message asks another node, `node`, to store an entry in the slot. */
function carriesSlot({ protocol }: StepContext, flight: AnyInFlightMessage, slot: Slot, node: NodeId | null): boolean {
  const round = flight.to === node && flight.from !== node ? protocol.roundOf(flight) : null;
  return round !== null && protocol.messageRoleIn({ ...round, slot }, flight.message) === 'request';
}

function watchSlot(c: StepContext, events: readonly NodeEvent[], slot: Slot, node: NodeId | null): AnswerClaims[] {
  const { actor, happening, worldNotes, number, written } = c.record;
  const found: AnswerClaims[] = c.checks.chosen(slot)?.event === number ? [explainChoice(c, slot)] : [];
  if (happening.kind === 'lose' && carriesSlot(c, happening.flight, slot, node))
    found.push([claim(c, 'message-lost', { message: toMessageRef(happening.flight), why: happening.why })]);
  for (const n of worldNotes)
    if (n.kind === 'dropped' && carriesSlot(c, n.flight, slot, node))
      found.push([claim(c, 'dropped', { messages: [toMessageRef(n.flight)] })]);
  for (const e of events) {
    if (e.kind === 'propose' && e.slot === slot) found.push(claimProposal(c, e));
    if (actor !== node) continue;
    const [message] = deliveredMessages(c);
    const isRequest = happening.kind === 'deliver' && carriesSlot(c, happening.flight, slot, node);
    if (isRequest && (e.kind === 'rejected' || (e.kind === 'vote' && e.slot === slot && written.length > 0))) {
      const isKnown = e.kind === 'vote' && knewAsChosen(c, events);
      found.push([
        claim(c, 'handled', { message: message!, outcome: e.kind === 'vote' ? 'voted' : 'refused', ...(isKnown && { isKnown }) }),
      ]);
    }
    if (e.kind === 'chosen' && e.slot === slot) found.push(explainLearning(c, e));
    if (e.kind === 'installed' && e.index >= slot)
      found.push([
        claim(c, 'checkpoint-installed', { node, from: e.from, slot: e.index, isWitness: isWitnessNode(c, node), messages: [] }),
      ]);
    if (e.kind === 'checkpoint' && e.stage === 'saved' && e.index >= slot && hasSyncedCheckpoint(c, node, e.index))
      found.push([claimCheckpoint(c, e.index, null)]);
  }
  return found;
}

export function claimProposal(c: StepContext, { slot, ballot, entry, why }: Extract<NodeEvent, { kind: 'propose' }>): AnswerClaims {
  const messages = sentRequests(c, ballot, [slot]);
  return [claim(c, 'propose', { leader: c.record.actor, ballot, entries: [{ slot, entry }], isRecovery: why !== 'new', messages })];
}

/** Names the quorum that has just made the slot chosen. In Raft, that can be the quorum for a later entry. */
function explainChoice(c: StepContext, slot: Slot): AnswerClaims {
  // With this switch, the nodes count a quorum that is none.
  if (c.world.config.switches.includes('small-quorum')) return [];
  // A new Raft configuration can lower the quorum, which no single vote explains.
  if (c.record.happening.kind === 'input') return [];
  const voteIn = (s: Slot) => nodeStateReaderOf(c.world).findChosen(c.world, s, c.checks)!;
  const later = voteIn(slot).ballot.node === 0 ? c.checks.lastChosen() : slot;
  const decisive = sameBallot(voteIn(later).ballot, voteIn(slot).ballot) ? slot : later;
  const { ballot, entry } = voteIn(decisive);
  const quorum = explainUnknownChoices(c, [{ slot: decisive, ballot, entry }]).filter((x) => x.kind === 'on-disk');
  return quorum.length === 0 || decisive === slot ? quorum : [...quorum, claim(c, 'committed-with', { slot, later })];
}

function explainLearning(c: StepContext, { slot, entry, how }: Extract<NodeEvent, { kind: 'chosen' }>): AnswerClaims {
  if (how !== 'quorum') return deliveredMessages(c).map((message) => claim(c, 'told', { slot, message }));
  const leader = c.record.actor;
  const chosen = c.checks.chosen(slot);
  const isChosen = chosen !== undefined && sameEntry(chosen.entry, entry);
  const round = roundAt(c, leader, slot);
  const { tally, replies, events } = findReplies(c, round);
  const acknowledged = isQuorum(tally) ? [claim(c, 'acknowledged', { ...round, tally, replies }, events)] : [];
  return [claim(c, 'learned', { leader, entries: [{ slot, entry }], isChosen, replies: null }), ...acknowledged];
}
