// Claims about a client's command, from its request to its reply.
import {
  formatDuration,
  formatWordList,
  nodeName,
  pluralize,
  formatAddress,
  USER_CLIENT_ID,
  phrase,
  type Micros,
  type NodeId,
  type Slot,
} from '../../base/index.ts';
import { type CommonNodeDecision, type Operation, type OperationResult, type ReadMode } from '../../consensus/index.ts';
import type { TimeSegment } from '../metrics/command-times/time-segments.ts';
import { formatClientAndVerb, READ_MODE_LABELS } from '../narration/narration-helpers.ts';
import { draw, inSlots, wordMissingReplies, type ClientCommand, type MessageRef, type MissingReply, type Wording } from './parts.ts';
import { nameKey, nameOperation } from './entry-names.ts';
import { lasting, temporary, type ClaimRows } from './claim-row.ts';
import { STEP_DOWN_EPISODE } from './episodes.ts';

/** `basic`: the node leads in Basic Paxos mode, and has proposed its command. */
export type QueueReason = Extract<CommonNodeDecision, { kind: 'queue' }>['why'] | 'basic';

export type SentCommand = ClientCommand & { readonly message: MessageRef };

export const MAX_NAMED_COMMANDS = 3;

export interface ClientClaims {
  /** The user sends these commands for the first time, to one node at one instant. */
  request: { commands: readonly SentCommand[] };
  /** The node is up and has this role, outside Basic Paxos mode. */
  'not-leader': { node: NodeId; role: 'follower' | 'candidate' };
  /** Why the node's reply to the command has not reached the client. */
  unanswered: ClientCommand & { missing: MissingReply };
  /** The client waits for this command, and its next timeout is `micros` from now. */
  'will-retry': ClientCommand & { micros: Micros };
  /** The user's timeouts fire, and the user sends these commands again, to one node at one instant. */
  retry: { commands: readonly SentCommand[] };
  /** The user sends the command again, to a node that is up and has the role of leader. */
  'retry-at-leader': SentCommand;
  /** In the claim's event, the user sent the command to this node, and not for the first time. */
  'from-retry': ClientCommand & { node: NodeId };
  /** The receiver handles this request, which is not the user's first for the command. */
  'retry-arrives': SentCommand;
  /**
   * The node handles this request, and neither proposes nor answers it. If `isOutdated`, it has applied a later command of the session.
   * Otherwise it has queued or proposed the command before.
   */
  'duplicate-request': SentCommand & { node: NodeId; isOutdated: boolean };
  /** The entry that is chosen in the slot contains the command. */
  logged: ClientCommand & { slot: Slot };
  /** The node answers a new or queued request with a Redirect that names `leader`, or no leader if that is 0. */
  redirect: ClientCommand & { node: NodeId; leader: NodeId; message: MessageRef };
  /** The node queues the command. */
  queued: ClientCommand & { node: NodeId; why: QueueReason };
  /** The node has applied the command before, and answers a repeated request from its session table. */
  'stored-reply': ClientCommand & { node: NodeId; message: MessageRef };
  /** In each of the claim's events, one node answers one of these writes as in `stored-reply`, with that message. */
  'stored-replies': { commands: readonly SentCommand[] };
  /** In each of the claim's events, the user hears from one node, in that message, that one of these writes has succeeded. */
  'answered-together': { commands: readonly SentCommand[] };
  /** The node does not lead. It applies the command in this event, and sends the reply. */
  'late-reply': ClientCommand & { node: NodeId; message: MessageRef };
  /** The leader proposes the command, which it has also proposed in this earlier slot. It has not applied that slot. */
  'proposed-again': ClientCommand & { leader: NodeId; slot: Slot };
  /** The node applies a slot with a command that it has applied before, and does not execute the command again. */
  'duplicate-skipped': ClientCommand & { node: NodeId; slot: Slot };
  /** The client sent this write only to the leader. It is chosen in `slot`, and the client hears of its success, `micros` later. */
  'routine-write': ClientCommand & { leader: NodeId; slot: Slot; micros: Micros };
  /**
   * The client receives the result, `micros` after its first request and after this many timeouts. The `segments` add up to `micros`. Each
   * one that is not `waiting` is a message or an fsync among the reply's causes, or the way of the command's request to the replying node.
   * `isStale`: the result of this read misses a write that was acknowledged, or returned by a read in another mode than `stale`, before
   * this read was sent. The board draws both.
   */
  answered: ClientCommand & {
    result: OperationResult;
    micros: Micros;
    timeouts: number;
    message: MessageRef;
    segments?: readonly TimeSegment[];
    isStale?: true;
  };
  /** The read is the first command of the entry that is chosen in `slot`. The node replied when it had applied exactly the earlier slots. */
  'early-read': ClientCommand & { node: NodeId; slot: Slot };
  /** This write to the key of a read is chosen in `slot`, which the node has not applied. */
  'unapplied-write': { node: NodeId; slot: Slot; operation: Operation };
  /** The node has applied every slot that is chosen, and has the state that the chosen entries produce. */
  'state-current': { node: NodeId };
  /** The node holds a read until a quorum confirms that it leads, or until it gets a lease. The client asked for `mode`. */
  'read-check': ClientCommand & { node: NodeId; mode: ReadMode; needs: 'quorum' | 'lease'; messages: readonly MessageRef[] };
  /** The node answers a read from its own state. `by` is what confirmed that read. It is null for a stale read, or if it is unknown. */
  'local-read': ClientCommand & { node: NodeId; by: 'quorum' | 'lease' | 'nothing' | null; isStale: boolean; message: MessageRef };
}

