// Collects each branch's timeline markers and leader spans as events occur. Both are bounded: the least important markers are dropped
// first, and their number is reported.
import type { EventNumber, Micros, NodeId, Terms } from '../../../base/index.ts';
import type { Branch } from '../../../core/history/branch.ts';
import type { Moment } from '../../../core/history/moment.ts';
import { formatBallot, type Ballot } from '../../../consensus/ballot.ts';
import {
  nodeStateReaderOf,
  type Violation,
  type AnyEventRecord,
  type NodeEvent,
  type NormalizedEventRecord,
} from '../../../core/sim/index.ts';
import type { TimelineMarker } from '../../../core/narration/described-event.ts';
import { findTimelineMarkers, wordMarker, type UnwordedMarker } from '../../../core/narration/timeline-markers.ts';
import type { LeaderSpan, RunViewModel } from '../protocol.ts';
import type { TimelineObserver } from '../../../core/history/timeline-options.ts';
import { invariantNameOf } from '../../../core/view/labels.ts';

const MAX_MARKS = 600;
const MAX_LEADER_SPANS = 400;

/** Timeline marker kinds, most important first. */
const MARKER_PRIORITY: readonly TimelineMarker['kind'][] = [
  'violation',
  'power-failure',
  'crash',
  'election',
  'restart',
  'cut',
  'healed',
  'filled',
  'adopted',
  'membership',
  'installed',
  'input',
  'lost',
];

interface OpenLeaderSpan extends Omit<LeaderSpan, 'ballot'> {
  readonly ballot: Ballot;
  readonly fromEvent: EventNumber;
  readonly toEvent: EventNumber | null;
}

/** A violation is worded when its event executes. */
type StoredMarker = UnwordedMarker | TimelineMarker;

interface BranchTimelineMarkers {
  marks: StoredMarker[];
  omitted: number;
  leaderSpans: OpenLeaderSpan[];
}

export class TimelineMarkerCollector implements TimelineObserver {
  private readonly branches = new Map<number, BranchTimelineMarkers>();

  onEvent(branch: Branch, event: AnyEventRecord, moment: Moment): void {
    const record = nodeStateReaderOf(moment.world).common(event);
    const violated = moment.violation !== null && moment.violation.event === record.number;
    if (!violated && !mayMark(record)) return;
    const track = this.of(branch);
    track.marks.push(...findTimelineMarkers(event, moment.world));
    if (violated) track.marks.push(violationMark(event, moment));
    if (track.marks.length > MAX_MARKS) dropMarkers(track);
    if (!moment.world.config.oneValue) updateLeaderSpans(track, record);
  }

  onFork(child: Branch, parent: Branch): void {
    const { marks, omitted, leaderSpans } = this.of(parent);
    const before = child.forkEvent;
    this.branches.set(child.id, {
      marks: marks.filter((m) => m.event < before),
      omitted,
      leaderSpans: leaderSpans
        .filter((r) => r.fromEvent < before)
        .map((r) => (r.toEvent !== null && r.toEvent < before ? r : { ...r, to: null, toEvent: null })),
    });
  }

  onBranchDeleted(branch: Branch): void {
    this.branches.delete(branch.id);
  }

  /** Returns a branch's timeline markers and leadership periods, which can be persisted and passed to `onBranchRestored`. */
  of(branch: Branch): BranchTimelineMarkers {
    let track = this.branches.get(branch.id);
    if (track === undefined) this.branches.set(branch.id, (track = { marks: [], omitted: 0, leaderSpans: [] }));
    return track;
  }

  onBranchRestored(branch: Branch, saved: unknown): void {
    this.branches.set(branch.id, saved as BranchTimelineMarkers);
  }

  /** `violation` is the branch's violation in the current notation. */
  frameOf(branch: Branch, terms: Terms, violation: Violation | null = null): Pick<RunViewModel, 'marks' | 'marksOmitted' | 'leaderSpans'> {
    const { marks, omitted, leaderSpans } = this.of(branch);
    return {
      marks: marks.map((mark) => toDisplayedMarker(mark, terms, violation)),
      marksOmitted: omitted,
      leaderSpans: leaderSpans.map(({ from, to, node, ballot }) => ({ from, to, node, ballot: formatBallot(ballot) })),
    };
  }
}

/** Kinds of node event that add a timeline marker or end a leadership period. */
const MARKER_NOTE_KINDS: ReadonlySet<NodeEvent['kind']> = new Set([
  'elected',
  'stepped-down',
  'abdicated',
  'installed',
  'configured',
  'membership',
]);

// Fast path: checks without allocating whether an event could add a timeline marker or end a leadership period.
function mayMark({ happening, notes, worldNotes }: NormalizedEventRecord): boolean {
  if (happening.kind === 'lose' || happening.kind === 'input') return true;
  for (const n of notes) if (MARKER_NOTE_KINDS.has(n.kind) || (n.kind === 'propose' && n.why !== 'new')) return true;
  return worldNotes.some((n) => n.kind === 'crashed' || n.kind === 'dropped');
}

function toDisplayedMarker(mark: StoredMarker, terms: Terms, violation: Violation | null): TimelineMarker {
  if ('subject' in mark) return wordMarker(mark, terms);
  return violation === null ? mark : { ...mark, text: describeViolation(violation) };
}

const describeViolation = ({ invariant, says }: Violation): string => `${invariantNameOf(invariant)} is violated: ${says}`;

function violationMark({ number, at, actor }: AnyEventRecord, moment: Moment): TimelineMarker {
  return { event: number, at, kind: 'violation', actor, text: describeViolation(moment.violation!) };
}

// Drops the older half of the timeline markers of the least important kind.
function dropMarkers(track: BranchTimelineMarkers): void {
  const kind = MARKER_PRIORITY.findLast((k) => track.marks.filter((m) => m.kind === k).length > 1) ?? 'lost';
  let toDrop = track.marks.filter((m) => m.kind === kind).length >> 1;
  const before = track.marks.length;
  track.marks = track.marks.filter((m) => m.kind !== kind || toDrop-- <= 0);
  track.omitted += before - track.marks.length;
}

function updateLeaderSpans(track: BranchTimelineMarkers, record: NormalizedEventRecord): void {
  const { number, at, actor, notes, worldNotes } = record;
  for (const n of worldNotes) if (n.kind === 'crashed') endLeaderSpan(track, n.node, number, at);
  for (const n of notes) {
    if (n.kind === 'elected') {
      endLeaderSpan(track, 0, number, at);
      const leaderSpan = { from: at, to: null, fromEvent: number, toEvent: null, node: actor, ballot: n.ballot };
      track.leaderSpans.push(leaderSpan);
      if (track.leaderSpans.length > MAX_LEADER_SPANS) track.leaderSpans.shift();
    } else if (endsLeadership(n)) endLeaderSpan(track, actor, number, at);
  }
}

const endsLeadership = (n: NodeEvent): boolean =>
  (n.kind === 'stepped-down' && n.was === 'leader') || n.kind === 'abdicated' || (n.kind === 'membership' && n.stage === 'handed-over');

// Ends the current leadership period if `node` is its leader. Node 0 matches any leader.
function endLeaderSpan(track: BranchTimelineMarkers, node: NodeId, event: EventNumber, at: Micros): void {
  const last = track.leaderSpans.at(-1);
  if (last === undefined || last.to !== null || (node !== 0 && last.node !== node)) return;
  track.leaderSpans[track.leaderSpans.length - 1] = { ...last, to: at, toEvent: event };
}
