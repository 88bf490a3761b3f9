// The transitions of the model checker: one action of a node, the clients or time. Each action has an integer label, and actions are tried
// in one fixed order throughout the exploration. Also describes them for the page and the CLI.
import {
  formatAddress,
  formatMembers,
  nodeName,
  pluralize,
  type Address,
  type Micros,
  type NodeId,
  type SessionId,
} from '../../../../base/index.ts';
import { formatMessageWithSender, READ_MODE_LABELS } from '../../../../core/narration/narration-helpers.ts';
import type { AnyProtocol, SimulationInput } from '../../../../core/sim/types.ts';
import { formatOperation, type MembershipPolicy, type Operation, type ReadMode } from '../../../../consensus/index.ts';

/** An in-flight message without timing information. */
export interface ExplorerMessage {
  readonly from: Address;
  readonly to: Address;
  readonly message: AnyProtocol['message'];
}

export type ExplorerAction =
  /** If `again` is true, a duplicate of the message stays in flight. */
  | { readonly kind: 'deliver'; readonly letter: ExplorerMessage; readonly again: boolean }
  /** The message is duplicated without a delivery. Only a condition on messages in flight can tell the difference. */
  | { readonly kind: 'copy'; readonly letter: ExplorerMessage }
  /** The node's pending disk sync completes. */
  | { readonly kind: 'sync'; readonly node: NodeId }
  /** The node's group commit deadline passes, which starts a sync. */
  | { readonly kind: 'group'; readonly node: NodeId }
  /** The node starts an election without a pre-vote. */
  | { readonly kind: 'campaign'; readonly node: NodeId }
  /** The actions of a proposer for one value. */
  | Extract<SimulationInput, { kind: 'propose' | 'send' }>
  | { readonly kind: 'timer'; readonly node: NodeId; readonly timer: AnyProtocol['timer'] }
  /** `keeps` is the number of unsynced records that survive the crash. */
  | { readonly kind: 'crash'; readonly node: NodeId; readonly keeps: number }
  | { readonly kind: 'restart'; readonly node: NodeId }
  | { readonly kind: 'command'; readonly operation: Operation; readonly to: NodeId; readonly mode?: ReadMode }
  /** The leader `node` is asked to change the members. `policy` is null if the protocol has no policies. */
  | { readonly kind: 'reconfigure'; readonly node: NodeId; readonly members: readonly NodeId[]; readonly policy: MembershipPolicy | null }
  /** A client's timer fires: its `timeout`, or the `retry` after a redirect that named no leader. */
  | { readonly kind: 'retry'; readonly session: SessionId; readonly timer: 'timeout' | 'retry' }
  /** Half of the lease duration passes. */
  | { readonly kind: 'wait' };

/** The timestamps of a node that must have reached a certain age before an action, by name (see `action-executor.ts`). */
export type ElapsedTimes = Readonly<Record<string, Micros>>;

/** An action in a history, with the timing that produced its result. */
export type ExplorerStep = ExplorerAction & { readonly elapsed: ElapsedTimes };

export type ExplorerNodeAction = Extract<
  ExplorerAction,
  { kind: 'deliver' | 'sync' | 'group' | 'campaign' | 'propose' | 'send' | 'timer' | 'crash' | 'restart' | 'reconfigure' }
>;
export type ExplorerClientAction = Extract<ExplorerAction, { kind: 'deliver' | 'command' | 'retry' }>;

/** The input names no node: the simulator gives it to the leader with the highest ballot among the nodes that are up. */
export const toReconfigureInput = ({ members, policy }: Extract<ExplorerAction, { kind: 'reconfigure' }>): SimulationInput => ({
  kind: 'reconfigure',
  members,
  policy: policy ?? 'alpha-window',
});

export const describeExplorerAction = (step: ExplorerStep): string =>
  `${Object.keys(step.elapsed).length > 0 ? 'Time passes. ' : ''}${describeAction(step)}`;

function describeAction(action: ExplorerAction): string {
  switch (action.kind) {
    case 'deliver': {
      const { from, to, message } = action.letter;
      return `${formatMessageWithSender(message, from)} reaches ${formatAddress(to)}${action.again ? ', and a duplicate stays in flight' : ''}.`;
    }
    case 'copy':
      return `${formatMessageWithSender(action.letter.message, action.letter.from)} is duplicated on its way to ${formatAddress(action.letter.to)}.`;
    case 'sync':
      return `${nodeName(action.node)}’s fsync completes.`;
    case 'group':
      return `${nodeName(action.node)}’s group commit starts an fsync.`;
    case 'campaign':
      return `${nodeName(action.node)} starts an election.`;
    case 'propose':
      return `${nodeName(action.node)} wants ${action.value}, and starts an attempt.`;
    case 'send':
      return `${nodeName(action.node)} sends ${action.message}.`;
    case 'timer':
      return `${nodeName(action.node)}’s ${action.timer} timer fires.`;
    case 'crash':
      return action.keeps === 0
        ? `${nodeName(action.node)} crashes and loses any unsynced records.`
        : `${nodeName(action.node)} crashes and keeps ${pluralize(action.keeps, 'unsynced record')}.`;
    case 'restart':
      return `${nodeName(action.node)} restarts.`;
    case 'command':
      return `You send ${formatOperation(action.operation)} to ${nodeName(action.to)}${action.mode ? ` as a ${READ_MODE_LABELS[action.mode]}` : ''}.`;
    case 'reconfigure':
      return `You ask ${nodeName(action.node)} to change the members to ${formatMembers(action.members)}${action.policy === 'stop-the-world' ? ' (stop-the-world)' : ''}.`;
    case 'retry':
      return action.timer === 'timeout' ? 'A client times out and retries on the next node.' : 'A redirected client tries the next node.';
    case 'wait':
      return 'Half a lease period passes.';
  }
}