const queueReasons = (): Readonly<Record<QueueReason, string>> => ({
  window: 'its window of open proposals is full',
  'no-leader': 'it is not the leader yet',
  learning: 'it must first complete the log of earlier leaders',
  batch: 'it is collecting a batch',
  basic: `a ${phrase('ballot:attempt')} carries only one new command in Basic Paxos mode`,
  membership: 'a membership change is in progress',
  transfer: 'it is transferring the leadership',
});

const READ_CHECKS = {
  quorum: 'now that a quorum has confirmed its leadership',
  lease: 'under its lease',
  nothing: 'without confirming that it still leads',
} as const;

type CommandWithMode = Pick<ClientCommand, 'operation' | 'mode'>;

/** `x=1`, `read of x` or `stale read of x`. */
const nameWithoutArticle = ({ operation, mode = 'log' }: CommandWithMode): string =>
  operation.op === 'get' ? `${mode === 'log' ? 'read' : READ_MODE_LABELS[mode]} of ${nameKey(operation)}` : nameOperation(operation);

/** `x=1`, `a read of x` or `a stale read of x`. */
const nameWithMode = (command: CommandWithMode): string => `${command.operation.op === 'get' ? 'a ' : ''}${nameWithoutArticle(command)}`;

/** `your x=1`, `your read of x` or `c1’s x=1`. */
export const nameCommand = ({ client, ...command }: Pick<ClientCommand, 'client' | 'operation' | 'mode'>): string =>
  `${client === USER_CLIENT_ID ? 'your' : `${formatAddress(client)}’s`} ${nameWithoutArticle(command)}`;

const nameCommands = (commands: readonly SentCommand[]): string =>
  commands.length > MAX_NAMED_COMMANDS ? `${commands.length} commands` : formatWordList(commands.map(nameWithMode));

function wordRequests(commands: readonly SentCommand[], label: string, sentence: (what: string, to: string) => string): Wording {
  const { to } = commands[0]!.message;
  return {
    label,
    text: sentence(nameCommands(commands), nodeName(to)),
    nodes: [to],
    messages: commands.flatMap((c) => draw([c.message], 'sent')),
  };
}

function describeResult(operation: Operation, { value, ok, version }: OperationResult): string {
  if (operation.op === 'get') return `${operation.key} is ${value ?? 'absent'}`;
  if (operation.op === 'cas' && ok === false)
    return `${nameOperation(operation)} failed, because the key ${version === 0 ? 'is absent' : operation.expect === 0 ? 'exists' : `has version ${version}`}`;
  return `${nameOperation(operation)} is done`;
}

