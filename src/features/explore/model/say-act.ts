import { nameOf } from '../../../base/units.ts';
import { printOperation } from '../../../protocols/common/entry.ts';
import { messageNamed } from '../../../core/narration/say-message.ts';
import type { Act } from './acts.ts';
import { newCommand } from './rig.ts';

export function sayAct(act: Act): string {
  switch (act.kind) {
    case 'deliver': {
      const { from, to, message } = act.letter;
      return `${messageNamed(message, from)} reaches ${nameOf(to)}${act.again ? ', and a copy of it is still under way' : ''}.`;
    }
    case 'sync':
      return `What n${act.node} wrote is synced.`;
    case 'campaign':
      return `n${act.node} starts an election.`;
    case 'timer':
      return `n${act.node}’s timer “${act.timer}” fires.`;
    case 'crash':
      return act.keeps === 0
        ? `n${act.node} crashes, without what was not synced.`
        : `n${act.node} crashes, and ${act.keeps} ${act.keeps === 1 ? 'record' : 'records'} more than were synced are on its disk.`;
    case 'restart':
      return `n${act.node} comes back.`;
    case 'command':
      return `You send ${printOperation(newCommand(act.nth))} to n${act.to}.`;
    case 'retry':
      return 'A client waits no longer, and asks the next node.';
    case 'wait':
      return 'Half the time of a lease passes.';
  }
}
