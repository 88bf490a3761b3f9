// Timeline of a run: leaders, event markers, the playhead and branches. Dragging or keys seek, and the wheel zooms. React renders the
// static parts that fit the width; a paint callback moves the playhead.
import { Maximize2, ZoomIn, ZoomOut, CornerDownLeft, Ellipsis, GitCompareArrows, Pencil, Trash2 } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { scaleLinear } from 'd3-scale';
import { useRunState } from '../../state/engine/run-state.ts';
import { virtualNow } from '../../state/engine/frame-source.ts';
import type { RunViewModel, BranchViewModel } from '../../../runtime/host/protocol.ts';
import { formatTime, formatInteger, nodeName, pluralize, type Terms } from '../../../base/index.ts';
import { goToBookmark } from '../../state/playback/step-playback.ts';
import { Tooltip } from '../../kit/Tooltip.tsx';
import {
  describeTimelineMarkers,
  layoutBookmarkFlags,
  layoutBranches,
  layoutLeaderSpans,
  layoutTimelineMarkers,
  markerColorIndex,
  MAX_BRANCH_LANES,
  timelineEndTime,
  type BookmarkFlagGroup,
  type TimelineMarkerGroup,
  type BranchBarLayout,
} from './layout.ts';
import { useLinearizabilityCheck, nonlinearizableWindowFor } from '../../state/engine/history-check.ts';
import { operationTimeRange } from '../checks/history-report.ts';
import { seekToEvent, removeBranch, renameBranch, switchBranch } from '../../state/controls/actions.ts';
import { TimelineMarkerIcon } from './marker-icons.tsx';
import { TimelineAxis } from './TimelineAxis.tsx';
import { TimelineTrack, visiblePlayheadX, type TimelineView } from './TimelineTrack.tsx';
import { useTimelineZoom, TIMELINE_ZOOM_STEP } from './use-timeline-zoom.ts';
import { useVisibleHistory, type VisibleHistory } from './visible-history.ts';
import { useElementMetrics } from '../../kit/observe-size.ts';
import { ToolButton } from '../../kit/Button.tsx';
import './timeline.css';
import { Menu, type MenuItem } from '../../kit/Menu.tsx';
import { RenameField } from './RenameField.tsx';
import { runCommand } from '../../state/controls/commands.ts';
import { currentMode, useTerms, currentTerms } from '../../state/engine/run-mode.ts';
import { usePermission } from '../../state/page/permissions.ts';

/** An icon above the timeline that marks notable events. Hovering describes them, and clicking seeks to the most important one. */
function MarkButton({ group }: { readonly group: TimelineMarkerGroup }) {
  const { mark, marks, x } = group;
  const colorIndex = useRunState((s) => markerColorIndex(mark, s.run?.leaderSpans ?? []));
  const text = `${formatTime(mark.at)} ms · ${describeTimelineMarkers(group).join('; ')}`;
  return (
    <Tooltip text={text}>
      {/* Not in the tab order: the timeline has keys for stepping between event markers, and its text alternative lists them. */}
      <button
        type="button"
        className="mark"
        tabIndex={-1}
        style={{ left: `max(0.5625rem, ${x}px)` }}
        aria-label={text}
        onClick={() => void seekToEvent(mark.event + 1)}
      >
        <TimelineMarkerIcon kind={mark.kind} node={colorIndex} />
        {marks.length > 1 && <span className="mark-count">+{marks.length - 1}</span>}
      </button>
    </Tooltip>
  );
}

/** Timeline zoom buttons, for users without a mouse wheel. */
function ZoomButtons({ zoom, x, width }: TimelineView) {
  return (
    <div className="timeline-zoom" role="group" aria-label="Timeline zoom">
      <ToolButton
        icon={ZoomOut}
        label="Zoom out the timeline"
        tooltip="Zoom out"
        disabled={!zoom.zoomed}
        onClick={() => zoom.by(1 / TIMELINE_ZOOM_STEP, visiblePlayheadX(x, width))}
      />
      <ToolButton
        icon={ZoomIn}
        label="Zoom in the timeline"
        tooltip="Zoom in (or drag along the time axis)"
        onClick={() => zoom.by(TIMELINE_ZOOM_STEP, visiblePlayheadX(x, width))}
      />
      <ToolButton icon={Maximize2} label="Whole run" tooltip="Show the whole run" disabled={!zoom.zoomed} onClick={zoom.reset} />
    </div>
  );
}

/** A line with a ribbon below. Hovering shows the titles of its bookmarks, and clicking seeks to the first. */
function BookmarkFlag({ x: left, bookmarks }: BookmarkFlagGroup) {
  const text = bookmarks.map((b) => `${formatTime(b.at)} ms · ${b.title}`).join('; ');
  return (
    <Tooltip text={text}>
      {/* Not in the tab order: J and Shift+J step through bookmarks, and the drawer lists them. */}
      <button
        type="button"
        className="bookmark-flag"
        tabIndex={-1}
        style={{ left }}
        aria-label={`Lecture step: ${text}`}
        onClick={() => void goToBookmark(bookmarks[0]!)}
      >
        <svg viewBox="0 0 10 12" aria-hidden>
          <path d="M1 0 H9 V12 L5 8.500 L1 12 Z" />
        </svg>
      </button>
    </Tooltip>
  );
}

