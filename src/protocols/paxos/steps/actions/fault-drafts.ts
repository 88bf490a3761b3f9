// The drafts for inputs and disk faults. `core/steps` states what happens, as in any run, and this file adds the resulting state.
import type { NodeId } from '../../../../base/index.ts';
import { oneValueRoleOf } from '../../../../consensus/index.ts';
import type { ModeClaim } from '../../../../core/claims/claim.ts';
import type { SlotVote } from '../../../../core/claims/parts.ts';
import type { SimulationInput } from '../../../../core/sim/types.ts';
import { explainCrash, explainFailedSync } from '../../../../core/steps/faults/disk-steps.ts';
import { explainInput } from '../../../../core/steps/faults/input-steps.ts';
import { listJoinedLoadInputs } from '../../../../core/steps/load/load-input-steps.ts';
import { claim, type Claims } from '../../../../core/steps/step-context.ts';
import type { Draft, ModeClaims } from './draft.ts';
import { isDiskFull, type EventContext } from './event-context.ts';
import { draftDeliveryChange, draftLoss } from './message-drafts.ts';
import { draftNeutral } from './neutral-claims.ts';
import { claimOutcome, findAvailableAcceptors, readAcceptor } from './state-claims.ts';
import { isFaultOrRepairOf } from '../../../../core/sim/input-kinds.ts';

const MAX_NAMED_PROPOSERS = 2;

const claimAcceptorsUp = (c: EventContext, node: NodeId): ModeClaims =>
  node > c.world.config.nodes ? [] : [claim(c, 'acceptors-available', findAvailableAcceptors(c, null))];

/** Says how many acceptors the proposers reach, starting with the proposer that reaches the fewest. */
function claimProposersReach(c: EventContext): ModeClaims {
  const { nodes, config } = c.world;
  return nodes
    .filter(({ id, status, node }) => status === 'up' && (node.oneValue!.wanted !== null || oneValueRoleOf(config, id) === 'proposer'))
    .map(({ id }) => findAvailableAcceptors(c, id))
    .sort((a, b) => a.nodes.length - b.nodes.length)
    .slice(0, MAX_NAMED_PROPOSERS)
    .map((available) => claim(c, 'acceptors-available', available));
}

function claimRestoredState(c: EventContext, node: NodeId): ModeClaims {
  if (node > c.world.config.nodes) return [];
  if (!c.hasCode) return [claim(c, 'acceptor-state', readAcceptor(c.world.node(node)))];
  const { promised, log } = c.world.node(node).node;
  const votes: SlotVote[] = [];
  for (let slot = log.floor + 1; slot <= log.lastVote(); slot++) {
    const vote = log.vote(slot);
    if (vote !== undefined) votes.push({ slot, ballot: vote.ballot, entry: vote.entry });
  }
  return [claim(c, 'acceptor-memory', { node, promised, votes })];
}

function claimResultingState(c: EventContext, fault: ModeClaim): ModeClaims {
  if (fault.kind === 'restart') return fault.isDamaged ? [] : claimRestoredState(c, fault.node);
  // The other claims count the built-in quorums.
  if (c.hasCode) return [];
  if (fault.kind === 'crash') return fault.node > c.world.config.nodes ? [claimOutcome(c)] : claimAcceptorsUp(c, fault.node);
  if (fault.kind !== 'input') return [];
  const { input } = fault;
  if (isFaultOrRepairOf(input, 'link')) return claimProposersReach(c);
  if (!isFaultOrRepairOf(input, 'node')) return [];
  return 'node' in input ? claimAcceptorsUp(c, input.node) : [claimOutcome(c)];
}

/** A run for one value has proposers instead of a leader. */
function adaptToOneValue({ journal, record }: EventContext, fault: ModeClaim): ModeClaim {
  if (fault.kind === 'crash') return { ...fault, wasLeader: false };
  if (fault.kind !== 'restart') return fault;
  const wasProposer = journal.some(({ event, input }) => event < record.number && input.kind === 'propose' && input.node === fault.node);
  return { ...fault, ...(wasProposer && { wasProposer }) };
}

function draftFault(c: EventContext, explanation: Claims): Draft {
  const draft = draftNeutral(c, explanation);
  const claims = c.world.config.oneValue ? draft.claims.map((x) => adaptToOneValue(c, x)) : draft.claims;
  return { ...draft, claims: [...claims, ...claims.flatMap((x) => claimResultingState(c, x))], functions: ['restore'] };
}

function draftInput(c: EventContext, input: SimulationInput): Draft[] {
  if (c.hasCode && listJoinedLoadInputs(c.journal).includes(c.record.number)) return [];
  const claims = explainInput(c, input, c.world.config);
  const [headline, ...rest] = claims;
  if (headline === undefined)
    return c.record.worldNotes.flatMap((note) => (note.kind === 'dropped' ? draftLoss(c, note.flight, 'hand') : []));
  if (headline.kind === 'delivery-changed') return [draftDeliveryChange(c, headline)];
  const isToldByEffects = input.kind === 'propose' || input.kind === 'send';
  if (isToldByEffects && headline.kind === 'input') return [];
  return rest[0]?.kind === 'restart' && !c.hasCode ? [{ claims: [headline] }, draftFault(c, rest)] : [draftFault(c, claims)];
}

export function draftFaults(c: EventContext): Draft[] {
  const { happening, actor } = c.record;
  if (isDiskFull(c)) return [draftFault(c, explainCrash(c, actor, 'disk-full'))];
  if (happening.kind === 'input') return draftInput(c, happening.input);
  return happening.kind === 'lose' ? draftLoss(c, happening.flight, happening.why) : [draftFault(c, explainFailedSync(c))];
}
