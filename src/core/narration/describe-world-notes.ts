// Describes the trace events that the simulator emits: client requests and replies, and external events on nodes and disks.
import { formatExactDuration, pluralize, formatPossessive, formatAddress, USER_CLIENT_ID } from '../../base/index.ts';
import { formatCommandId, formatShortOperation, type Operation, type OperationResult } from '../../protocols/common/index.ts';
import type { SimulatorNote, AnyProtocol } from '../sim/types.ts';
import { describeInput, lowercaseFirst } from './describe-input.ts';
import {
  actorSentence,
  fixedSentence,
  formatClientAndVerb,
  formatMessageWithSender,
  makeRoutineDescription,
  messageSlotAndCommand,
  specRuleIdForReadMode,
} from './narration-helpers.ts';
import type { EventDescriptionPart, NarrationContext } from './narration-helpers.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import type { ProtocolUiStrings } from './protocol-texts.ts';
import { protocolPresentationOf } from '../../protocols/presentation.ts';

type WorldNoteOf<K extends SimulatorNote<AnyProtocol>['kind']> = Extract<SimulatorNote<AnyProtocol>, { kind: K }>;

/** Returns null if another sentence of the event description already covers this trace event. */
export function describeWorldNote(n: SimulatorNote<AnyProtocol>, c: NarrationContext<AnyProtocol>): EventDescriptionPart | null {
  switch (n.kind) {
    case 'invoke':
      return describeInvoke(n, c);
    case 'answered':
      return describeAnswered(n, protocolUiTextsOf(c.world.config));
    case 'redirected':
      return describeRedirected(n, c);
    case 'crashed':
      return c.record.noteActors !== null || c.record.worldNotes.some((x) => x.kind === 'disk-full') ? null : describeCrash(n);
    case 'cut-tail':
      return describeTornTail(n, c);
    case 'sync-begins':
      return describeSyncStart(n, c);
    case 'deferred':
      return makeRoutineDescription(`n${n.node} is paused, so ${describeQueuedEvent(c)} is queued until the node resumes.`, ['fault'], [], {
        weight: 60,
      });
    case 'busy':
      return describeBusy(n, c);
    case 'truncated':
      return null; // The node's own `truncate` trace event already describes the log truncation.
    case 'disk-full':
      return describeDiskFull(n, c);
    case 'added':
      return describeNodeAdded(n);
    case 'dropped':
      return describeDropped(n);
    case 'refused':
      return describeRejectedInput(n, c);
  }
}

function describeInvoke(n: WorldNoteOf<'invoke'>, c: NarrationContext<AnyProtocol>): EventDescriptionPart {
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
}

function describeAnswered(n: WorldNoteOf<'answered'>, t: ProtocolUiStrings): EventDescriptionPart {
  const command = formatCommandId(n.session, n.sequence);
  const text = `${formatClientAndVerb(n.client, 'receives', 'receive')} the reply to ${command} after ${formatExactDuration(n.afterMicros)}: ${describeClientResult(n.operation, n.result)}${staleText(n, t)}.`;
  return fixedSentence(text, {
    weight: 50,
    rules: n.mode === 'log' ? ['R4', 'D5'] : [specRuleIdForReadMode(n.mode)],
    topics: ['client'],
    interest: n.client === USER_CLIENT_ID ? 'notable' : 'routine',
    command,
  });
}

const staleText = (n: WorldNoteOf<'answered'>, t: ProtocolUiStrings): string =>
  n.mode !== 'stale'
    ? ''
    : n.behind === 0
      ? ', according to that node’s local copy'
      : `; at least ${pluralize(n.behind, t.entry, t.entries)} behind`;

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

function describeRedirected(n: WorldNoteOf<'redirected'>, c: NarrationContext<AnyProtocol>): EventDescriptionPart {
  const h = c.record.happening;
  const from = h.kind === 'deliver' ? formatAddress(h.flight.from) : 'the node';
  const command = formatCommandId(n.session, n.sequence);
  const text =
    n.leader === 0
      ? `${from} has declined ${command} without naming a leader, so ${formatAddress(n.client)} will try another node after a delay.`
      : `${from} is not the leader and has redirected ${formatAddress(n.client)} to n${n.leader}.`;
  return fixedSentence(text, { weight: 60, rules: ['L7'], topics: ['client'], command });
}

