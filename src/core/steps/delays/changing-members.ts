// What a change of the members means for a missing quorum: the change can still end the lack, or a node has not learned of it.
import type { NodeId } from '../../../base/index.ts';
import { membersOf } from '../../claims/parts.ts';
import { nodeStateReaderOf, type AnyInFlightMessage, type AnySimNode, type AnyWorld } from '../../sim/index.ts';
import { entriesInMessage } from '../commands/message-entries.ts';
import { claim, type Claims, type StepContext } from '../step-context.ts';
import { isCheckpointPart } from './attempts.ts';
import { listMessagesQueuedAt } from './waits.ts';

export const findMostAdvancedNode = ({ nodes }: AnyWorld): AnySimNode =>
  nodes.reduce((a, b) => (b.node.commitIndex > a.node.commitIndex ? b : a));

const mayCarryConfiguration = (flight: AnyInFlightMessage): boolean =>
  flight.message.type === 'Members' ||
  isCheckpointPart(flight) ||
  entriesInMessage(flight.message).some(({ entry }) => entry.type === 'configuration');

const hasRequestedChange = ({ node }: AnySimNode): boolean => 'leadership' in node && Boolean(node.leadership?.change);

function hasUnappliedConfiguration(world: AnyWorld, { node }: AnySimNode): boolean {
  const reader = nodeStateReaderOf(world);
  for (let slot = node.log.last(); slot > node.appliedIndex; slot--)
    if ((reader.chosen(node, slot) ?? reader.vote(node, slot)?.entry)?.type === 'configuration') return true;
  return false;
}

/** Whether a running node could come to count other members without a further input. */
export function mayMembersChange(c: StepContext): boolean {
  const { world } = c;
  const running = world.nodes.filter(({ status }) => status === 'up');
  const memberLists = running.flatMap(({ id }) => c.protocol.electorates(c, id, 'phase1').map(({ members }) => members.join()));
  const messages = [...world.flights(), ...running.flatMap(({ id }) => listMessagesQueuedAt(world, id))];
  return (
    new Set(memberLists).size > 1 ||
    running.some((n) => hasRequestedChange(n) || hasUnappliedConfiguration(world, n)) ||
    messages.some(mayCarryConfiguration)
  );
}

/** Says that the running node still counts members that are out of its reach, although their removal is in effect. */
export function claimUnlearnedChange(c: StepContext, node: NodeId, isReached: (member: NodeId) => boolean): Claims {
  const informed = findMostAdvancedNode(c.world);
  const own = c.world.node(node).node;
  const members = c.protocol.membersInEffect(informed.node);
  if (informed.node.commitIndex <= own.commitIndex || !members.includes(node)) return [];
  const electorates = c.protocol.electorates(c, node, 'phase1');
  const counted = membersOf(electorates);
  const removed = c.protocol.membersInEffect(own).filter((id) => counted.includes(id) && !members.includes(id));
  return removed.every(isReached) ? [] : [claim(c, 'change-unlearned', { node, informed: informed.id, removed, electorates })];
}
