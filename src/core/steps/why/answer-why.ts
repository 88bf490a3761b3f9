// Answers "Why?" about a log cell, a node or a client: claims about the present, and the earlier events that led to it.
import type { ClientId, EventNumber, NodeId, Slot } from '../../../base/index.ts';
import type { CommandId } from '../../../consensus/index.ts';
import { wordClaim, type Claim } from '../../claims/claim.ts';
import type { MissingReply } from '../../claims/parts.ts';
import type { Step, StepPosition } from '../../view/board/step.ts';
import { renderStep } from '../display/render-step.ts';
import { answerVocabularyOf, findCut, findNodeStopCause, type Cause, type Findings, type Inquiry } from './inquiry.ts';
import { explainClient } from './why-client.ts';
import { explainNode } from './why-node.ts';
import { explainSlot } from './why-slot.ts';
import { ONE_VALUE_STEPS } from '../consensus/one-value-steps.ts';
import { ruleCodeSupport } from '../../../consensus/rule-sandbox.ts';

/** A `node` of null asks about the slot in the global view. A question about a client can name one of its `commands`. */
export type WhyQuestion =
  | { readonly kind: 'slot'; readonly slot: Slot; readonly node: NodeId | null }
  | { readonly kind: 'node'; readonly node: NodeId }
  | { readonly kind: 'client'; readonly client: ClientId; readonly command?: CommandId };

export interface WhyAnswer extends Pick<Findings, 'commands'> {
  /** The claims about the present, as a step that the board can draw. */
  readonly state: Step;
  /** Oldest first. The position is that of the event's matching step, if the event has steps. */
  readonly causes: readonly (Cause & StepPosition & { readonly text: string })[];
}

/** The node in question must exist. */
export function answerWhy(inquiry: Inquiry, question: WhyQuestion): WhyAnswer {
  const { world, event, at } = inquiry.moment;
  const t = answerVocabularyOf(world.config);
  const findings = investigate(inquiry, question);
  const { claims, causes, commands } = world.config.rules ? ruleCodeSupport().steps.reviseFindings(inquiry, question, findings) : findings;
  const all = [...causes, findObstacle(inquiry, claims)].filter((cause) => cause !== undefined);
  const distinct = all.filter((a, i) => all.findIndex((b) => b.event === a.event && b.claims[0]!.kind === a.claims[0]!.kind) === i);
  const supported = claims.map((claim) => ({ ...claim, events: claim.events.filter((e) => e >= 0) }));
  return {
    ...(commands && { commands }),
    state: { ...renderStep(supported, t), event, at, index: 0, episode: '' },
    causes: distinct
      .sort((a, b) => a.event - b.event)
      .map((cause) => ({
        ...cause,
        index: stepIndexOf(inquiry, cause),
        text: cause.claims.flatMap((c) => wordClaim(c, t).text).join(' '),
      })),
  };
}

function investigate(inquiry: Inquiry, question: WhyQuestion): Findings {
  if (question.kind === 'client') return explainClient(inquiry, question.client, question.command);
  if (inquiry.moment.world.config.oneValue) {
    const mode = ONE_VALUE_STEPS.get();
    return question.kind === 'slot' ? mode.explainValue(inquiry, question.node) : mode.explainNode(inquiry, question.node);
  }
  return question.kind === 'slot' ? explainSlot(inquiry, question.slot, question.node) : explainNode(inquiry, question.node);
}

const stepIndexOf = ({ steps }: Inquiry, { event, claims }: Cause): number =>
  [...steps.between(event, event)].find((step) => step.claims.some((c) => c.kind === claims[0]!.kind))?.index ?? 0;

/** Returns the event behind the first obstacle that has one: a lost message, a stopped node or a cut link. */
function findObstacle(inquiry: Inquiry, claims: readonly Claim[]): Cause | undefined {
  for (const claim of claims) {
    if (claim.kind === 'waiting' && claim.wait.reason === 'unreached') return findCut(inquiry, claim.node, claim.wait.nodes![0]!);
    const missing = claim.kind === 'missing' ? claim.missing : claim.kind === 'unanswered' ? [claim.missing] : [];
    for (const m of missing) {
      const isCut = claim.kind === 'missing' && (m.reason === 'cut' || m.reason === 'cut-back');
      const isStopped = m.reason === 'down' || m.reason === 'damaged' || m.reason === 'paused';
      const cause = isCut
        ? findCut(inquiry, claim.node, m.node)
        : isStopped
          ? findNodeStopCause(inquiry, m.node)
          : findLoss(inquiry, m, claim.events);
      if (cause !== undefined) return cause;
    }
  }
  return undefined;
}

function findLoss({ source }: Inquiry, missing: MissingReply, events: readonly EventNumber[]): Cause | undefined {
  if (missing.reason !== 'lost') return undefined;
  const { message } = missing;
  for (const number of events) {
    const { happening: h, worldNotes, at } = source.momentAt(number).step(source.journal)!;
    const place = { event: number + 1, at };
    if (h.kind === 'lose' && h.flight.id === message.id)
      return { ...place, claims: [{ kind: 'message-lost', message, why: h.why, events: [number] }] };
    if (worldNotes.some((n) => n.kind === 'dropped' && n.flight.id === message.id))
      return { ...place, claims: [{ kind: 'dropped', messages: [message], events: [number] }] };
  }
  return undefined;
}