/** Highlights the time range of a non-linearizable part of the client history, if one was found, and zooms to it on request. */
function NonLinearizableRange({ x, width, zoom }: TimelineView) {
  const run = useRunState((s) => s.run);
  const checkState = useLinearizabilityCheck();
  const window = nonlinearizableWindowFor(checkState, run);
  const shown = useRef(checkState.revealCount);
  const span = window === null ? null : operationTimeRange(window);
  useEffect(() => {
    if (shown.current === checkState.revealCount) return;
    shown.current = checkState.revealCount;
    if (span !== null) zoom.to(x(span.from), x(span.until));
  }, [checkState.revealCount, span, x, zoom]);
  if (span === null) return null;
  const left = Math.max(-4, x(span.from));
  const right = Math.min(width + 4, x(span.until));
  if (right <= left) return null;
  return <div className="track-window" style={{ left, width: right - left }} role="img" aria-label="Not linearizable here" />;
}

export function Timeline() {
  const run = useRunState((s) => s.run);
  const box = useRef<HTMLDivElement>(null);
  const { width, rem } = useElementMetrics(box);
  const zoom = useTimelineZoom(box, width);
  const last = run?.branches.reduce((latest, b) => Math.max(latest, b.tipAt), run.tipAt) ?? 0;
  // If the playhead is at the branch's end, extend the timeline to the next scheduled event, or to the playhead if there is none.
  const end = useRunState((s) => timelineEndTime(Math.max(last, s.live ? (s.frame?.nextAt ?? virtualNow()) : 0)));
  const x = useMemo(() => zoom.transform.rescaleX(scaleLinear([0, end], [0, width])), [zoom.transform, end, width]);
  return (
    <section className="timeline" aria-label="Timeline" data-zoomed={zoom.zoomed || undefined}>
      <div className="timeline-clip">
        <div ref={box} className="timeline-box" style={{ '--lanes': run === null ? 0 : lanesOf(run) }}>
          {run !== null && width > 0 && <TimelineContent run={run} width={width} rem={rem} zoom={zoom} x={x} />}
        </div>
      </div>
      <ZoomButtons zoom={zoom} x={x} width={width} />
      {run !== null && <TimelineTextAlternative run={run} />}
    </section>
  );
}

/** Number of branch lanes to reserve. Depends only on the branch count, so that the page does not shift while the view moves. */
const lanesOf = (run: RunViewModel): number => Math.min(MAX_BRANCH_LANES, run.branches.filter((b) => !b.current).length);

/** Width reserved for the "All branches" button to the right of the timeline's branch lanes. */
const ALL_BRANCHES_PX = 100;

function TimelineContent({ run, width, rem, zoom, x }: TimelineView & { readonly run: RunViewModel; readonly rem: number }) {
  const scale = rem / 16;
  useFollow(zoom.reveal, x, width);
  const history = useVisibleHistory(run);
  const marks = useMemo(() => layoutTimelineMarkers(history.marks, x, width, scale), [history.marks, x, width, scale]);
  const texts = useTerms();
  const leaderSpans = useMemo(
    () => layoutLeaderSpans(history.leaderSpans, history.endsAt ?? run.tipAt, x, width, texts),
    [history.leaderSpans, history.endsAt, run.tipAt, x, width, texts],
  );
  const branches = useMemo(() => layoutBranches(run.branches, x, width - ALL_BRANCHES_PX * scale, scale), [run.branches, x, width, scale]);
  const flags = layoutBookmarkFlags(history.bookmarks, x, width, scale);
  return (
    <>
      <div className="marks">
        {marks.map((group) => (
          <MarkButton key={group.mark.event} group={group} />
        ))}
        {run.marksOmitted > 0 && <span className="marks-omitted">{formatInteger(run.marksOmitted)} markers hidden</span>}
      </div>
      <TimelineTrack x={x} width={width} leaderSpans={leaderSpans} isLive={history.endsAt === undefined} tipX={x(run.tipAt)} zoom={zoom} />
      <NonLinearizableRange x={x} width={width} zoom={zoom} />
      <TimelineAxis x={x} width={width} rem={rem} flags={flags} zoom={zoom} />
      {flags.map((flag) => (
        <BookmarkFlag key={flag.bookmarks[0]!.event} {...flag} />
      ))}
      <BranchBars boxes={branches} />
    </>
  );
}

/** During playback in a zoomed view, scrolls by a page when the playhead leaves the view. */
function useFollow(reveal: (from: number) => void, x: (at: number) => number, width: number): void {
  const at = useRunState((s) => (s.playing ? (s.frame?.at ?? null) : null));
  useEffect(() => {
    if (at !== null && width > 0 && (x(at) > width || x(at) < 0)) reveal(x(at));
  }, [at, width, x, reveal]);
}

