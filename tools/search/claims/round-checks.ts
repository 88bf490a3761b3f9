// Checks of the claims about an acceptor's promises and rejections, and about replies that change nothing.
import type { RoundClaims, UnneededReason } from '../../../src/core/claims/round-claims.ts';
import { voteInRecord } from './choices.ts';
import { ensure, ensureEqual } from './ensure.ts';
import { hasRole, hasSwitch, isAbove, isQuorum, isSameBallot, knowsChosen, membersOf, syncedRecordsOf } from './nodes.ts';
import { electoratesOfRound, exchangeOf, handlingsOf, refusesRequest } from './rounds.ts';
import type { Message } from './run-record.ts';
import { ballotOf, ensureElectorates, slotOf, type Checks, type Scene } from './scene.ts';

function isUnneeded(reason: UnneededReason, { from, to, message }: Message, scene: Scene): boolean {
  const { previous } = scene;
  if (message.type === 'Reply') return reason === 'answered' && previous.isAnswered(scene.run.command(message)!);
  const ballot = ballotOf(message);
  const slot = message.type === 'Promise' || message.type === 'Vote' ? null : slotOf(message);
  ensure(ballot !== null, 'the message belongs to no round');
  const { isReply } = exchangeOf({ node: to, ballot, slot }, scene);
  ensure(isReply(message), 'the message is no positive reply');
  const receiver = previous.node(to);
  const leads = hasRole(receiver, 'leader', ballot);
  return {
    'left-ballot': !leads && !hasRole(receiver, 'candidate', ballot),
    duplicate: previous.sent(from, to).some((m) => isReply(m.message) && previous.fateOf(m) === 'handled'),
    chosen: slot !== null && knowsChosen(receiver, slot),
    elected: slot === null && leads,
    answered: false,
  }[reason];
}

export const ROUND_CHECKS: Checks<keyof RoundClaims> = {
  'acknowledgment-sent'(claim, scene) {
    const { from, to, ballot, slot } = claim.message;
    const now = scene.eventOf(claim, from);
    ensure(now.event.happening.kind === 'sync' && ballot !== null, 'no sync ends');
    const { isReply } = exchangeOf({ node: to, ballot, slot }, now);
    now.ensureSent([claim.message], (m) => isReply(m.message));
    ensure(
      syncedRecordsOf(now.node(from)).some((record) => voteInRecord(record)?.slot === slot),
      'the entry is not on disk',
    );
  },
  'follower-learned'(claim, scene) {
    const now = scene.eventOf(claim);
    const { to } = now.ensureHandled([claim.message]);
    ensure(now.node(to).role !== 'leader' && now.isChosen(claim), 'the node leads, or the entry is not chosen');
    ensure(
      !knowsChosen(now.previous.node(to), claim.slot) && now.node(to).appliedIndex >= claim.slot,
      'the node does not learn and apply the slot',
    );
  },
  promise(claim, scene) {
    const now = scene.eventOf(claim);
    const { from, to, message } = now.ensureHandled([claim.message]);
    ensure(message.type === 'Prepare' && isAbove(message.ballot, now.previous.node(to).promised), 'the event handles no higher Prepare');
    ensureEqual(message.ballot, now.node(to).promised, 'promise');
    const reply = now.responsesTo(from).find((m) => m.type === 'Promise');
    ensure(reply !== undefined, 'the node does not reply with a Promise');
    ensureEqual([claim.firstSlot, claim.votes, claim.chosenUpTo], [reply.firstSlot, reply.votes, reply.chosenUpTo], 'report');
  },
  'promise-excludes'(claim, scene) {
    const { node, ballot } = claim;
    const now = scene.eventOf(claim, node);
    ensure(isAbove(now.node(node).promised, ballot), 'the promise is not higher');
    ensure(!isAbove(now.previous.node(node).promised, ballot), '“from now on”: the previous promise was higher too');
    ensure(!hasSwitch(now.config, 'ignore-promise'), 'the node ignores its promises');
    const owner = now.node(ballot.node);
    const isOnItsWay = (m: Message): boolean => isSameBallot(ballotOf(m.message), ballot) && ['in-flight', 'held'].includes(now.fateOf(m));
    const isRunning = hasRole(owner, 'leader', ballot) || hasRole(owner, 'candidate', ballot);
    ensure(isRunning || now.sent(owner.id, node).some(isOnItsWay), 'the ballot is no longer in use');
  },
  'round-rejected'(claim, scene) {
    const { nodes, electorates } = claim.tally;
    const now = scene.eventOf(claim);
    const { from, to, message } = now.ensureHandled();
    ensure(from === claim.node && nodes.includes(to) && exchangeOf(claim, now).isRequest(message), 'the event handles no such request');
    ensureElectorates(electorates, ...electoratesOfRound(claim, now));
    for (const node of nodes) {
      const handlings = handlingsOf(claim, node, now);
      ensure(handlings.length > 0 && handlings.every(refusesRequest), `n${node} has not rejected every copy`);
    }
    ensure(!isQuorum({ electorates, nodes: membersOf(electorates).filter((m) => !nodes.includes(m)) }), 'the others are a quorum');
  },
  'reply-unneeded'(claim, scene) {
    const now = scene.eventOf(claim);
    ensure(isUnneeded(claim.reason, now.ensureHandled([claim.message]), now), `the reason is not “${claim.reason}”`);
  },
};
