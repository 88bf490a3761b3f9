// Describes the trace events that the simulator emits: client requests and replies, and external events on nodes and disks.
import { formatExactDuration, nodeName, pluralize, formatPossessive, formatAddress, USER_CLIENT_ID } from '../../base/index.ts';
import { formatCommandId, formatShortOperation, type Operation, type OperationResult } from '../../consensus/index.ts';
import type { SimulatorNote, AnyProtocol, AnyWorld } from '../sim/types.ts';
import { describeInput, lowercaseFirst } from './describe-input.ts';
import {
  actorSentence,
  fixedSentence,
  formatClientAndVerb,
  formatMessageWithSender,
  makeRoutineDescription,
  messageSlotAndCommand,
  READ_MODE_RULES,
  narratorOf,
  type EventDescriptionPart,
  type NarrationContext,
} from './narration-helpers.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import { diskRowsBetween, isBlockedBySync } from '../sim/cluster/disk.ts';
import { describeStaleness } from './client-reply.ts';

type WorldNote = SimulatorNote<AnyProtocol>;
type WorldNoteOf<K extends WorldNote['kind']> = Extract<WorldNote, { kind: K }>;

/** Returns null if another sentence of the event's description already covers the note. */
type NoteDescriber<Note> = (n: Note, c: NarrationContext<AnyProtocol>) => EventDescriptionPart | null;

export const describeWorldNote: NoteDescriber<WorldNote> = (n, c) => (DESCRIBERS[n.kind] as NoteDescriber<WorldNote>)(n, c);

const DESCRIBERS: { readonly [K in WorldNote['kind']]: NoteDescriber<WorldNoteOf<K>> } = {
  invoke(n, c) {
    const command = formatCommandId(n.session, n.sequence);
    const what = formatShortOperation(n.operation);
    const to = formatAddress(n.to);
    const h = c.record.happening;
    const timedOut = h.kind === 'client' && h.what === 'timeout';
    const byHand = h.kind === 'input';
    const common = { topics: ['client'] as const, command };
    if (timedOut) {
      const text = `${formatClientAndVerb(n.client, 'times', 'time')} out without knowing whether ${what} took effect. The request (${command}) is retried at ${to}.`;
      return fixedSentence(text, { ...common, weight: 60, rules: ['S1', 'S2'], interest: 'notable' });
    }
    const again = n.attempt > 1 || (h.kind === 'client' && h.what === 'retry');
    const text = `${formatClientAndVerb(n.client, 'sends', 'send')} ${what} to ${to}${again ? ' again, with the same request ID' : ''} (${command}).`;
    return fixedSentence(text, { ...common, weight: 50, rules: ['S1'], interest: byHand ? 'notable' : 'routine' });
  },
  answered(n, c) {
    const command = formatCommandId(n.session, n.sequence);
    const text = `${formatClientAndVerb(n.client, 'receives', 'receive')} the reply to ${command} after ${formatExactDuration(n.afterMicros)}: ${describeClientResult(n.operation, n.result)}${n.mode !== 'stale' ? '' : describeStaleness(n.behind, termsOf(c.world.config))}.`;
    return fixedSentence(text, {
      weight: 50,
      rules: n.mode === 'log' ? ['R4', 'D5'] : [READ_MODE_RULES[n.mode]],
      topics: ['client'],
      interest: n.client === USER_CLIENT_ID ? 'notable' : 'routine',
      command,
    });
  },
  redirected(n, c) {
    const h = c.record.happening;
    const from = h.kind === 'deliver' ? formatAddress(h.flight.from) : 'the node';
    const command = formatCommandId(n.session, n.sequence);
    const text =
      n.leader === 0
        ? `${from} has declined ${command} without naming a leader, so ${formatAddress(n.client)} will try another node after a delay.`
        : `${from} is not the leader and has redirected ${formatAddress(n.client)} to ${nodeName(n.leader)}.`;
    return fixedSentence(text, { weight: 60, rules: ['L7'], topics: ['client'], command });
  },
  crashed(n, c) {
    if (c.record.noteActors !== null || c.record.worldNotes.some((x) => x.kind === 'disk-full')) return null;
    const torn = n.torn && n.lost.length > 1 ? ' The first of these records is left torn on its disk.' : '';
    return actorSentence(`crashes and ${describeCrashLoss(n, c.world)}.${torn}`, {
      weight: 92,
      rules: ['D7'],
      topics: ['fault', 'disk'],
      interest: 'landmark',
    });
  },
  'cut-tail'(n, c) {
    const what = 'discards a torn record at the end of its log. The crash happened before the record’s fsync completed.';
    const interest = n.lsns.length > 0 ? 'notable' : 'routine';
    // A power failure has no acting node.
    const isActor = n.node === c.record.actor;
    return {
      weight: 89,
      text: (s) => `${isActor ? s.start : nodeName(n.node)} ${what}`,
      rules: ['D7'],
      topics: ['disk', 'fault'],
      interest,
    };
  },
  // Describes the start of a sync only for a group commit timeout. Other syncs are visible in the disk view.
  'sync-begins'(n, c) {
    if (c.record.happening.kind !== 'group') return null;
    const what = `group commit timer expires, so it starts an fsync that takes ${formatExactDuration(n.dueAt - c.record.at)}.`;
    return { weight: 20, text: (s) => `${s.own} ${what}`, rules: [], topics: ['disk'], interest: 'routine' };
  },
  deferred(n, c) {
    const wait =
      c.record.happening.kind === 'deliver' ? 'waits in the network, where it can still be lost' : 'is queued until the node resumes';
    const text = `${nodeName(n.node)} is paused, so ${describeQueuedEvent(c)} ${wait}.`;
    return makeRoutineDescription(text, ['fault'], [], { weight: 60 });
  },
  // The node's own `truncate` note already describes the log truncation.
  truncated: () => null,
  busy(n, c) {
    const behind = n.waiting === 1 ? '' : ` behind ${pluralize(n.waiting - 1, 'other event')}`;
    const state = isBlockedBySync(c.world.node(n.node).disk, c.world.config) ? 'blocked by its fsync' : 'busy';
    return makeRoutineDescription(`${nodeName(n.node)} is ${state}, so ${describeQueuedEvent(c)} is queued${behind}.`, ['network'], [], {
      weight: 60,
    });
  },
  'disk-full'(n, c) {
    const sent = narratorOf(c.world.config).sentBeforeFailure?.(c) ?? '';
    const left = sent === '' ? '' : ` ${sent}`;
    const text = `${nodeName(n.node)} stops, because its disk is full and a write failed. Messages that depend on the write are not sent.${left}`;
    return fixedSentence(text, { weight: 93, rules: ['D2', 'D3'], topics: ['fault', 'disk'], interest: 'landmark' });
  },
  'sync-failed'(n) {
    const outcome = n.isRetried
      ? `${nodeName(n.node)} retries, because the rule to stop is disabled. The second fsync writes nothing but reports success, so ${nodeName(n.node)} continues.`
      : `${nodeName(n.node)} must stop, because a second fsync could report success without writing anything.`;
    const text = `The fsync of ${pluralize(n.lsns.length, 'record')} on ${nodeName(n.node)} returns an error. ${outcome}`;
    return fixedSentence(text, { weight: 93, rules: ['D9'], topics: ['fault', 'disk'], interest: 'landmark' });
  },
  added(n) {
    const text = `${nodeName(n.node)} is added with an empty disk. It is a non-voting learner until a membership change adds it.`;
    return fixedSentence(text, { weight: 91, rules: ['M5'], topics: ['membership', 'input'], interest: 'landmark' });
  },
  dropped({ flight: { from, to, message } }) {
    const text = `${formatMessageWithSender(message, from)} to ${formatAddress(to)} is dropped manually.`;
    return fixedSentence(text, { weight: 90, topics: ['network', 'input'], interest: 'notable', ...messageSlotAndCommand(message) });
  },
  refused(n, c) {
    const h = c.record.happening;
    const prefix = h.kind === 'input' ? `“${describeInput(h.input, termsOf(c.world.config))}” has no effect: ` : '';
    const startsWithName = c.world.nodes.some(({ id }) => n.why.startsWith(nodeName(id)));
    const why = prefix === '' || startsWithName ? n.why : lowercaseFirst(n.why);
    return fixedSentence(`${prefix}${why}`, { weight: 99, topics: ['input'], interest: 'notable' });
  },
};