/** Maximum number of leadership periods, and of timeline markers, listed for screen readers. */
const MAX_LISTED = 20;

function TimelineTextAlternative({ run }: { readonly run: RunViewModel }) {
  const history = useVisibleHistory(run);
  return (
    <div className="unseen">
      <h2>Timeline description</h2>
      {currentMode().hasLeader && <p>{describeLeaderSpans(history, currentTerms())}</p>}
      <p>{describeBookmarks(history)}</p>
      <ol>
        {history.marks.slice(-MAX_LISTED).map((m) => (
          <li key={`${m.event} ${m.kind} ${m.text}`}>
            {formatTime(m.at)} ms: {m.text}
          </li>
        ))}
      </ol>
    </div>
  );
}

const describeBookmarks = ({ bookmarks }: VisibleHistory): string =>
  bookmarks.map((b) => `Lecture step at ${formatTime(b.at)} ms: ${b.title}.`).join(' ');

/** Describes the most recent leadership periods, one sentence each. */
export function describeLeaderSpans({ leaderSpans }: Pick<RunViewModel, 'leaderSpans'>, t: Terms): string {
  if (leaderSpans.length === 0) return 'No leader has been elected yet.';
  const sentences = leaderSpans
    .slice(-MAX_LISTED)
    .map(
      (r) =>
        `${nodeName(r.node)} led ${t.ballotPreposition} ${t.nameBallot(r.ballot)} from ${formatTime(r.from)} ms ${r.to === null ? 'and still leads' : `to ${formatTime(r.to)} ms`}.`,
    );
  const omitted = leaderSpans.length - sentences.length;
  return `${omitted > 0 ? `${omitted} earlier leaders are not listed. ` : ''}${sentences.join(' ')}`;
}

/**
 * Draws each other branch as a bar below the track, from its fork point to its tip. Clicking switches to it. Branches without a lane appear
 * only in the branch tree.
 */
function BranchBars({ boxes }: { readonly boxes: readonly BranchBarLayout[] }) {
  const drawn = boxes.filter((b) => b.lane < MAX_BRANCH_LANES);
  if (boxes.length === 0) return null;
  return (
    <div className="branches">
      <ul aria-label="Branches">
        {drawn.map((box) => (
          <BranchBar key={box.branch.id} box={box} />
        ))}
      </ul>
      <Tooltip text="Browse, rename and compare branches" keys="branches">
        <button type="button" className="branches-rest" onClick={() => runCommand('branches')}>
          All {formatInteger(boxes.length + 1)} branches
        </button>
      </Tooltip>
    </div>
  );
}

/** Describes where a branch forks and how many events it has. */
const describeBranch = ({ branch, divergesAtMicros }: BranchBarLayout): string =>
  `“${branch.name}” forks at ${formatTime(divergesAtMicros)} ms and ends after ${pluralize(branch.tipEvent, 'event')}.`;

function BranchBar({ box }: { readonly box: BranchBarLayout }) {
  const mayEditRun = usePermission('mayEditRun');
  const { branch, x, width, lane } = box;
  const [renaming, setRenaming] = useState(false);
  const rename = (name: string | null): void => {
    setRenaming(false);
    if (name !== null) void renameBranch(branch.id, name);
  };
  return (
    <li className="branch" style={{ left: x, '--lane': lane }}>
      {renaming ? (
        <RenameField name={branch.name} onDone={rename} />
      ) : (
        <>
          <Tooltip text={`${describeBranch(box)} Click to switch to it.`}>
            <button
              type="button"
              className="branch-bar"
              aria-label={`Switch to the branch “${branch.name}”`}
              onClick={() => void switchBranch(branch.id)}
            >
              <span className="branch-line" style={{ width }} />
              <span className="branch-name">{branch.name}</span>
            </button>
          </Tooltip>
          {mayEditRun && <BranchMenu branch={branch} onRename={() => setRenaming(true)} />}
        </>
      )}
    </li>
  );
}

function BranchMenu({ branch, onRename }: { readonly branch: BranchViewModel; readonly onRename: () => void }) {
  const items: readonly MenuItem[] = [
    { label: 'Switch to this branch', icon: CornerDownLeft, run: () => void switchBranch(branch.id) },
    { label: 'Rename', icon: Pencil, run: onRename },
    { label: 'Compare with the current branch', icon: GitCompareArrows, run: () => runCommand('compareBranches', branch.id) },
    'line',
    {
      label: 'Delete',
      sentence: 'Also deletes the branches that fork from it.',
      icon: Trash2,
      look: 'danger',
      run: () => void removeBranch(branch.id),
    },
  ];
  return (
    <Menu items={items}>
      <button type="button" className="branch-more" aria-label={`Actions for “${branch.name}”`}>
        <Ellipsis className="kit-icon" aria-hidden />
      </button>
    </Menu>
  );
}
