// The drafts for inputs, lost messages and disk faults.
import type { NodeId } from '../../../../base/index.ts';
import type { SlotVote } from '../../../../core/claims/parts.ts';
import type { SimulationInput } from '../../../../core/sim/types.ts';
import { explainCrash, explainFailedSync } from '../../../../core/steps/disk-steps.ts';
import { explainInput } from '../../../../core/steps/input-steps.ts';
import { claim, toMessageRef, type Claims } from '../../../../core/steps/step-context.ts';
import { roundKey, type Draft, type EventContext } from './draft.ts';
import { keepNeutral } from './neutral-claims.ts';

/** The steps of their effects explain these inputs. */
const UNSHOWN_INPUTS: ReadonlySet<SimulationInput['kind']> = new Set(['propose', 'send', 'go-on']);

export const isDiskFull = ({ record }: EventContext): boolean => record.worldNotes.some(({ kind }) => kind === 'disk-full');

/** A proposer of one value is not called a leader. */
const toDraft = ({ world }: EventContext, claims: Claims): Draft => ({
  claims: keepNeutral(claims).map((x) => (x.kind === 'crash' && world.config.oneValue ? { ...x, wasLeader: false } : x)),
});

export function draftFault(c: EventContext): Draft[] {
  const { happening, actor } = c.record;
  if (isDiskFull(c)) return [toDraft(c, explainCrash(c, actor, 'disk-full'))];
  if (happening.kind === 'input') return draftInput(c, happening.input);
  if (happening.kind !== 'lose') return [toDraft(c, explainFailedSync(c))];
  const { flight, why } = happening;
  const round = c.protocol.roundOf(flight);
  const key = round === null ? '' : roundKey(round.ballot, round.slot ?? 0);
  const claims = [claim(c, 'message-lost', { message: toMessageRef(flight), why })];
  if (c.isWatched) return [{ claims }];
  return why === 'loss' && c.openRounds.has(key) ? [{ claims, topic: `lost ${key} ${flight.from} ${flight.to}` }] : [];
}

function draftInput(c: EventContext, input: SimulationInput): Draft[] {
  const { worldNotes, at } = c.record;
  const messages = worldNotes.flatMap((note) => (note.kind === 'dropped' ? toMessageRef(note.flight) : []));
  if (messages.length > 0) return [{ claims: [claim(c, 'dropped', { messages })], group: `drop ${at}` }];
  if (UNSHOWN_INPUTS.has(input.kind) && worldNotes.every(({ kind }) => kind !== 'refused')) return [];
  const { claims } = toDraft(c, explainInput(c, input, c.world.config));
  const restored = claims.flatMap((x) => (x.kind === 'restart' && !x.isDamaged ? claimMemory(c, x.node) : []));
  const isDeliveryChange = claims[0]?.kind === 'delivery-changed';
  return [{ claims: [...claims, ...restored], functions: ['restore'], ...(isDeliveryChange && { group: `delivery ${at}` }) }];
}

function claimMemory(c: EventContext, node: NodeId): Claims {
  if (node > c.world.config.nodes) return [];
  const { promised, log } = c.world.node(node).node;
  const votes: SlotVote[] = [];
  for (let slot = log.floor + 1; slot <= log.lastVote(); slot++) {
    const vote = log.vote(slot);
    if (vote !== undefined) votes.push({ slot, ballot: vote.ballot, entry: vote.entry });
  }
  return [claim(c, 'acceptor-memory', { node, promised, votes })];
}
