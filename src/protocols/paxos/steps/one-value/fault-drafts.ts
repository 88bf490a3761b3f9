// The drafts for inputs, disk faults and violations in a run for one value.
import type { NodeId } from '../../../../base/index.ts';
import { oneValueRoleOf } from '../../../../consensus/index.ts';
import type { ClaimFields } from '../../../../core/claims/claim.ts';
import { diskRowsBetween } from '../../../../core/sim/disk.ts';
import type { SimulationInput, Violation } from '../../../../core/sim/types.ts';
import { summarizeLosses, summarizeRecords } from '../../../../core/steps/disk-steps.ts';
import { claimUnsafe } from '../../../../core/steps/run-steps.ts';
import { toMessageRef, type Claims } from '../../../../core/steps/step-context.ts';
import type { Draft, EventContext } from './draft.ts';
import { draftLoss, groupOfMessage } from './protocol-drafts.ts';
import { claimNow, claimOutcome, findAvailableAcceptors, readAcceptor } from './state-claims.ts';

const MAX_NAMED_PROPOSERS = 2;

const claimAcceptorsUp = (c: EventContext, node: NodeId): Claims =>
  node > c.world.config.nodes ? [] : [claimNow(c, 'acceptors-available', findAvailableAcceptors(c, null))];

/** Says how many acceptors the proposers reach, starting with the proposer that reaches the fewest. */
function claimProposersReach(c: EventContext): Claims {
  const { nodes, config } = c.world;
  return nodes
    .filter(({ id, status, node }) => status === 'up' && (node.oneValue!.wanted !== null || oneValueRoleOf(config, id) === 'proposer'))
    .map(({ id }) => findAvailableAcceptors(c, id))
    .sort((a, b) => a.nodes.length - b.nodes.length)
    .slice(0, MAX_NAMED_PROPOSERS)
    .map((available) => claimNow(c, 'acceptors-available', available));
}

export function draftCrash(c: EventContext, node: NodeId, cause: ClaimFields['crash']['cause']): Draft {
  const loss = c.history.diskLosses.find((candidate) => candidate.node === node)!;
  const lost = summarizeLosses(c.world, [loss]);
  const crash = claimNow(c, 'crash', { node, wasLeader: false, cause, lostRecords: loss.rows.length, lost });
  return { actions: [crash], state: node > c.world.config.nodes ? [claimOutcome(c)] : claimAcceptorsUp(c, node) };
}

function draftRestart(c: EventContext, id: NodeId): Draft {
  const restarted = c.world.node(id);
  const { promised, log, damage } = restarted.node;
  const isDamaged = damage !== null;
  return {
    actions: [claimNow(c, 'restart', { node: id, ballot: promised, checkpoint: 0, lastSlot: log.last(), isDamaged, isWitness: false })],
    state: isDamaged || id > c.world.config.nodes ? [] : [claimNow(c, 'acceptor-state', readAcceptor(restarted))],
  };
}

export function draftInput(c: EventContext, input: SimulationInput): Draft[] {
  const { worldNotes, notes, sent } = c.record;
  const refusal = worldNotes.find((note) => note.kind === 'refused');
  if (refusal !== undefined) return [{ actions: [claimNow(c, 'input-refused', { why: refusal.why })] }];
  const actions = [claimNow(c, 'input', { input })];
  switch (input.kind) {
    case 'propose':
    case 'send':
    case 'deliver':
      return [];
    case 'crash':
      return [draftCrash(c, input.node, 'crash')];
    case 'restart':
      return [draftRestart(c, input.node)];
    case 'free-disk':
      return notes.length > 0 ? [{ actions }, draftRestart(c, input.node)] : [{ actions }];
    case 'drop':
      return worldNotes.flatMap((note) => (note.kind === 'dropped' ? draftLoss(c, note.flight, 'hand') : []));
    case 'delay':
    case 'hold':
    case 'duplicate': {
      const micros = input.kind === 'delay' ? input.byMicros : 0;
      const flight = sent.at(-1)!;
      const changed = claimNow(c, 'deliveries-changed', { action: input.kind, micros, messages: [toMessageRef(flight)] });
      return [{ actions: [changed], group: `${input.kind} ${micros} ${groupOfMessage(flight)}` }];
    }
    case 'pause':
    case 'resume':
      return [{ actions, state: claimAcceptorsUp(c, input.node) }];
    case 'partition':
    case 'isolate':
    case 'cut':
    case 'mend':
    case 'heal':
      return [{ actions, state: claimProposersReach(c) }];
    case 'power-failure':
      return [{ actions, state: [claimOutcome(c)] }];
    default:
      return [{ actions }];
  }
}

export function draftFailedSync(c: EventContext): Draft[] {
  const failure = c.record.worldNotes.find((note) => note.kind === 'sync-failed');
  if (failure === undefined) return [];
  const { node, lsns, isRetried } = failure;
  if (!isRetried) return [draftCrash(c, node, 'sync-failed')];
  const { disk } = c.world.node(node);
  const records = summarizeRecords(c.world, diskRowsBetween(disk, disk.durable - lsns.length, disk.durable));
  return [{ actions: [claimNow(c, 'sync-retried', { node, records })] }];
}

export function draftViolation(c: EventContext, violation: Violation | null): Draft[] {
  if (violation?.event !== c.record.number) return [];
  return [{ actions: [claimNow(c, 'violation', { violation })], state: claimUnsafe(c.world.config, [violation.event]) }];
}
