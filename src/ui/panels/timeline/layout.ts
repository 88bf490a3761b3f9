// Pure layout functions for the timeline: leadership periods, non-overlapping event markers and branch lanes.
import { leadershipColorIndex } from '../../../core/view/labels.ts';
import { nodeName, type Micros, type Terms } from '../../../base/index.ts';
import type { TimelineMarker } from '../../../core/narration/described-event.ts';
import type { BookmarkViewModel, BranchViewModel, LeaderSpan } from '../../../runtime/host/protocol.ts';
import { TIMELINE_MARKER_KINDS } from '../../../core/view/symbols.ts';

export type TimeToPixels = (at: Micros) => number;

/** The timeline's end is rounded up to one of these values times a power of ten, so that playback rarely changes the scale. */
const NICE_STEPS = [1, 1.25, 1.6, 2, 2.5, 3.2, 4, 5, 6.4, 8, 10] as const;
const MIN_TRACK_MICROS: Micros = 500_000;

export function timelineEndTime(tip: Micros): Micros {
  const minimum = Math.max(MIN_TRACK_MICROS, tip * 1.015);
  const decade = 10 ** Math.floor(Math.log10(minimum));
  return decade * NICE_STEPS.find((n) => n * decade >= minimum)!;
}

export interface LeaderSpanBox {
  readonly from: Micros;
  /** Whether the leadership is ongoing, and so extends to the end of the run. */
  readonly isOngoing: boolean;
  readonly x: number;
  readonly width: number;
  readonly node: number;
  readonly colorIndex: number;
  /** Text drawn on the leadership period's bar, or '' if no label fits. */
  readonly label: string;
  readonly title: string;
}

const LABEL_LONG_PX = 96;
const LABEL_SHORT_PX = 24;

/** Lays out leadership periods, clipped to [0, width]. Finished periods narrower than a pixel are omitted. */
export function layoutLeaderSpans(
  leaderSpans: readonly LeaderSpan[],
  tip: Micros,
  x: TimeToPixels,
  width: number,
  t: Terms,
): readonly LeaderSpanBox[] {
  const boxes: LeaderSpanBox[] = [];
  for (const { from, to, node, ballot } of leaderSpans) {
    const left = Math.max(0, x(from));
    const right = Math.min(width, x(Math.min(to ?? tip, tip)));
    if ((right - left < 1 && to !== null) || left >= width) continue;
    const room = right - left;
    const label = room >= LABEL_LONG_PX ? `${nodeName(node)} leads ${ballot}` : room >= LABEL_SHORT_PX ? nodeName(node) : '';
    const title = `${nodeName(node)} leads ${t.ballotPreposition} ${t.nameBallot(ballot)}`;
    boxes.push({
      from,
      isOngoing: to === null,
      x: left,
      width: room,
      node,
      colorIndex: leadershipColorIndex({ node, ballot }),
      label,
      title,
    });
  }
  return boxes;
}

export interface TimelineMarkerGroup {
  readonly x: number;
  /** The most important timeline marker, which represents its group of overlapping markers. */
  readonly mark: TimelineMarker;
  readonly marks: readonly TimelineMarker[];
}

const MARK_GAP_PX = 17;
const COUNTED_GAP_PX = 40;

/** Positions the timeline's event markers, merging those that would overlap into one group. */
export function layoutTimelineMarkers(
  marks: readonly TimelineMarker[],
  x: TimeToPixels,
  width: number,
  scale = 1,
): readonly TimelineMarkerGroup[] {
  const groups: { x: number; mark: TimelineMarker; marks: TimelineMarker[] }[] = [];
  for (const mark of marks) {
    const at = x(mark.at);
    if (at < -MARK_GAP_PX || at > width + MARK_GAP_PX) continue;
    const last = groups.at(-1);
    const gap = (last !== undefined && last.marks.length > 1 ? COUNTED_GAP_PX : MARK_GAP_PX) * scale;
    if (last === undefined || at - last.x >= gap) groups.push({ x: at, mark, marks: [mark] });
    else {
      last.marks.push(mark);
      // Position the group at its most important timeline marker.
      if (rank(mark) < rank(last.mark)) Object.assign(last, { x: at, mark });
    }
  }
  return groups;
}

/** An election marker has the color of the leadership period that it belongs to. */
export function markerColorIndex({ actor, at }: TimelineMarker, leaderSpans: readonly LeaderSpan[]): number {
  const span = leaderSpans.findLast(({ node, from }) => node === actor && from <= at);
  return span === undefined ? actor : leadershipColorIndex(span);
}

const rank = (mark: TimelineMarker): number => TIMELINE_MARKER_KINDS.indexOf(mark.kind);

