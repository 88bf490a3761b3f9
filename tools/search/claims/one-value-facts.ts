// What the checker derives about a run of Paxos for one value.
import type { NodeId } from '../../../src/base/units.ts';
import { ONE_VALUE_SLOT, valueEntry, type Ballot, type Entry, type Vote } from '../../../src/consensus/index.ts';
import type { AnyMessage } from '../../../src/core/sim/events.ts';
import type { Proposal } from './choices.ts';
import { electoratesOf, hasRole, isSameBallot, knownEntryOf, type NodeView } from './nodes.ts';
import type { RunEvent } from './run-record.ts';
import { ballotOf, type Scene } from './scene.ts';

export const pickVote = (vote: Vote | undefined): Vote | null => (vote === undefined ? null : { ballot: vote.ballot, entry: vote.entry });

export const firstChoiceOf = ({ run, count }: Scene, slot: number = ONE_VALUE_SLOT): Proposal | undefined =>
  run.choices.chosen(slot, count).sort((a, b) => a.chosenIn! - b.chosenIn!)[0];

export const decisionOf = (node: NodeView): Entry | null => knownEntryOf(node, ONE_VALUE_SLOT) ?? null;

export const proposedEntryOf = ({ paxos }: NodeView): Entry | null => paxos!.leadership?.proposals.get(ONE_VALUE_SLOT)?.entry ?? null;

export const neededBy = (node: NodeView, type: 'Promise' | 'Accepted'): number =>
  electoratesOf(node, type === 'Promise' ? 'election' : 'proposal')[0]!.needed;

/** The node's events since it last lost its memory. */
function eventsSinceStart({ past }: Scene, node: NodeId): RunEvent[] {
  const crash = past.slice(0, -1).findLastIndex(({ worldNotes }) => worldNotes.some((n) => n.kind === 'crashed' && n.node === node));
  return past.slice(crash + 1).filter(({ actor }) => actor === node);
}

export function wantedBy(scene: Scene, node: NodeId): Entry | null {
  const request = eventsSinceStart(scene, node)
    .map(({ input }) => input)
    .findLast((input) => input?.kind === 'propose');
  return request === undefined ? null : valueEntry(request.value);
}

/** The first reply of each acceptor that the node has handled in the matching phase of the ballot. A learner has no phases. */
export function countedReplies(scene: Scene, node: NodeId, type: 'Promise' | 'Accepted', ballot: Ballot): Map<NodeId, AnyMessage> {
  const replies = new Map<NodeId, AnyMessage>();
  const isLearner = node > scene.config.nodes + scene.config.proposers;
  for (const { handled, before, number } of eventsSinceStart(scene, node)) {
    if (handled?.message.type !== type || replies.has(handled.from)) continue;
    if (!isLearner && !hasRole(before[node - 1], type === 'Promise' ? 'candidate' : 'leader', ballot)) continue;
    const countsAnyBallot = type === 'Promise' && scene.after(number).config.switches.includes('count-old-promise');
    if (countsAnyBallot || isSameBallot(ballotOf(handled.message), ballot)) replies.set(handled.from, handled.message);
  }
  return replies;
}
