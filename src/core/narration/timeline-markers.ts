// Timeline markers for significant events. Violation markers are added by the code that runs the invariant checks.
import {
  formatWordList,
  formatAddress,
  nodeName,
  type Terms,
  formatInSlot,
  assertNever,
  type Address,
  type NodeId,
  type Slot,
} from '../../base/index.ts';
import { formatBallot, type Ballot, type Entry } from '../../consensus/index.ts';
import {
  isHeartbeat,
  nodeStateReaderOf,
  type AnyEventRecord,
  type AnyInFlightMessage,
  type AnyProtocol,
  type AnyWorld,
  type NodeEvent,
  type NormalizedEventRecord,
  type SimulationInput,
  type SimulatorNote,
} from '../sim/index.ts';
import type { TimelineMarker } from './described-event.ts';
import { describeInput } from './describe-input.ts';
import { recoveredNodes } from './recovery.ts';
import { formatEntryPhrase, formatNodeNames, formatSlotRanges, formatSentBy, messageNameOf } from './narration-helpers.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import { traitsOf } from '../sim/input-kinds.ts';

/** What a marker is about. Markers are stored with a run, and the notation can change, so they are worded only for display. */
type MarkerSubject =
  | { readonly about: 'proposal'; readonly isAdopted: boolean; readonly entry: Entry }
  | { readonly about: 'election'; readonly ballot: Ballot }
  | { readonly about: 'installation'; readonly from: NodeId; readonly index: Slot }
  | { readonly about: 'members'; readonly from: Slot; readonly members: readonly NodeId[] }
  | { readonly about: 'handover' }
  | { readonly about: 'no-ops'; readonly slots: readonly Slot[] }
  | { readonly about: 'adoptions'; readonly adopted: readonly { readonly slot: Slot; readonly entry: Entry }[] }
  | { readonly about: 'crash'; readonly node: NodeId; readonly isDiskFull: boolean }
  | { readonly about: 'sync-retry'; readonly node: NodeId }
  | { readonly about: 'message'; readonly name: string; readonly from: Address; readonly to: Address; readonly fate: 'lost' | 'dropped' }
  | { readonly about: 'input'; readonly input: SimulationInput };

export interface UnwordedMarker extends Omit<TimelineMarker, 'text'> {
  readonly subject: MarkerSubject;
}

type Finding = [kind: TimelineMarker['kind'], subject: MarkerSubject];

/** Returns an event's timeline markers, at most one per kind. `world` is the simulation state after the event. */
export function findTimelineMarkers(source: AnyEventRecord, world: AnyWorld): UnwordedMarker[] {
  const record = nodeStateReaderOf(world).common(source);
  const { number: event, at, actor, notes } = record;
  const found = [...(world.config.oneValue ? markersFromProposals(notes) : markersFromNotes(notes)), ...markersFromTrigger(record)];
  if (record.noteActors === null) found.push(...markersFromWorldNotes(record.worldNotes));
  return found.map(([kind, subject]) => ({ event, at, kind, actor, subject }));
}

export const wordMarker = ({ subject, ...marker }: UnwordedMarker, t: Terms): TimelineMarker => ({
  ...marker,
  text: describeSubject(subject, formatAddress(marker.actor), t),
});

export const timelineMarkersOf = (source: AnyEventRecord, world: AnyWorld): TimelineMarker[] =>
  findTimelineMarkers(source, world).map((marker) => wordMarker(marker, termsOf(world.config)));