function describeCrash(n: WorldNoteOf<'crashed'>): EventDescriptionPart {
  const lost =
    n.lost.length === 0
      ? 'loses its memory. Its disk keeps every record'
      : n.torn && n.lost.length === 1
        ? 'loses its memory. One record without an fsync is left torn on its disk'
        : `loses its memory and ${pluralize(n.lost.length, 'record')} that had no fsync yet`;
  const torn = n.torn && n.lost.length > 1 ? ' The first of these records is left torn on its disk.' : '';
  return actorSentence(`crashes and ${lost}.${torn}`, { weight: 92, rules: ['D7'], topics: ['fault', 'disk'], interest: 'landmark' });
}

function describeTornTail(n: WorldNoteOf<'cut-tail'>, c: NarrationContext<AnyProtocol>): EventDescriptionPart {
  const what = 'discards a torn record at the end of its log. The crash happened before the record’s fsync completed.';
  const interest = n.lsns.length > 0 ? 'notable' : 'routine';
  // A power failure has no acting node.
  const isActor = n.node === c.record.actor;
  return { weight: 89, text: (s) => `${isActor ? s.start : `n${n.node}`} ${what}`, rules: ['D7'], topics: ['disk', 'fault'], interest };
}

// Describes the start of a sync only for a group commit timeout. Other syncs are visible in the disk view.
function describeSyncStart(n: WorldNoteOf<'sync-begins'>, c: NarrationContext<AnyProtocol>): EventDescriptionPart | null {
  if (c.record.happening.kind !== 'group') return null;
  const what = `group commit timer expires, so it starts an fsync that takes ${formatExactDuration(n.dueAt - c.record.at)}.`;
  return { weight: 20, text: (s) => `${s.own} ${what}`, rules: [], topics: ['disk'], interest: 'routine' };
}

function describeQueuedEvent({ record: { happening: h } }: NarrationContext<AnyProtocol>): string {
  if (h.kind !== 'deliver') return h.kind === 'sync' ? 'its fsync completion' : 'its timer';
  const { from, to, message } = h.flight;
  return `${from === to ? 'its own' : formatPossessive(from)} ${message.type}`;
}

function describeBusy(n: WorldNoteOf<'busy'>, c: NarrationContext<AnyProtocol>): EventDescriptionPart {
  const behind = n.waiting === 1 ? '' : ` behind ${pluralize(n.waiting - 1, 'other event')}`;
  return makeRoutineDescription(`n${n.node} is busy, so ${describeQueuedEvent(c)} is queued${behind}.`, ['network'], [], { weight: 60 });
}

function describeDiskFull(n: WorldNoteOf<'disk-full'>, c: NarrationContext<AnyProtocol>): EventDescriptionPart {
  const sent = protocolPresentationOf(c.world.config).narrator.sentBeforeFailure?.(c) ?? '';
  const left = sent === '' ? '' : ` ${sent}`;
  const text = `n${n.node} stops, because its disk is full and a write failed. Messages that depend on the write are not sent.${left}`;
  return fixedSentence(text, { weight: 93, rules: ['D2', 'D3'], topics: ['fault', 'disk'], interest: 'landmark' });
}

function describeNodeAdded(n: WorldNoteOf<'added'>): EventDescriptionPart {
  const text = `n${n.node} is added with an empty disk. It is a non-voting learner until a membership change adds it.`;
  return fixedSentence(text, { weight: 91, rules: ['M5'], topics: ['membership', 'input'], interest: 'landmark' });
}

function describeDropped({ flight: { from, to, message } }: WorldNoteOf<'dropped'>): EventDescriptionPart {
  const text = `${formatMessageWithSender(message, from)} to ${formatAddress(to)} is dropped manually.`;
  return fixedSentence(text, { weight: 90, topics: ['network', 'input'], interest: 'notable', ...messageSlotAndCommand(message) });
}

function describeRejectedInput(n: WorldNoteOf<'refused'>, c: NarrationContext<AnyProtocol>): EventDescriptionPart {
  const h = c.record.happening;
  const prefix = h.kind === 'input' ? `“${describeInput(h.input, protocolUiTextsOf(c.world.config))}” has no effect: ` : '';
  const why = prefix === '' ? n.why : lowercaseFirst(n.why);
  return fixedSentence(`${prefix}${why}`, { weight: 99, topics: ['input'], interest: 'notable' });
}
