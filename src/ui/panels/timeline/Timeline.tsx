// Timeline of a run: leaders, event markers, the playhead and branches. Dragging or keys seek, and the wheel zooms. React renders the
// static parts that fit the width; a paint callback moves the playhead.
import { useEffect, useMemo, useRef } from 'react';
import { scaleLinear } from 'd3-scale';
import { bookmarksOnBranchPath } from '../../state/bookmark-path.ts';
import { virtualNow } from '../../state/frame-source.ts';
import { useRunState } from '../../state/run-state.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { BookmarkFlags } from './BookmarkFlags.tsx';
import { BranchBars } from './BranchBars.tsx';
import {
  MAX_BRANCH_LANES,
  layoutBranches,
  layoutBookmarkFlags,
  layoutTimelineMarkers,
  layoutLeaderSpans,
  timelineEndTime,
} from './layout.ts';
import { NonLinearizableRange } from './NonLinearizableRange.tsx';
import { TimelineMarkers } from './TimelineMarkers.tsx';
import { TimelineTextAlternative } from './TimelineTextAlternative.tsx';
import { TimelineAxis } from './TimelineAxis.tsx';
import { visiblePlayheadX, TimelineTrack } from './TimelineTrack.tsx';
import { useTimelineZoom, type TimelineZoom } from './use-timeline-zoom.ts';
import { useElementMetrics } from '../../kit/use-width.ts';
import { useProtocolTexts } from '../../state/protocol-texts.ts';
import { ZoomButtons } from './ZoomButtons.tsx';
import './timeline.css';

export function Timeline() {
  const run = useRunState((s) => s.run);
  const box = useRef<HTMLDivElement>(null);
  const { width, rem } = useElementMetrics(box);
  const zoom = useTimelineZoom(box, width);
  const headRef = useRef<() => number | undefined>(() => undefined);
  return (
    <section className="timeline" aria-label="Time track" data-zoomed={zoom.zoomed || undefined}>
      <div className="timeline-clip">
        <div ref={box} className="timeline-box" style={{ '--lanes': run === null ? 0 : lanesOf(run) }}>
          {run !== null && width > 0 && <TimelineContent run={run} width={width} rem={rem} zoom={zoom} headRef={headRef} />}
        </div>
      </div>
      <ZoomButtons zoom={zoom} getPlayheadX={() => headRef.current()} />
      {run !== null && <TimelineTextAlternative run={run} />}
    </section>
  );
}

/** Number of branch lanes to reserve. Depends only on the branch count, so that the page does not shift while the view moves. */
const lanesOf = (run: RunViewModel): number => Math.min(MAX_BRANCH_LANES, run.branches.filter((b) => !b.current).length);

/** Width reserved for the "All branches" button to the right of the timeline's branch lanes. */
const ALL_BRANCHES_PX = 100;

interface TimelineContentProps {
  readonly run: RunViewModel;
  readonly width: number;
  readonly rem: number;
  readonly zoom: TimelineZoom;
  /** Receives a function that returns the playhead position, which the zoom buttons use as their center. */
  readonly headRef: { current: () => number | undefined };
}

function TimelineContent({ run, width, rem, zoom, headRef }: TimelineContentProps) {
  const scale = rem / 16;
  const last = run.branches.reduce((latest, b) => Math.max(latest, b.tipAt), run.tipAt);
  // If the playhead is at the branch's end, extend the timeline to the next scheduled event, or to the playhead if there is none.
  const end = useRunState((s) => timelineEndTime(Math.max(last, s.live ? (s.frame?.nextAt ?? virtualNow()) : 0)));
  const fullScale = useMemo(() => scaleLinear([0, end], [0, width]), [end, width]);
  const x = useMemo(() => zoom.transform.rescaleX(fullScale), [zoom.transform, fullScale]);
  useFollow(zoom.reveal, x, width);
  useEffect(() => {
    headRef.current = () => visiblePlayheadX(x, width);
  }, [headRef, x, width]);
  const marks = useMemo(() => layoutTimelineMarkers(run.marks, x, width, scale), [run.marks, x, width, scale]);
  const texts = useProtocolTexts();
  const leaderSpans = useMemo(
    () => layoutLeaderSpans(run.leaderSpans, run.tipAt, x, width, texts),
    [run.leaderSpans, run.tipAt, x, width, texts],
  );
  const branches = useMemo(() => layoutBranches(run.branches, x, width - ALL_BRANCHES_PX * scale, scale), [run.branches, x, width, scale]);
  const flags = useMemo(() => layoutBookmarkFlags(bookmarksOnBranchPath(run), x, width, scale), [run, x, width, scale]);
  return (
    <>
      <TimelineMarkers groups={marks} omitted={run.marksOmitted} />
      <TimelineTrack x={x} width={width} leaderSpans={leaderSpans} tipX={x(run.tipAt)} zoom={zoom} />
      <NonLinearizableRange x={x} width={width} zoom={zoom} />
      <TimelineAxis x={x} width={width} rem={rem} flags={flags} zoomed={zoom.zoomed} onSelectRange={zoom.to} />
      <BookmarkFlags groups={flags} />
      <BranchBars boxes={branches} readOnly={run.readOnly} />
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
