// The drafts for a message that is lost, that an input redirects, or that arrives and decides nothing.
import { USER_CLIENT_ID } from '../../../../base/index.ts';
import { sameBallot } from '../../../../consensus/index.ts';
import type { Claim } from '../../../../core/claims/claim.ts';
import type { LossReason } from '../../../../core/claims/parts.ts';
import type { Flight } from '../../../../core/sim/types.ts';
import { claim, deliveredMessages, toMessageRef } from '../../../../core/steps/step-context.ts';
import type { MultiPaxos } from '../../simulation/multi-paxos.ts';
import { groupOfMessage, type Draft } from './draft.ts';
import { notesOf, roundKey, type EventContext } from './event-context.ts';
import { claimBroadcasts } from './proposer-drafts.ts';
import { claimProgressOf } from './state-claims.ts';
import { claimCopiesUnderWay } from '../../../../core/steps/delays/delay-steps.ts';
import { isHandled } from '../../../../core/sim/event-facts.ts';

export function draftLoss(c: EventContext, flight: Flight<MultiPaxos>, why: LossReason): Draft[] {
  const message = toMessageRef(flight);
  const copies = why === 'hand' ? claimCopiesUnderWay(c, flight) : [];
  if (!c.hasCode) {
    if (flight.from === flight.to) return [];
    const lost = claim(c, 'messages-lost', { losses: [{ message, why }] });
    return [{ claims: [lost], state: [...copies, ...claimProgressOf(c, flight.message)], group: groupOfMessage(flight) }];
  }
  if (why === 'hand') return [{ claims: [claim(c, 'dropped', { messages: [message] })], state: copies, group: `drop ${c.record.at}` }];
  const claims = [claim(c, 'message-lost', { message, why })];
  if (c.delivery !== undefined) return [{ claims }];
  const round = c.protocol.roundOf(flight);
  const key = round === null ? '' : roundKey(round.ballot, round.slot ?? 0);
  return why === 'loss' && c.openRounds.has(key) ? [{ claims, topic: `lost ${key} ${flight.from} ${flight.to}` }] : [];
}

export function draftDeliveryChange(c: EventContext, changed: Claim<'delivery-changed'>): Draft {
  const { action, micros, message } = changed;
  if (c.hasCode) return { claims: [changed], group: `delivery ${c.record.at}` };
  const group = `${action} ${micros} ${groupOfMessage(c.record.sent.at(-1)!)}`;
  return { claims: [claim(c, 'deliveries-changed', { action, micros, messages: [message] })], group };
}

/** A message that decides nothing gets a step only if an input has changed its delivery, or if it is counted for the wrong ballot. */
export function draftBuiltInArrival(c: EventContext, flight: Flight<MultiPaxos>): Draft[] {
  const message = toMessageRef(flight);
  const isDetail = c.delivery === 'deliver';
  const counted = notesOf(c, 'promised')[0] ?? notesOf(c, 'count')[0];
  if (counted !== undefined) {
    const { ballot, count, needed } = counted;
    const claims = [claim(c, 'reply-counted', { message, ballot, count, needed }), ...claimBroadcasts(c, 'Decided')];
    if (claims.length > 1 || !sameBallot(ballot, message.ballot!)) return [{ claims }];
    return c.delivery === undefined || notesOf(c, 'propose').length > 0 ? [] : [{ claims, isDetail }];
  }
  if (c.delivery === undefined || c.record.worldNotes.some(({ kind }) => kind === 'busy')) return [];
  const why = notesOf(c, 'ignore')[0]?.why;
  const { status } = c.world.node(flight.to);
  const reasonIfUp = why === 'stale' || why === 'directed' ? why : 'repeated';
  const reason = status === 'paused' ? 'queued' : status === 'damaged' ? status : reasonIfUp;
  return [{ claims: [claim(c, 'message-unused', { message, reason })], isDetail }];
}

/** Shows a message that an input has redirected, and one that the code declines to act on. */
export function draftCodeArrival(c: EventContext): Draft[] {
  const [message] = isHandled(c.record) ? deliveredMessages(c) : [];
  const [note] = notesOf(c, 'rule-call');
  if (message === undefined || message.to === USER_CLIENT_ID) return [];
  const isRetry = note?.call.name === 'isDuplicate' && note.call.result && message.from === USER_CLIENT_ID;
  const isDistrusted = note?.call.name === 'isMyVoteChosen' && !note.call.result && c.world.config.clients === 0;
  if (c.delivery === undefined && !isRetry && !isDistrusted) return [];
  return [
    {
      claims: [claim(c, 'message-received', { message })],
      ...(note && { functions: [note.call.name], quotedFunction: note.call.name }),
      ...(c.delivery === undefined && { topic: JSON.stringify([message.to, note]) }),
    },
  ];
}