function describeCrashLoss({ node, lost, torn, lostSyncedRows }: WorldNoteOf<'crashed'>, world: AnyWorld): string {
  if (lost.length === 0) {
    const { disk } = world.node(node);
    const isDamaged = diskRowsBetween(disk, 0, disk.durable).some(({ flaw }) => flaw === 'damaged');
    return `loses its memory. Its disk ${isDamaged ? 'has a damaged record' : 'keeps every record'}`;
  }
  const loss = `loses its memory and ${pluralize(lost.length, 'record')}`;
  if (lostSyncedRows !== undefined)
    return `${loss}${lostSyncedRows < lost.length ? `, including ${lostSyncedRows}` : ''} that fsync had reported as durable`;
  return torn && lost.length === 1
    ? 'loses its memory. One record without an fsync is left torn on its disk'
    : `${loss} that had no fsync yet`;
}

/** Describes an operation's result: `x=4 is done, version 3`. */
function describeClientResult(o: Operation, r: OperationResult): string {
  const what = formatShortOperation(o);
  switch (o.op) {
    case 'put':
      return `${what} is done, version ${r.version}`;
    case 'get':
      return r.value === undefined
        ? `${o.key} is absent`
        : `${formatShortOperation({ op: 'put', key: o.key, value: r.value })}, version ${r.version}`;
    case 'delete':
      return r.ok === true ? `${o.key} is deleted` : `${o.key} was absent`;
    case 'cas':
      return r.ok === true
        ? `${formatShortOperation({ op: 'put', key: o.key, value: o.value })} is done, version ${r.version}`
        : `the compare-and-set failed, because ${o.key} is at version ${r.version}, not ${o.expect}`;
  }
}

function describeQueuedEvent({ record: { happening: h } }: NarrationContext<AnyProtocol>): string {
  if (h.kind !== 'deliver') return h.kind === 'sync' ? 'its fsync completion' : 'its timer';
  const { from, to, message } = h.flight;
  return `${from === to ? 'its own' : formatPossessive(from)} ${message.type}`;
}
