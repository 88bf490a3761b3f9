// Claims about what the clients have lost. A write is acknowledged if its client has received a reply, other than that a compare-and-set
// failed. A disk has a write if an intact record has it, synced or not: an entry that no later record replaces, or a checkpoint.
import { formatWordList, pluralize } from '../../base/index.ts';
import { formatCommandId } from '../../consensus/index.ts';
import { formatClientAndVerb } from '../narration/narration-helpers.ts';
import { MAX_NAMED_COMMANDS, nameCommand } from './client-claims.ts';
import { agree, draw, type ClientCommand, type MessageRef } from './parts.ts';
import { nameOperation } from './entry-names.ts';
import { lasting, type ClaimRows } from './claim-row.ts';

export interface LossClaims {
  /** These writes are acknowledged, and no disk, no running node and no message has them. Others may be lost too. */
  'write-lost': {
    writes: readonly ClientCommand[];
    /** Set if a disk still has a replaced record of one of them. */
    isReplaced?: true;
  };
  /**
   * The event violates an invariant, and this write is acknowledged. It was proposed in the slot of the violation, or a node of the
   * violation has lost a copy of it, or no disk has it.
   */
  'acknowledged-at-risk': ClientCommand;
  /** As `acknowledged-at-risk`, but the first reply is still in flight. */
  'reply-at-risk': ClientCommand;
  /** The event of the violation sends this reply to the command, and the violated invariant is about replies. `showsId` if the violation's text names it by its ID. */
  'wrong-reply': ClientCommand & { message: MessageRef; showsId?: true };
  /** A client has received a reply. The claim leaves open whether an acknowledged write is lost. */
  'loss-unknown': object;
  /**
   * `write` was acknowledged before `command` to the same key was first sent. The result that the client now receives comes from a state
   * without the write, or with the value of a command that was acknowledged before the write was sent. The flags are as in `write-lost`.
   */
  'missed-write': { command: ClientCommand; write: ClientCommand; isLost: boolean; isReplaced?: true };
  /** As `missed-write`, for a write that is chosen in a slot which the replying node had not applied. */
  'stale-read': { read: ClientCommand; write: ClientCommand };
}

/** `You were told that x=1 and y=2 are done`. The writes belong to one client. */
function describeAcknowledgment(writes: readonly ClientCommand[]): string {
  const operations = writes.map(({ operation }) => nameOperation(operation));
  return `${formatClientAndVerb(writes[0]!.client, 'was', 'were')} told that ${formatWordList(operations)} ${agree(writes, 'is', 'are')} done`;
}

export const LOSS_CLAIMS = {
  'write-lost': lasting('outcome', 'neutral', ({ writes, isReplaced }, t) => {
    const named = writes.filter(({ client }) => client === writes[0]!.client).slice(0, MAX_NAMED_COMMANDS);
    return {
      label: 'Write lost',
      text: [
        `${describeAcknowledgment(named)}, but no ${isReplaced ? `log or ${t.checkpoint.singular}` : 'disk'} has ${agree(named, 'it now: the write is', 'them now: the writes are')} lost.`,
        ...(named.length === writes.length ? [] : [`In all, at least ${pluralize(writes.length, 'acknowledged write')} are lost.`]),
      ],
    };
  }),
  'acknowledged-at-risk': lasting('reason', 'neutral', (write) => ({
    text: `${describeAcknowledgment([write])}, and that is no longer guaranteed.`,
  })),
  'reply-at-risk': lasting('reason', 'neutral', (write) => ({
    text: `The reply that ${nameCommand(write)} is done is already on its way, and is no longer guaranteed to be true.`,
  })),
  'wrong-reply': lasting('reason', 'neutral', (command) => ({
    text: `The reply to ${nameCommand(command)}${command.showsId ? `, called ${formatCommandId(command.session, command.sequence)} here,` : ''} cannot be trusted.`,
    messages: draw([command.message], 'sent'),
  })),
  'loss-unknown': lasting('outcome', 'built-in', () => ({
    label: 'Possible loss',
    text: 'An earlier acknowledged write may be lost: Synod cannot confirm that the disks still have all of them.',
  })),
  'missed-write': lasting('reason', 'neutral', ({ command, write, isLost, isReplaced }, t) => ({
    text: [
      `That result misses ${nameCommand(write)}, which was acknowledged before this ${command.operation.op === 'get' ? 'read' : 'command'} began.`,
      ...(isLost ? [`No ${isReplaced ? `log or ${t.checkpoint.singular}` : 'disk'} has that write: it is lost.`] : []),
    ],
  })),
  'stale-read': lasting('reason', 'neutral', ({ write }) => ({
    text: `That is stale: ${nameCommand(write)} had been acknowledged before the read began.`,
  })),
} satisfies ClaimRows<LossClaims>;
