// Checks of the facts that the claims of one value and of rule code share. The check of a claim adds that of its built-in reason.
import type { NodeId } from '../../../src/base/units.ts';
import type { Ballot, Entry } from '../../../src/consensus/index.ts';
import type { Claim } from '../../../src/core/claims/claim.ts';
import type { MessageRef, SlotEntry } from '../../../src/core/claims/parts.ts';
import type { AnyMessage } from '../../../src/core/sim/events.ts';
import { ensure, ensureEqual, ensureSameSet, reject } from './ensure.ts';
import { isAbove, isSameBallot, knownEntryOf } from './nodes.ts';
import { firstChoiceOf, wantedBy } from './one-value-facts.ts';
import { ballotOf, entriesIn, type Scene } from './scene.ts';

type Cited = Pick<Claim, 'events'>;

interface OwnBallot extends Cited {
  readonly node: NodeId;
  readonly ballot: Ballot;
}

/** Checks each action of a claim in the scene after its own event. */
export function forEachAction<T>({ events }: Cited, actions: readonly T[], scene: Scene, check: (action: T, then: Scene) => void): void {
  ensureEqual(actions.length, events.length, 'number of actions');
  actions.forEach((action, i) => check(action, scene.after(events[i]!)));
}

const isActiveIn = (scene: Scene, { node, ballot }: OwnBallot): boolean =>
  scene.node(node).role !== 'follower' && isSameBallot(scene.node(node).ballot, ballot);

/** Returns the scene after the claim's event. */
export function ensureBallotStarts(claim: OwnBallot & { readonly wanted: Entry | null }, scene: Scene): Scene {
  const then = scene.eventOf(claim, claim.node);
  ensure(isActiveIn(then, claim) && !isActiveIn(then.previous, claim), 'no such ballot starts');
  ensureEqual(claim.wanted, scene.config.oneValue ? wantedBy(then, claim.node) : null, 'wanted value');
  return then;
}

/** Returns the scene after the claim's event. */
export function ensureBallotEnds(claim: OwnBallot, seen: Ballot | null, scene: Scene): Scene {
  const then = scene.eventOf(claim, claim.node);
  ensure(isActiveIn(then.previous, claim) && !isActiveIn(then, claim), 'the node does not abandon that ballot');
  if (seen !== null)
    ensure(isAbove(seen, claim.ballot) && seen.round <= then.node(claim.node).paxos!.roundSeen, 'it has not seen that ballot');
  return then;
}

/** The latest event must handle this Accept, or this Prepare if `entry` is null. Returns the reply that it sends or holds. */
export function ensureRequest(ref: MessageRef, ballot: Ballot, entry: Entry | null, then: Scene): AnyMessage | undefined {
  const { from, message } = then.ensureHandled([ref]);
  ensureEqual([ballot, entry], [ballotOf(message), entriesIn(message)[0]?.entry ?? null], 'request');
  return then.responsesTo(from).find(({ type }) => ['Promise', 'Accepted', 'Reject'].includes(type));
}

export function ensureFirstChoice(claim: Claim<'value-chosen' | 'entry-chosen'>, slot: number, scene: Scene): void {
  const choice = firstChoiceOf(scene, slot) ?? reject('nothing is chosen');
  ensureEqual([claim.ballot, claim.entry, claim.events], [choice.ballot, choice.entry, [choice.chosenIn]], 'choice');
  const voters = [...choice.syncedIn].flatMap(([node, event]) => (event <= choice.chosenIn! ? node : []));
  ensureSameSet(claim.voters, voters, 'voters');
}

export function ensureLearns(node: NodeId, { slot, entry }: SlotEntry, then: Scene): void {
  const known = [then.previous, then].map((when) => knownEntryOf(when.node(node), slot));
  ensureEqual([undefined, entry], known, 'entry before and after');
}
