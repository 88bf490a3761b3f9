// Describes the space-time diagram in text, for screen readers and the hover status line.
import {
  formatDuration,
  formatWordList,
  nodeName,
  pluralize,
  formatPossessive,
  USER_CLIENT_ID,
  formatTime,
  formatAddress,
  type Micros,
  type Terms,
} from '../../../base/index.ts';
import type { CausalPast } from './causes.ts';
import {
  isMessageLost,
  type DiagramEvent,
  type DiagramMessage,
  type DiagramDiskSync,
  type SpaceTimeData,
  type NodeStateSpan,
} from './model.ts';
import { nameMessage } from '../labels.ts';

/** Maximum number of messages, syncs or events listed individually. */
const MAX_LISTED = 40;

/** Describes a message, such as `n1’s Accept 1.n1, slot 14: x=4, to n2: sent at 402.730 ms, arrived at 412.611 ms, after 9.88 ms.` */
export function describeDiagramMessage(f: DiagramMessage): string {
  const subject = `${f.from === USER_CLIENT_ID ? 'Your' : formatPossessive(f.from)} ${nameMessage(f)} to ${formatAddress(f.to)}`;
  const copy = f.duplicate ? ', a duplicate' : '';
  return `${subject}${copy}: sent at ${formatTime(f.sentAt)} ms, ${describeOutcome(f)}.`;
}

function describeOutcome(f: DiagramMessage): string {
  const at = `at ${formatTime(f.endsAt)} ms`;
  return {
    arrived: `arrived ${at}, after ${formatDuration(f.endsAt - f.sentAt)}`,
    lost: `lost ${at}`,
    cut: `lost ${at}: the link was cut`,
    'standing-loss': `lost ${at}: messages of its type were dropped on this link`,
    down: `lost ${at}: ${formatAddress(f.to)} was down`,
    dropped: `dropped ${at}`,
    'under way': 'in flight',
  }[f.end];
}

const describePastSync = (s: DiagramDiskSync): string => {
  const rows = pluralize(s.rows, 'record');
  const held = s.held === 0 ? '' : `; ${pluralize(s.held, 'message waited', 'messages waited')} for it`;
  if (s.end === 'lost') return `${nodeName(s.node)} lost ${rows} at ${formatTime(s.endsAt)} ms, before the fsync finished.`;
  if (s.began === null) return `${nodeName(s.node)} has written ${rows} but has not started to sync${held}.`;
  if (s.end === 'under way')
    return `${nodeName(s.node)} has been syncing ${rows} since ${formatTime(s.began)} ms${held.replace('waited', s.held === 1 ? 'waits' : 'wait')}.`;
  return `${nodeName(s.node)} synced ${rows} from ${formatTime(s.began)} to ${formatTime(s.endsAt)} ms${held}.`;
};

/** Returns a short placeholder, such as `n2 at 412.611 ms`, shown until the event's full description loads. */
export function summarizeDiagramEvent(e: DiagramEvent, t: Terms): string {
  const marks = (e.marks ?? []).map((m) => m.text);
  const learned = (e.learned ?? []).map(
    (l) => `${l.value ?? `${t.slot.singular} ${l.slot}`} ${l.applied ? 'applied' : `known ${t.choose.participle}`}`,
  );
  const actorName = e.actor === 0 ? 'The simulator' : formatAddress(e.actor);
  return `${actorName} at ${formatTime(e.at)} ms${[...marks, ...learned].length === 0 ? '' : `: ${formatWordList([...marks, ...learned])}`}.`;
}

/** Summarizes an event's causal past. Returns '' if it has no causes. */
export function describeCausalPast({ events, flights, earlier }: Pick<CausalPast, 'events' | 'flights' | 'earlier'>): string {
  const others = events.size - 1;
  if (others < 1 && earlier.length === 0) return '';
  const through = flights.size === 0 ? '' : ` and ${pluralize(flights.size, 'message')}`;
  const before = earlier.length === 0 ? '' : '; earlier causes are outside the diagram';
  return others < 1
    ? 'Its causes are earlier than the diagram shows.'
    : `It was caused by ${pluralize(others, 'event')}${through}${before}.`;
}

