// The next action of each proposer in Paxos for one value.
import { nodeName, type NodeId } from '../../../base/index.ts';
import { compareBallots } from '../../../consensus/ballot.ts';
import { nodesWithRole, type ProposerInput } from '../../../consensus/one-value.ts';
import { isPlaceholderValue } from '../../../consensus/placeholder-value.ts';
import type { Frame, NodeViewModel } from '../../../core/view/frame.ts';
import { majorityOf } from '../../../base/majority.ts';

export interface ProposerAction {
  readonly label: string;
  readonly input: ProposerInput & { readonly node: NodeId };
}

const DEFAULT_VALUES = ['tea', 'milk', 'coffee', 'juice', 'water', 'cocoa', 'soda', 'cider', 'broth'];

/** The value that the node wants now, or at another time in this branch. */
const findOwnValue = ({ firstProposals }: Frame, node: NodeViewModel): string | undefined =>
  node.oneValue?.wantedValue ?? firstProposals?.find((proposal) => proposal.node === node.id)?.value;

/** Without separate proposers, all acceptors are listed. If several of them have a value, those come first. */
export function listProposers(frame: Frame): readonly NodeViewModel[] {
  const separate = frame.nodes.filter((node) => node.oneValue?.role === 'proposer');
  const acceptors = frame.nodes.slice(0, frame.config.nodes);
  const proposing = acceptors.filter((node) => findOwnValue(frame, node) !== undefined);
  if (separate.length > 0) return [...separate, ...proposing];
  return proposing.length > 1 ? [...new Set([...proposing, ...acceptors])] : acceptors;
}

/** Returns the node's own value, or else a default that differs from its neighbors'. */
export function suggestValue(frame: Frame, node: NodeViewModel): string {
  const rank = [...nodesWithRole(frame.config, 'proposer'), ...nodesWithRole(frame.config, 'acceptor')].indexOf(node.id);
  return findOwnValue(frame, node) ?? DEFAULT_VALUES[rank % DEFAULT_VALUES.length]!;
}

function proposeAction(frame: Frame, node: NodeViewModel): ProposerAction {
  const value = suggestValue(frame, node);
  const name = isPlaceholderValue(value) ? 'its own value' : value;
  const label = `${nodeName(node.id)} ${node.oneValue?.wantedValue ? 'tries again' : `proposes ${name}`}`;
  return { label, input: { kind: 'propose', node: node.id, value } };
}

/** A directed attempt sends nothing by itself. Returns the message that continues it, or null if the node has no such attempt. */
function findContinuation({ config, nodes }: Frame, node: NodeViewModel): ProposerAction | null {
  const { id, role, status, promises } = node;
  if (node.oneValue?.isDirected !== true || role === 'follower' || status !== 'up') return null;
  const send = (message: 'Prepare' | 'Accept' | 'Decided', to: readonly NodeId[]): ProposerAction | null =>
    to.length === 0 ? null : { label: `${nodeName(id)} sends ${message}`, input: { kind: 'send', node: id, message, to } };
  const acceptors = nodesWithRole(config, 'acceptor');
  if (node.oneValue.decision !== null)
    return send(
      'Decided',
      nodes.filter((n) => n.status === 'up' && n.oneValue?.decision === null).map((n) => n.id),
    );
  if (promises === null || promises.from.length >= (promises.needed ?? majorityOf(config.nodes))) return send('Accept', acceptors);
  return send(
    'Prepare',
    acceptors.filter((acceptor) => !promises.from.includes(acceptor)),
  );
}

/** Lists a proposer's actions, the most useful first. An attempt is worth continuing if it waits, and has the highest ballot. */
export function listProposerActions(frame: Frame, node: NodeViewModel): readonly ProposerAction[] {
  const [propose, continuation] = [proposeAction(frame, node), findContinuation(frame, node)];
  if (continuation === null) return [propose];
  const isBusy =
    frame.flights.some(({ waits, from }) => waits === undefined || from === node.id) || frame.nodes.some(({ disk }) => disk.heldCount > 0);
  const isOvertaken = frame.nodes.some(({ promised }) => promised && node.ballot && compareBallots(promised, node.ballot) > 0);
  return isBusy || isOvertaken ? [propose, continuation] : [continuation, propose];
}