function describeSubject(s: MarkerSubject, actor: string, t: Terms): string {
  switch (s.about) {
    case 'proposal':
      return `${actor} ${s.isAdopted ? 'adopts' : 'proposes'} ${formatEntryPhrase(s.entry)}`;
    case 'election':
      return `${actor} leads ${formatBallot(s.ballot)}`;
    case 'installation':
      return `${actor} installs a ${t.checkpoint.singular} from ${nodeName(s.from)} (up to ${t.slot.singular} ${s.index})`;
    case 'members':
      return `Members from ${t.slot.singular} ${s.from}: ${formatNodeNames(s.members)}`;
    case 'handover':
      return `${actor} is removed and steps down`;
    case 'no-ops':
      return s.slots.length === 1 ? `No-op ${formatInSlot(s.slots[0]!, t)}` : `No-op in ${formatSlotRanges(s.slots)}`;
    case 'adoptions': {
      const entries = s.adopted.map(({ slot, entry }) => `${formatEntryPhrase(entry)} ${formatInSlot(slot, t)}`);
      return `Adopted: ${formatWordList(entries, 3)}`;
    }
    case 'crash':
      return `${nodeName(s.node)} ${s.isDiskFull ? 'stops: its disk is full' : 'crashes'}`;
    case 'sync-retry':
      return `${nodeName(s.node)} retries a failed fsync`;
    case 'message':
      return `${formatSentBy(s.name, s.from)} to ${formatAddress(s.to)} ${s.fate}`;
    case 'input':
      return describeInput(s.input, t);
    default:
      return assertNever(s);
  }
}

/** In Paxos for one value, the end of Phase 1 takes the place of an election. */
const markersFromProposals = (notes: readonly NodeEvent[]): Finding[] =>
  notes
    .filter((n) => n.kind === 'propose')
    .map(({ why, entry }) => [why === 'adopted' ? 'adopted' : 'election', { about: 'proposal', isAdopted: why === 'adopted', entry }]);

function markersFromNotes(notes: readonly NodeEvent[]): Finding[] {
  const found: Finding[] = [];
  for (const n of notes) if (n.kind === 'elected') found.push(['election', { about: 'election', ballot: n.ballot }]);
  for (const n of notes) {
    if (n.kind === 'installed') found.push(['installed', { about: 'installation', from: n.from, index: n.index }]);
    if (n.kind === 'configured' && isFirstToLearn(notes))
      found.push(['membership', { about: 'members', from: n.from, members: n.members }]);
    if (n.kind === 'membership' && n.stage === 'handed-over') found.push(['membership', { about: 'handover' }]);
  }
  const proposed = notes.filter((n) => n.kind === 'propose');
  const slots = proposed.filter((n) => n.why === 'filled').map((n) => n.slot);
  const adopted = proposed.filter((n) => n.why === 'adopted').map(({ slot, entry }) => ({ slot, entry }));
  if (slots.length > 0) found.push(['filled', { about: 'no-ops', slots }]);
  if (adopted.length > 0) found.push(['adopted', { about: 'adoptions', adopted }]);
  return found;
}

// Every node applies an entry, but only the node that counted the quorum for it creates a timeline marker.
const isFirstToLearn = (notes: readonly NodeEvent[]): boolean => notes.some((n) => n.kind === 'chosen' && n.how === 'quorum');

const markLostMessage = ({ message, from, to }: AnyInFlightMessage, fate: 'lost' | 'dropped'): Finding => [
  'lost',
  { about: 'message', name: messageNameOf(message), from, to, fate },
];

function markersFromWorldNotes(notes: readonly SimulatorNote<AnyProtocol>[]): Finding[] {
  const found: Finding[] = [];
  for (const n of notes) {
    if (n.kind === 'crashed')
      found.push(['crash', { about: 'crash', node: n.node, isDiskFull: notes.some((x) => x.kind === 'disk-full') }]);
    if (n.kind === 'sync-failed' && n.isRetried) found.push(['lost', { about: 'sync-retry', node: n.node }]);
    if (n.kind === 'dropped') found.push(markLostMessage(n.flight, 'dropped'));
  }
  return found;
}

function markersFromTrigger(record: NormalizedEventRecord): Finding[] {
  const h = record.happening;
  if (h.kind === 'lose' && h.why === 'loss' && !isHeartbeat(h.flight.message)) return [markLostMessage(h.flight, 'lost')];
  if (h.kind !== 'input' || record.worldNotes.some((n) => n.kind === 'refused')) return [];
  const kind = h.input.kind === 'free-disk' && recoveredNodes(record).length === 0 ? 'input' : traitsOf(h.input).marker;
  return kind === null ? [] : [[kind, { about: 'input', input: h.input }]];
}