/** Explains which part of the range was truncated. Returns '' if none was. */
export function describeTruncatedRange({ leftOut, from, to }: Pick<SpaceTimeData, 'leftOut' | 'from' | 'to'>): string {
  if (!leftOut.earlier && !leftOut.later) return '';
  const parts = [...(leftOut.earlier ? [`before ${formatTime(from)}`] : []), ...(leftOut.later ? [`after ${formatTime(to)}`] : [])];
  return `There are too many events to draw, so those ${formatWordList(parts)} ms are hidden. Zoom in to see them.`;
}

export interface DiagramDescription {
  readonly summary: string;
  readonly nodes: readonly string[];
  readonly events: readonly string[];
  readonly messages: readonly string[];
  readonly syncs: readonly string[];
}

export function describeDiagramRange(s: SpaceTimeData, from: Micros, to: Micros, heartbeats: boolean, t: Terms): DiagramDescription {
  const flights = s.flights.filter((f) => f.endsAt >= from && f.sentAt <= to && (heartbeats || f.shape !== 'heartbeat'));
  const syncs = s.syncs.filter((x) => x.endsAt >= from && x.writtenAt <= to);
  const events = s.events.filter((e) => e.at >= from && e.at <= to && (e.marks !== undefined || e.learned !== undefined));
  const spans = s.stretches.filter((x) => x.to >= from && x.from <= to);
  const lost = flights.filter(isMessageLost).length;
  const span = `From ${formatTime(Math.max(0, from))} to ${formatTime(Math.max(0, Math.min(to, s.to)))} ms`;
  return {
    summary:
      `${span}: ${pluralize(flights.length, 'message')}${lost === 0 ? '' : `, ${lost} of them lost`}, ${pluralize(syncs.length, 'sync')}. ${describeTruncatedRange(s)}`.trim(),
    nodes: s.nodes.map((n) => describeNodeHistory(spans, n, s.isLeaderless === true)),
    events: limitList(events.map((e) => summarizeDiagramEvent(e, t))),
    messages: limitList(flights.map(describeDiagramMessage)),
    syncs: limitList(syncs.map(describePastSync)),
  };
}

function limitList(sentences: readonly string[]): readonly string[] {
  const left = sentences.length - MAX_LISTED;
  return left <= 0 ? sentences : [`${pluralize(left, 'earlier item')} not listed.`, ...sentences.slice(-MAX_LISTED)];
}

/** Describes a node's history, such as `n2: follows n1; crashed from 402.000 ms`. */
function describeNodeHistory(spans: readonly NodeStateSpan[], node: number, isLeaderless: boolean): string {
  const phrases: string[] = [];
  for (const s of spans.filter((x) => x.node === node)) {
    const stateText = describeNodeSpan(s, isLeaderless);
    if (phrases.at(-1)?.startsWith(stateText) !== true)
      phrases.push(phrases.length === 0 ? stateText : `${stateText} from ${formatTime(s.from)} ms`);
  }
  return `${nodeName(node)}: ${phrases.length === 0 ? 'no data' : phrases.join('; ')}.`;
}

function describeNodeSpan({ status, role, leader, ballot, node }: NodeStateSpan, isLeaderless: boolean): string {
  if (status === 'crashed') return 'crashed';
  const paused = status === 'paused' ? 'paused, ' : status === 'damaged' ? 'damaged, ' : '';
  if (isLeaderless) return paused + (role === 'follower' ? 'no attempt' : `Phase ${role === 'candidate' ? 1 : 2} of ${ballot?.text ?? ''}`);
  if (role === 'leader') return `${paused}leads ${ballot?.text ?? ''}`;
  if (role === 'candidate') return `${paused}candidate in ${ballot?.text ?? ''}`;
  return leader === 0 ? `${paused}knows no leader` : leader === node ? `${paused}follows itself` : `${paused}follows ${nodeName(leader)}`;
}
