// Leads from a checkpoint to its transfer: crash a follower, send a write, take a checkpoint, and restart the follower.
import { nodeName, type NodeId } from '../../base/index.ts';
import { configuredQuorumSize } from '../sim/config/quorums.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import type { Step } from './board/step.ts';
import { hasNetworkFault } from './describe-cluster.ts';
import type { Frame } from './frame.ts';

export interface TransferAction {
  readonly kind: 'crash' | 'write' | 'checkpoint' | 'restart';
  /** The follower that will need the checkpoint. */
  readonly node: NodeId;
}

/** Returns the next action on the way to a transfer, or null if the cluster could not write without a follower. */
export function findTransferAction(frame: Frame): TransferAction | null {
  const { nodes, config } = frame;
  const leader = nodes.find(({ id, status }) => id === frame.leader?.node && status === 'up');
  if (leader === undefined || hasNetworkFault(frame)) return null;
  const followers = nodes.filter(({ id, witness, membership = 'member' }) => id !== leader.id && !witness && membership === 'member');
  const follower = followers.find(({ status }) => status === 'crashed') ?? followers.findLast(({ status }) => status === 'up');
  const writers = nodes.filter((node) => node.status === 'up' && node !== follower);
  if (follower === undefined || writers.length < configuredQuorumSize(config, 'phase2', nodes.length)) return null;
  const { id: node, status, logEnd } = follower;
  if (status === 'up') return { kind: 'crash', node };
  if (leader.appliedIndex <= logEnd) return { kind: 'write', node };
  const { index = 0, taking } = leader.checkpoint ?? {};
  return { kind: (taking?.index ?? index) > logEnd ? 'restart' : 'checkpoint', node };
}

/** The sentence below the leader's checkpoint on request. The story's chapter has its own caption, and makes the transfer itself. */
export function suggestTransfer({ claims: [claim], asserts }: Step, frame: Frame): string[] {
  const isRequest = claim?.kind === 'input' && claim.input.kind === 'checkpoint' && claim.input.node === frame.leader?.node;
  const action = isRequest && asserts === undefined ? findTransferAction(frame) : null;
  if (action === null) return [];
  const { singular } = termsOf(frame.config).checkpoint;
  const rest = `take another ${singular}, and restart ${nodeName(action.node)}`;
  const actions = {
    crash: `crash ${nodeName(action.node)}, send a write, ${rest}`,
    write: `send a write, ${rest}`,
    checkpoint: rest,
    restart: `restart ${nodeName(action.node)} after the ${singular} is saved`,
  };
  return [`To see a transfer, ${actions[action.kind]}.`];
}
