import { formatMembers, pluralize, formatAddress } from '../../../base/index.ts';
import { formatOperation } from '../../../protocols/common/index.ts';
import { formatMessageWithSender, READ_MODE_LABELS } from '../../../core/narration/narration-helpers.ts';
import type { ExplorerAction, ExplorerStep } from './actions.ts';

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
      return `n${action.node}’s fsync completes.`;
    case 'group':
      return `n${action.node}’s group commit starts an fsync.`;
    case 'campaign':
      return `n${action.node} starts an election.`;
    case 'timer':
      return `n${action.node}’s ${action.timer} timer fires.`;
    case 'crash':
      return action.keeps === 0
        ? `n${action.node} crashes and loses any unsynced records.`
        : `n${action.node} crashes and keeps ${pluralize(action.keeps, 'unsynced record')}.`;
    case 'restart':
      return `n${action.node} restarts.`;
    case 'command':
      return `You send ${formatOperation(action.operation)} to n${action.to}${action.mode ? ` as a ${READ_MODE_LABELS[action.mode]}` : ''}.`;
    case 'reconfigure':
      return `You ask n${action.node} to change the members to ${formatMembers(action.members)}${action.policy === 'stop-the-world' ? ' (stop-the-world)' : ''}.`;
    case 'retry':
      return action.timer === 'timeout' ? 'A client times out and retries on the next node.' : 'A redirected client tries the next node.';
    case 'wait':
      return 'Half a lease period passes.';
  }
}
