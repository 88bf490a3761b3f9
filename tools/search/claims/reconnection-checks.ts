// Checks of the claims about requests and replies that are repeated, or get through only after a fault has ended.
import { ensure, isEqual } from './ensure.ts';
import { reaches } from './fault-checks.ts';
import { electoratesOf, hasRole, isQuorum } from './nodes.ts';
import { changesConnectivity, countedReplies, exchangeOf, startsCampaign } from './rounds.ts';
import type { Message } from './run-record.ts';
import { ballotOf, ensureElectorates, ensureTally, typeOf, type Checks } from './scene.ts';

export type ReconnectionKind = 'reconnected' | 'asked-again' | 'resent-copy' | 'pre-vote-before' | 'pre-vote-granted' | 'follows';

export const RECONNECTION_CHECKS: Checks<ReconnectionKind> = {
  reconnected(claim, scene) {
    const { tally } = claim;
    const node = scene.node(claim.node);
    scene.ensureSupport(claim, changesConnectivity);
    ensureElectorates(tally.electorates, ...[null, node.commitIndex + 1].map((slot) => electoratesOf(node, 'proposal', slot)));
    ensureTally(tally, (m) => reaches(node.id, m, ['write'], scene));
    ensure(node.status === 'up' && isQuorum(tally), 'the node reaches no quorum');
  },
  'resent-copy'(claim, scene) {
    const copy = scene.message(claim.message);
    scene.ensureSupport(claim);
    const isEarlier = (m: Message): boolean =>
      m.sentIn < copy.sentIn && typeOf(m.message) === typeOf(copy.message) && isEqual(ballotOf(m.message), ballotOf(copy.message));
    ensure(['Prepare', 'RequestVote'].includes(copy.message.type), 'the message is no election request');
    ensure(scene.sent(copy.from, copy.to).some(isEarlier), 'it is the first request');
  },
  'pre-vote-before'({ node, events }, scene) {
    const [event, ...others] = events.map((number) => scene.run.events[number]!);
    const asks = event!.messages.some((m) => m.from === node && m.copyOf === undefined && typeOf(m.message) === 'PreVote');
    ensure(asks && others.length === 0 && event!.number < scene.count, `n${node} asks for no pre-votes in that event`);
    const hasCampaigned = scene.run.events.slice(event!.number, scene.count - 1).some((e) => startsCampaign(e, node));
    ensure(!hasCampaigned, `n${node} has started an election since`);
  },
  'pre-vote-granted'(claim, scene) {
    const reply = scene.message(claim.message);
    scene.ensureSupport(claim);
    ensure(reply === scene.ensureHandled() && 'granted' in reply.message && reply.message.granted, 'the event handles no such grant');
    ensure(startsCampaign(scene.event, reply.to), `n${reply.to} starts no election`);
  },
  follows(claim, scene) {
    const message = scene.message(claim.message);
    scene.ensureSupport(claim);
    const [before, after] = [scene.previous, scene].map((s) => s.node(message.to).state.leader);
    ensure(message === scene.ensureHandled() && after === message.from && before !== after, 'the node does not begin to follow the sender');
  },
  'asked-again'(claim, scene) {
    const lost = scene.message(claim.message);
    const { loss, handledIn } = lost;
    const [node, member] = claim.isReply ? [lost.to, lost.from] : [lost.from, lost.to];
    const leader = scene.node(node);
    ensure(hasRole(leader, 'leader') && hasRole(scene.previous.node(node), 'candidate'), `n${node} wins no election in this event`);
    const round = { node, ballot: leader.ballot, slot: null };
    const { isRequest, isReply } = exchangeOf(round, scene);
    scene.ensureSupport(claim, ({ number }) => number === (loss?.event ?? handledIn));
    const isIgnored = handledIn !== null && scene.after(handledIn).previous.node(lost.to).status === 'damaged';
    const isOwn = claim.isReply ? isReply(lost.message) : isRequest(lost.message);
    ensure(isOwn && (scene.fateOf(lost) === 'lost' || isIgnored), 'the message is no lost message of that election');
    const handled = scene.sent(node, member).filter((m) => isRequest(m.message) && scene.fateOf(m) === 'handled');
    const counted = countedReplies(round, scene).get(member);
    const isResent = claim.isReply ? handled.length > 1 : handled.some((m) => m.sentIn > lost.sentIn);
    ensure(isResent && counted !== undefined && counted.sentIn > lost.sentIn, `no reply of n${member} to a later request was counted`);
  },
};
