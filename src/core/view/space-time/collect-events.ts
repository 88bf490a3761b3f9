// Collects a time range's events for the space-time diagram, with their causes. When a quorum chooses a slot or elects a leader, every
// counted response is a cause, not only the last.
import { appendAt, type EventNumber } from '../../../base/index.ts';
import { formatCommandId, type Ballot } from '../../../protocols/common/index.ts';
import type { Moment } from '../../history/moment.ts';
import { messageKindOf, nodeStateReaderOf, type AnyEventRecord, type NodeEvent } from '../../sim/index.ts';
import { timelineMarkersOf } from '../../narration/timeline-markers.ts';
import type { LearnedSlot, DiagramEvent } from './model.ts';
import { toBallotViewModel } from '../labels.ts';
import { causingEventOf } from '../../narration/described-event.ts';

/** Maximum number of quorums whose responses are tracked. The oldest is evicted first. */
const MAX_TRACKED_QUORUMS = 2000;

/** Accumulates diagram events from event records. Mutable; do not share. */
export class DiagramEventCollector {
  readonly all: DiagramEvent[] = [];
  /** Events at which a response was counted toward a quorum, keyed by node, ballot and slot. */
  private readonly counted = new Map<string, EventNumber[]>();

  /** Records an event, given the simulation state just after it. */
  add(record: AnyEventRecord, moment: Moment): void {
    const { number: event, at, actor, happening: h, notes } = nodeStateReaderOf(moment.world).common(record);
    const actorNotes = record.noteActors === null ? notes : [];
    this.count(actorNotes, record);
    const learned = learnedOf(actorNotes);
    const marks = collectMarkers(record, moment);
    const roleNote = actorNotes.findLast((n) => n.kind === 'campaigned' || n.kind === 'elected');
    const command = commandAt(record);
    const quiet = learned.length === 0 && marks.length === 0 && roleNote === undefined;
    this.all.push({
      event,
      at,
      actor,
      kind: h.kind,
      because: this.because(record, actorNotes),
      ...((h.kind === 'deliver' || h.kind === 'lose') && h.flight.from !== h.flight.to ? { flight: h.flight.id } : {}),
      ...(quiet && isRoutine(record) ? { faint: true } : {}),
      ...(learned.length === 0 ? {} : { learned }),
      ...(marks.length === 0 ? {} : { marks }),
      ...(roleNote === undefined ? {} : roleChangeFields(roleNote)),
      ...(command === '' ? {} : { command }),
    });
  }

  private count(notes: readonly NodeEvent[], { number, actor }: AnyEventRecord): void {
    for (const n of notes) {
      if (n.kind !== 'count') continue;
      appendAt(this.counted, quorumKey(actor, n.ballot, n.slot ?? 0), number);
      if (this.counted.size > MAX_TRACKED_QUORUMS) this.counted.delete(this.counted.keys().next().value!);
    }
  }

  private because(record: AnyEventRecord, notes: readonly NodeEvent[]): EventNumber[] {
    const cause = causingEventOf(record);
    const found = new Set<EventNumber>(cause === null ? [] : [cause]);
    for (const n of notes) {
      if (!(n.kind === 'elected' || (n.kind === 'chosen' && n.how === 'quorum')) || n.ballot === null) continue;
      const slot = n.kind === 'elected' ? 0 : n.slot;
      for (const e of this.counted.get(quorumKey(record.actor, n.ballot, slot)) ?? []) if (e !== record.number) found.add(e);
    }
    return [...found];
  }
}

const quorumKey = (actor: number, ballot: Ballot, slot: number): string => `${actor} ${ballot.round}.${ballot.node} ${slot}`;

function learnedOf(notes: readonly NodeEvent[]): LearnedSlot[] {
  const found = new Map<number, LearnedSlot>();
  for (const n of notes) {
    if (n.kind === 'chosen')
      found.set(n.slot, { slot: n.slot, ballot: n.ballot && toBallotViewModel(n.ballot), applied: false, noop: n.entry.type === 'noop' });
    if (n.kind === 'apply')
      found.set(n.slot, { slot: n.slot, ballot: found.get(n.slot)?.ballot ?? null, applied: true, noop: n.entry.type === 'noop' });
  }
  return [...found.values()];
}

function collectMarkers(record: AnyEventRecord, { world, violation }: Moment): NonNullable<DiagramEvent['marks']> {
  const marks = timelineMarkersOf(record, world).map(({ kind, text }) => ({ kind, text }));
  if (violation !== null && violation.event === record.number)
    marks.unshift({ kind: 'violation', text: `Invariant violated: ${violation.says}` });
  return marks;
}

function roleChangeFields(n: NodeEvent): Pick<DiagramEvent, 'becomes' | 'ballot'> {
  if (n.kind !== 'campaigned' && n.kind !== 'elected') return {};
  const ballot = toBallotViewModel(n.ballot);
  return ballot === null ? {} : { becomes: n.kind === 'elected' ? 'leader' : 'candidate', ballot };
}

function isRoutine({ happening: h, worldNotes }: AnyEventRecord): boolean {
  if (h.kind === 'timer' || h.kind === 'group') return true;
  if (h.kind !== 'deliver' && h.kind !== 'lose') return false;
  if (worldNotes.some((n) => n.kind === 'sync-begins')) return false;
  const kind = messageKindOf(h.flight.message);
  return kind === 'heartbeat' || kind === 'lease';
}

function commandAt({ happening: h, worldNotes }: AnyEventRecord): string {
  if ((h.kind === 'deliver' || h.kind === 'lose') && 'session' in h.flight.message)
    return formatCommandId(h.flight.message.session, h.flight.message.sequence);
  const clientNote = worldNotes.find((n) => n.kind === 'invoke' || n.kind === 'answered');
  return clientNote === undefined ? '' : formatCommandId(clientNote.session, clientNote.sequence);
}
