// Explains followers that their leader does not repair, because they have lost entries that they had acknowledged.
import type { NodeId } from '../../../base/index.ts';
import { repliesBeforeSync } from '../../sim/index.ts';
import { claim, type Claims, type StepContext } from '../step-context.ts';

export function claimBlockedRepair(c: StepContext, leader: NodeId, node: NodeId): Claims {
  const slot = c.protocol.findLostAcknowledgment?.(c.world, leader, node) ?? null;
  return slot === null ? [] : [claim(c, 'repair-blocked', { node, leader, slot })];
}

export const listUnrepairedNodes = (c: StepContext, leader: NodeId): NodeId[] =>
  c.world.nodes.map(({ id }) => id).filter((node) => claimBlockedRepair(c, leader, node).length > 0);

/** Gives a summary the reason why the nodes of `listUnrepairedNodes` stay behind. */
export const claimLeftBehind = (c: StepContext, leader: NodeId, nodes: readonly NodeId[]): Claims =>
  nodes.length === 0 ? [] : [claim(c, 'left-behind', { nodes, leader, repliesEarly: repliesBeforeSync(c.world.config) })];
