// Collects each branch's timeline markers and leader spans as events occur. Both are bounded: the least important markers are dropped
// first, and their number is reported.
import type { EventNumber, Micros, NodeId } from '../../base/units.ts';
import type { Branch } from '../../core/history/branch.ts';
import type { Moment } from '../../core/history/moment.ts';
import { printBallot } from '../../protocols/paxos/algorithm/ballot.ts';
import type { Note } from '../../protocols/paxos/algorithm/effects.ts';
import type { AnyRecord } from '../../core/sim/events.ts';
import { readerOf, type CommonRecord } from '../../core/sim/reader.ts';
import type { TimelineMark } from '../../core/narration/described.ts';
import { marksOf } from '../../core/narration/marks.ts';
import type { LeaderSpan } from './protocol.ts';

const MAX_MARKS = 600;
const MAX_LEADER_SPANS = 400;

/** Marker kinds, most important first. */
const ORDER: readonly TimelineMark['kind'][] = [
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

interface OpenLeaderSpan extends LeaderSpan {
  readonly fromEvent: EventNumber;
  readonly toEvent: EventNumber | null;
}

export interface BranchTrack {
  marks: TimelineMark[];
  omitted: number;
  leaderSpans: OpenLeaderSpan[];
}

const makeTrack = (): BranchTrack => ({ marks: [], omitted: 0, leaderSpans: [] });

export class Track {
  private readonly branches = new Map<number, BranchTrack>();

  onEvent(branch: Branch, event: AnyRecord, moment: Moment): void {
    const record = readerOf(moment.world).common(event);
    const violated = moment.violation !== null && moment.violation.event === record.number;
    if (!violated && !mayMark(record)) return;
    const track = this.of(branch);
    track.marks.push(...marksOf(event, moment.world));
    if (violated) track.marks.push(violationMark(record, moment));
    if (track.marks.length > MAX_MARKS) thin(track);
    follow(track, record);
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

  onGone(branch: Branch): void {
    this.branches.delete(branch.id);
  }

  /** Returns a branch's track data, which can be persisted and later passed to `restore`. */
  of(branch: Branch): BranchTrack {
    let track = this.branches.get(branch.id);
    if (track === undefined) this.branches.set(branch.id, (track = makeTrack()));
    return track;
  }

  know(branch: Branch, track: BranchTrack): void {
    this.branches.set(branch.id, track);
  }

  /** Returns a branch's track data in the form sent to the page. */
  frameOf(branch: Branch): {
    readonly marks: readonly TimelineMark[];
    readonly marksOmitted: number;
    readonly leaderSpans: readonly LeaderSpan[];
  } {
    const { marks, omitted, leaderSpans } = this.of(branch);
    return { marks, marksOmitted: omitted, leaderSpans: leaderSpans.map(({ from, to, node, ballot }) => ({ from, to, node, ballot })) };
  }
}

// Fast path: most events add no marker and end no leader span, which can be checked without allocating.
/** Note kinds that add a marker or end a leader span. */
const MARKING: ReadonlySet<string> = new Set(['lead', 'step-down', 'abdicate', 'install', 'configuration', 'membership']);

function mayMark({ happening, notes, worldNotes }: CommonRecord): boolean {
  if (happening.kind === 'lose' || happening.kind === 'input') return true;
  for (const n of notes) if (MARKING.has(n.kind) || (n.kind === 'propose' && n.why !== 'new')) return true;
  return worldNotes.some((n) => n.kind === 'crashed' || n.kind === 'dropped');
}

function violationMark({ number, at, actor }: AnyRecord, moment: Moment): TimelineMark {
  const { invariant, says } = moment.violation!;
  return { event: number, at, kind: 'violation', actor, text: `${invariant}: ${says}` };
}

// Drops the older half of the markers of the least important kind.
function thin(track: BranchTrack): void {
  const kind = ORDER.findLast((k) => track.marks.filter((m) => m.kind === k).length > 1) ?? 'lost';
  let toGo = track.marks.filter((m) => m.kind === kind).length >> 1;
  const before = track.marks.length;
  track.marks = track.marks.filter((m) => m.kind !== kind || toGo-- <= 0);
  track.omitted += before - track.marks.length;
}

function follow(track: BranchTrack, record: CommonRecord): void {
  const { number, at, actor, notes, worldNotes } = record;
  for (const n of worldNotes) if (n.kind === 'crashed') end(track, n.node, number, at);
  for (const n of notes) {
    if (n.kind === 'lead') {
      end(track, 0, number, at);
      const leaderSpan = { from: at, to: null, fromEvent: number, toEvent: null, node: actor, ballot: printBallot(n.ballot) };
      track.leaderSpans.push(leaderSpan);
      if (track.leaderSpans.length > MAX_LEADER_SPANS) track.leaderSpans.shift();
    } else if (isEnd(n)) end(track, actor, number, at);
  }
}

const isEnd = (n: Note): boolean =>
  (n.kind === 'step-down' && n.was === 'leader') || n.kind === 'abdicate' || (n.kind === 'membership' && n.stage === 'handed-over');

// Ends the open leader span if it belongs to `node`. Node 0 matches any leader.
function end(track: BranchTrack, node: NodeId, event: EventNumber, at: Micros): void {
  const last = track.leaderSpans.at(-1);
  if (last === undefined || last.to !== null || (node !== 0 && last.node !== node)) return;
  track.leaderSpans[track.leaderSpans.length - 1] = { ...last, to: at, toEvent: event };
}
