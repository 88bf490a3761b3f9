// Timeline markers for significant events. Violation markers are added by the code that runs the invariant checks.
import { formatWordList, formatAddress, nodeName, type Terms, formatInSlot } from '../../base/index.ts';
import { formatBallot } from '../../consensus/index.ts';
import {
  isHeartbeat,
  nodeStateReaderOf,
  type AnyEventRecord,
  type AnyProtocol,
  type AnyWorld,
  type NodeEvent,
  type NormalizedEventRecord,
  type SimulatorNote,
} from '../sim/index.ts';
import type { TimelineMarker } from './described-event.ts';
import { describeInput } from './describe-input.ts';
import { recoveredNodes } from './recovery.ts';
import { formatEntryPhrase, formatNodeNames, formatSlotRanges, formatMessageWithSender } from './narration-helpers.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import { traitsOf } from '../sim/input-kinds.ts';

type MarkerText = [kind: TimelineMarker['kind'], text: string];

/** Returns an event's timeline markers, at most one per kind. `world` is the simulation state after the event. */
export function timelineMarkersOf(source: AnyEventRecord, world: AnyWorld): TimelineMarker[] {
  const record = nodeStateReaderOf(world).common(source);
  const { number: event, at, actor } = record;
  const refused = record.worldNotes.some((n) => n.kind === 'refused');
  const texts = termsOf(world.config);
  const fromNotes = world.config.oneValue ? markersFromProposals(record.notes, actor) : markersFromNotes(record.notes, actor, texts);
  const found = [...fromNotes, ...markersFromTrigger(record, refused, texts)];
  if (record.noteActors === null) found.push(...markersFromWorldNotes(record.worldNotes));
  return found.map(([kind, text]) => ({ event, at, kind, actor, text }));
}

/** In Paxos for one value, the end of Phase 1 takes the place of an election. */
function markersFromProposals(notes: readonly NodeEvent[], actor: number): MarkerText[] {
  return notes
    .filter((n) => n.kind === 'propose')
    .map(({ why, entry }) =>
      why === 'adopted'
        ? ['adopted', `${nodeName(actor)} adopts ${formatEntryPhrase(entry)}`]
        : ['election', `${nodeName(actor)} proposes ${formatEntryPhrase(entry)}`],
    );
}

function markersFromNotes(notes: readonly NodeEvent[], actor: number, t: Terms): MarkerText[] {
  const name = formatAddress(actor);
  const found: MarkerText[] = [];
  for (const n of notes) if (n.kind === 'elected') found.push(['election', `${name} leads ${formatBallot(n.ballot)}`]);
  for (const n of notes) {
    if (n.kind === 'installed')
      found.push([
        'installed',
        `${name} installs a ${t.checkpoint.singular} from ${formatAddress(n.from)} (up to ${t.slot.singular} ${n.index})`,
      ]);
    if (n.kind === 'configured' && isFirstToLearn(notes))
      found.push(['membership', `Members from ${t.slot.singular} ${n.from}: ${formatNodeNames(n.members)}`]);
    if (n.kind === 'membership' && n.stage === 'handed-over') found.push(['membership', `${name} is removed and steps down`]);
  }
  const proposed = notes.filter((n) => n.kind === 'propose');
  const filled = proposed.filter((n) => n.why === 'filled');
  const adopted = proposed.filter((n) => n.why === 'adopted').map((n) => `${formatEntryPhrase(n.entry)} ${formatInSlot(n.slot, t)}`);
  if (filled.length === 1) found.push(['filled', `No-op ${t.slotPreposition} ${t.slot.singular} ${filled[0]!.slot}`]);
  if (filled.length > 1) found.push(['filled', `No-op in ${formatSlotRanges(filled.map((n) => n.slot))}`]);
  if (adopted.length > 0) found.push(['adopted', `Adopted: ${formatWordList(adopted, 3)}`]);
  return found;
}

// Every node applies an entry, but only the node that counted the quorum for it creates a timeline marker.
const isFirstToLearn = (notes: readonly NodeEvent[]): boolean => notes.some((n) => n.kind === 'chosen' && n.how === 'quorum');

function markersFromWorldNotes(notes: readonly SimulatorNote<AnyProtocol>[]): MarkerText[] {
  const found: MarkerText[] = [];
  for (const n of notes) {
    if (n.kind === 'crashed')
      found.push([
        'crash',
        notes.some((x) => x.kind === 'disk-full') ? `${nodeName(n.node)} stops: its disk is full` : `${nodeName(n.node)} crashes`,
      ]);
    if (n.kind === 'sync-failed' && n.isRetried) found.push(['lost', `${nodeName(n.node)} retries a failed fsync`]);
    if (n.kind === 'dropped')
      found.push(['lost', `${formatMessageWithSender(n.flight.message, n.flight.from)} to ${formatAddress(n.flight.to)} dropped`]);
  }
  return found;
}

function markersFromTrigger(record: NormalizedEventRecord, refused: boolean, t: Terms): MarkerText[] {
  const h = record.happening;
  if (h.kind === 'lose' && h.why === 'loss' && !isHeartbeat(h.flight.message))
    return [['lost', `${formatMessageWithSender(h.flight.message, h.flight.from)} to ${formatAddress(h.flight.to)} lost`]];
  if (h.kind !== 'input' || refused) return [];
  const kind = h.input.kind === 'free-disk' && recoveredNodes(record).length === 0 ? 'input' : traitsOf(h.input).marker;
  return kind === null ? [] : [[kind, describeInput(h.input, t)]];
}