export const CLIENT_CLAIMS = {
  request: lasting('request', 'neutral', ({ commands }) => ({
    ...wordRequests(commands, 'Request', (what, to) => `You send ${what} to ${to}.`),
    episode: commands.every((c) => c.operation.op === 'get') ? 'Read' : 'Write',
  })),
  // A removed node has the role of a follower too, but follows nobody.
  'not-leader': temporary(
    'reason',
    'neutral',
    ({ node }, now) => now.role(node),
    ({ node, role }) => ({ text: `${nodeName(node)} is ${role === 'candidate' ? 'a candidate, ' : ''}not the leader.` }),
  ),
  unanswered: temporary(
    'reason',
    'neutral',
    (command, now) => [now.isPending(command), now.obstacle(command.missing)],
    ({ missing }) => wordMissingReplies([missing]),
  ),
  'will-retry': temporary(
    'reason',
    'neutral',
    (command, now) => [now.isPending(command), now.attempt(command)],
    ({ client, micros }) => ({
      text: `Without a reply, ${formatAddress(client)} will retry in ${formatDuration(micros)}.`,
    }),
  ),
  retry: lasting('attempt', 'neutral', ({ commands }) => ({
    ...wordRequests(commands, 'Retry', (what, to) => `You have no reply in time, and send ${what} again, to ${to}.`),
    episode: (current) => (current === STEP_DOWN_EPISODE ? 'Retry' : current),
  })),
  'retry-at-leader': lasting('attempt', 'neutral', (command) =>
    wordRequests([command], 'Retry', (what, to) => `You try again, and send ${what} to ${to}.`),
  ),
  'from-retry': lasting('reason', 'built-in', ({ node }) => ({ text: `The previous attempt had gone to ${nodeName(node)}.` })),
  'retry-arrives': lasting('repeated-request', 'built-in', (claim) => ({
    label: 'Retry',
    text: `You have sent ${nameWithMode(claim)} again, and it now reaches ${nodeName(claim.message.to)}.`,
    nodes: [claim.message.to],
    messages: draw([claim.message], 'arrived'),
  })),
  'duplicate-request': lasting('repeated-request', 'built-in', (claim) => ({
    label: 'Duplicate',
    text: claim.isOutdated
      ? [
          `${nodeName(claim.node)} discards an old request for ${nameCommand(claim)}, and sends no reply.`,
          'It has already applied a later command of that session, so the client no longer waits for this one.',
        ]
      : [
          `${nodeName(claim.node)} recognizes a second request for ${nameCommand(claim)} by its sequence number.`,
          'The command is already in progress, so this copy does not enter the log.',
        ],
    nodes: [claim.node],
    messages: draw([claim.message], 'arrived'),
  })),
  logged: lasting('reason', 'built-in', ({ slot }, t) => ({ text: `It was ${t.choose.participle} ${inSlots([slot], t)}.`, slots: [slot] })),
  redirect: lasting('attempt', 'neutral', (claim) => ({
    label: 'Redirect',
    text:
      claim.leader === 0
        ? `${nodeName(claim.node)} rejects ${nameCommand(claim)}, and names no leader.`
        : `${nodeName(claim.node)} redirects ${nameCommand(claim)} to ${nodeName(claim.leader)}, which it believes to be the leader.`,
    nodes: [claim.node],
    messages: draw([claim.message], 'sent'),
  })),
  queued: temporary(
    'attempt',
    'built-in',
    (command, now) => [now.isPending(command), now.logEnd(command.node)],
    (claim) => ({
      label: 'Queued',
      text: `${nodeName(claim.node)} queues ${nameCommand(claim)}, because ${queueReasons()[claim.why]}.`,
      nodes: [claim.node],
    }),
  ),
  'stored-reply': lasting('reply', 'built-in', (claim) => ({
    label: 'Stored reply',
    text: `${nodeName(claim.node)} has already applied ${nameCommand(claim)}, so it sends the stored reply.`,
    nodes: [claim.node],
    messages: draw([claim.message], 'sent'),
  })),
  'stored-replies': lasting('event', 'built-in', ({ commands }) => ({
    label: 'Stored replies',
    text: `${nodeName(commands[0]!.message.from)} has already applied your ${nameCommands(commands)}, so it sends the stored replies.`,
  })),
  'answered-together': lasting('event', 'built-in', ({ commands }) => ({
    label: 'Replies',
    text: `You hear from ${nodeName(commands[0]!.message.from)} that ${nameCommands(commands)} are done.`,
  })),
  'late-reply': lasting('event', 'built-in', (claim) => ({
    label: 'Late reply',
    text: `${nodeName(claim.node)} applies ${nameCommand(claim)} and replies, although it does not lead.`,
    nodes: [claim.node],
    messages: draw([claim.message], 'sent'),
  })),
  'proposed-again': lasting('reason', 'built-in', ({ leader, slot }, t) => ({
    text: `That is a second copy of the command ${inSlots([slot], t)}, which ${nodeName(leader)} has not applied yet.`,
  })),
  'duplicate-skipped': lasting('reason', 'built-in', (claim, t) => ({
    text: `The log has ${nameCommand(claim)} a second time ${inSlots([claim.slot], t)}, and ${nodeName(claim.node)} does not execute it again.`,
  })),
  'routine-write': lasting('event', 'built-in', ({ client, operation, leader, slot, micros }, t) => ({
    label: 'Write',
    text: `${formatClientAndVerb(client, 'sent', 'sent')} ${nameOperation(operation)} to ${nodeName(leader)}. It is ${t.choose.participle} ${inSlots([slot], t)}, and done after ${formatDuration(micros)}.`,
    nodes: [leader],
    slots: [slot],
  })),
  answered: lasting('answer', 'neutral', ({ client, operation, result, micros, timeouts, message }) => ({
    label: 'Reply',
    text: `${formatClientAndVerb(client, 'hears', 'hear')} from ${nodeName(message.from)} that ${describeResult(operation, result)}, after ${formatDuration(micros)}${timeouts === 0 ? '' : ` and ${pluralize(timeouts, 'timeout')}`}.`,
    messages: draw([message], 'arrived'),
  })),
  'early-read': lasting('reason', 'built-in', ({ node, slot }, t) => ({
    text: `${nodeName(node)} replied early to this read too, but waiting for ${t.slot.singular} ${slot} would have given the same result.`,
  })),
  'unapplied-write': temporary(
    'reason',
    'built-in',
    ({ node }, now) => now.applied(node),
    ({ node, slot, operation }, t) => ({
      text: `That state is out of date: ${nodeName(node)} has not applied ${nameOperation(operation)}, which is ${t.choose.participle} ${inSlots([slot], t)}.`,
      slots: [slot],
    }),
  ),
  'state-current': lasting('reason', 'built-in', ({ node }, t) => ({
    text: `By this time ${nodeName(node)} has received and applied every ${t.choose.participle} entry, so the result happens to be current.`,
  })),
  'read-check': temporary(
    'event',
    'built-in',
    (command, now) => now.isPending(command),
    (claim) => ({
      label: 'Read check',
      text: `${nodeName(claim.node)} ${claim.mode === 'leader-lease' ? 'has no lease that it can use, so it ' : ''}holds ${nameCommand(claim)} until ${claim.needs === 'quorum' ? 'a quorum confirms that it still leads' : 'the leader grants it a lease'}.`,
      nodes: [claim.node],
      messages: draw(claim.messages, 'sent'),
      captions: { [claim.node]: 'read waits' },
    }),
  ),
  'local-read': lasting('exchange', 'built-in', (claim) => ({
    label: 'Read',
    text: `${nodeName(claim.node)} answers ${nameCommand(claim)} from its own state${claim.isStale ? ', without any check' : claim.by === null ? '' : `, ${READ_CHECKS[claim.by]}`}.`,
    nodes: [claim.node],
    messages: draw([claim.message], 'sent'),
  })),
} satisfies ClaimRows<ClientClaims>;
