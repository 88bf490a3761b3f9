// The draft for an acceptor's answer to a Prepare or an Accept.
import { sameBallot, sameEntry } from '../../../../consensus/index.ts';
import type { ClaimFields } from '../../../../core/claims/claim.ts';
import type { RequestAnswer } from '../../../../core/claims/rule-code-claims.ts';
import { claim, deliveredMessages, toMessageRef } from '../../../../core/steps/step-context.ts';
import type { Message } from '../../algorithm/messages.ts';
import { groupOfMessage, type Draft, type ModeClaims } from './draft.ts';
import { notesOf, roundKey, toSlotEntry, type EventContext } from './event-context.ts';
import { claimProgressOf, toOptionalVote, toVote } from './state-claims.ts';
import { isHandled } from '../../../../core/sim/event-facts.ts';

type AnsweredRequest = ClaimFields['request-answered'];

/** Returns the acceptor's reply that the event sends, or holds for an fsync. */
function findReply({ record, world }: EventContext): Extract<Message, { type: RequestAnswer['reply'] }> | undefined {
  const held = record.held === 0 ? [] : world.node(record.actor).disk.held.flatMap(({ sends }) => sends);
  return [...record.sent, ...held.slice(-record.held)]
    .map(({ message }) => message)
    .find((message) => message.type === 'Promise' || message.type === 'Accepted' || message.type === 'Reject');
}

export function claimVote(c: EventContext): ModeClaims {
  const vote = c.record.written.map(({ record }) => record).find((record) => record.type === 'vote');
  const messages = deliveredMessages(c).filter(({ type }) => type === 'Accept');
  return vote === undefined ? [] : [claim(c, 'votes-cast', { ...toVote(vote), nodes: [c.record.actor], messages })];
}

/** Restates one answer with its built-in reason. A repeated promise or vote has no claim. */
function claimBuiltInAnswer(c: EventContext, { ballot, proposal, answers }: AnsweredRequest): ModeClaims {
  const { message, reply, promised, reported } = answers[0]!;
  if (reply === 'Reject')
    return [claim(c, 'requests-rejected', { ballot, entry: proposal?.entry ?? null, rejections: [{ message, promised }] })];
  if (reply !== 'Promise') return claimVote(c);
  if (notesOf(c, 'promise').some(({ previous }) => sameBallot(previous, ballot))) return [];
  return [claim(c, 'promises-made', { ballot, reports: [{ node: message.to, vote: toOptionalVote(reported[0]) }], messages: [message] })];
}

export function draftAnswer(c: EventContext): Draft | null {
  const { happening, written } = c.record;
  if (happening.kind !== 'deliver' || !isHandled(c.record)) return null;
  const { message: request, to } = happening.flight;
  if (request.type !== 'Prepare' && request.type !== 'Accept') return null;
  const { ballot } = request;
  const proposal = request.type === 'Accept' ? toSlotEntry(request) : null;
  const reply = findReply(c);
  const answer: RequestAnswer = {
    message: toMessageRef(happening.flight),
    reply: reply?.type ?? null,
    promised: c.world.node(to).node.promised,
    reported: reply?.type === 'Promise' ? reply.votes : [],
    writesVote:
      proposal !== null &&
      written.some(({ record }) => record.type === 'vote' && sameBallot(record.ballot, ballot) && sameEntry(record.entry, proposal.entry)),
  };
  const answered: AnsweredRequest = { ballot, proposal, answers: [answer] };
  if (!c.hasCode) {
    const claims = claimBuiltInAnswer(c, answered);
    return claims.length === 0 ? null : { claims, state: claimProgressOf(c, request), group: groupOfMessage(happening.flight) };
  }
  const group = roundKey(ballot, proposal?.slot ?? 0);
  if (c.delivery === undefined && !c.openRounds.has(group)) return null;
  return {
    claims: [claim(c, 'request-answered', answered)],
    group,
    ...(c.delivery === undefined && { topic: JSON.stringify([group, to, answer.reply, answer.reported]) }),
    functions: [proposal === null ? 'onPrepare' : 'onAccept'],
  };
}