export interface BookmarkFlagGroup {
  readonly x: number;
  readonly bookmarks: readonly BookmarkViewModel[];
}

const FLAG_GAP_PX = 11;

/** Positions bookmarks, merging those that would overlap into one group. */
export function layoutBookmarkFlags(
  bookmarks: readonly BookmarkViewModel[],
  x: TimeToPixels,
  width: number,
  scale = 1,
): readonly BookmarkFlagGroup[] {
  const groups: { x: number; bookmarks: BookmarkViewModel[] }[] = [];
  for (const b of bookmarks) {
    const at = x(b.at);
    if (at < 0 || at > width) continue;
    const last = groups.at(-1);
    if (last !== undefined && at - last.x < FLAG_GAP_PX * scale) last.bookmarks.push(b);
    else groups.push({ x: at, bookmarks: [b] });
  }
  return groups;
}

/** Whether a bookmark icon overlaps the time label at x coordinate `left`. */
export const isTickCoveredByBookmark = (left: number, flags: readonly BookmarkFlagGroup[], scale: number): boolean =>
  flags.some((f) => f.x > left - 3 * scale && f.x < left + TICK_LABEL_PX * scale);
const TICK_LABEL_PX = 52;

/** Returns the descriptions of the first few timeline markers in a group, plus a count of the rest. */
export function describeTimelineMarkers(group: TimelineMarkerGroup): readonly string[] {
  const MAX_SHOWN = 5;
  const texts = group.marks.slice(0, MAX_SHOWN).map((m) => m.text);
  return group.marks.length > MAX_SHOWN ? [...texts, `and ${group.marks.length - MAX_SHOWN} more`] : texts;
}

export interface BranchBarLayout {
  readonly branch: BranchViewModel;
  readonly divergesAtMicros: Micros;
  readonly x: number;
  readonly width: number;
  readonly lane: number;
}

/** Maximum branch lanes drawn. Further branches appear only in the branch list. */
export const MAX_BRANCH_LANES = 3;
const BRANCH_LABEL_PX = 150;
const BRANCH_MIN_PX = 14;
const BRANCH_GAP_PX = 12;

export function findDivergenceTime(branches: readonly BranchViewModel[], branch: BranchViewModel): Micros {
  const current = branches.find((b) => b.current);
  if (current === undefined) return branch.forkAt;
  const theirs = ancestryOf(branches, branch);
  const ours = ancestryOf(branches, current);
  const common = theirs.findLastIndex((b, i) => b.id === ours[i]?.id);
  // Find where each of the two branches leaves their last common ancestor. A branch that is itself the ancestor has no such fork.
  const forks = [theirs[common + 1], ours[common + 1]].filter((b) => b !== undefined).map((b) => b.forkAt);
  return forks.length === 0 ? branch.forkAt : Math.min(...forks);
}

/** A branch and its ancestors, root first. */
function ancestryOf(branches: readonly BranchViewModel[], branch: BranchViewModel): readonly BranchViewModel[] {
  const line = [branch];
  while (line.length <= branches.length) {
    const parent = branches.find((b) => b.id === line[0]!.parent);
    if (parent === undefined) break;
    line.unshift(parent);
  }
  return line;
}

/** Assigns all branches except the current one to non-overlapping lanes. Each bar starts where it diverges from the current branch. */
export function layoutBranches(
  branches: readonly BranchViewModel[],
  x: TimeToPixels,
  width: number,
  scale = 1,
): readonly BranchBarLayout[] {
  const laneEnds: number[] = [];
  const boxes: BranchBarLayout[] = [];
  const room = BRANCH_LABEL_PX * scale;
  const others = branches.filter((b) => !b.current).map((branch) => ({ branch, divergesAtMicros: findDivergenceTime(branches, branch) }));
  for (const { branch, divergesAtMicros } of others.sort((a, b) => a.divergesAtMicros - b.divergesAtMicros || a.branch.id - b.branch.id)) {
    const left = Math.min(Math.max(0, x(divergesAtMicros)), Math.max(0, width - room));
    const minimum = left + BRANCH_MIN_PX * scale;
    // The branch name is drawn after its bar, so shorten a long bar to leave room for the name.
    const right = Math.max(minimum, Math.min(Math.max(minimum, width - room), x(branch.tipAt)));
    const free = laneEnds.findIndex((end) => end <= left);
    const lane = free === -1 ? laneEnds.length : free;
    laneEnds[lane] = right + room + BRANCH_GAP_PX;
    boxes.push({ branch, divergesAtMicros, x: left, width: right - left, lane });
  }
  return boxes;
}
