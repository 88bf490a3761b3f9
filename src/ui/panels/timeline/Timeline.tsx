// Timeline of a run: leaders, event markers, the playhead and branches. Dragging or keys scrub, and the wheel zooms. React renders the
// static parts, limited to what the width can show; a painter moves the playhead.
import { useEffect, useMemo, useRef } from 'react';
import { scaleLinear } from 'd3-scale';
import { bookmarksOnWay } from '../../state/bookmarks-on-way.ts';
import { virtualNow } from '../../state/frame-source.ts';
import { useRunState } from '../../state/run-state.ts';
import type { RunFrame } from '../../../runtime/host/protocol.ts';
import { BookmarkFlags } from './BookmarkFlags.tsx';
import { Branches } from './Branches.tsx';
import { MAX_LANES, layoutBranches, layoutFlags, layoutMarks, layoutLeaderSpans, trackEnd } from './layout.ts';
import { JudgedWindow } from './JudgedWindow.tsx';
import { Marks } from './Marks.tsx';
import { TextTwin } from './TextTwin.tsx';
import { Ticks } from './Ticks.tsx';
import { headWithin, Track } from './Track.tsx';
import { useZoom, type Zoom } from './use-zoom.ts';
import { useWidth } from '../../kit/use-width.ts';
import { ZoomButtons } from './ZoomButtons.tsx';
import './timeline.css';

export function Timeline() {
  const run = useRunState((s) => s.run);
  const box = useRef<HTMLDivElement>(null);
  const { width, rem } = useWidth(box);
  const zoom = useZoom(box, width);
  const headRef = useRef<() => number | undefined>(() => undefined);
  return (
    <section className="timeline" aria-label="Time track" data-zoomed={zoom.zoomed || undefined}>
      <div className="timeline-clip">
        <div ref={box} className="timeline-box" style={{ '--lanes': run === null ? 0 : lanesOf(run) }}>
          {run !== null && width > 0 && <Picture run={run} width={width} rem={rem} zoom={zoom} headRef={headRef} />}
        </div>
      </div>
      <ZoomButtons zoom={zoom} head={() => headRef.current()} />
      {run !== null && <TextTwin run={run} />}
    </section>
  );
}

/** Number of branch lanes to reserve. Depends only on the branch count, so that the page does not shift while the view moves. */
const lanesOf = (run: RunFrame): number => Math.min(MAX_LANES, run.branches.filter((b) => !b.current).length);

/** Width reserved for the "All branches" button at the right end of the lanes. */
const ALL_BRANCHES_PX = 100;

interface PictureProps {
  readonly run: RunFrame;
  readonly width: number;
  readonly rem: number;
  readonly zoom: Zoom;
  /** Receives a function that returns the playhead position, which the zoom buttons use as their center. */
  readonly headRef: { current: () => number | undefined };
}

function Picture({ run, width, rem, zoom, headRef }: PictureProps) {
  const scale = rem / 16;
  const last = run.branches.reduce((latest, b) => Math.max(latest, b.tipAt), run.tipAt);
  // Between events the playhead is already moving toward the next one. If no event is due, time may have passed since the last.
  const end = useRunState((s) => trackEnd(Math.max(last, s.live ? (s.frame?.nextAt ?? virtualNow()) : 0)));
  const whole = useMemo(() => scaleLinear([0, end], [0, width]), [end, width]);
  const x = useMemo(() => zoom.transform.rescaleX(whole), [zoom.transform, whole]);
  useFollow(zoom.reveal, x, width);
  useEffect(() => {
    headRef.current = () => headWithin(x, width);
  }, [headRef, x, width]);
  const marks = useMemo(() => layoutMarks(run.marks, x, width, scale), [run.marks, x, width, scale]);
  const leaderSpans = useMemo(() => layoutLeaderSpans(run.leaderSpans, run.tipAt, x, width), [run.leaderSpans, run.tipAt, x, width]);
  const branches = useMemo(() => layoutBranches(run.branches, x, width - ALL_BRANCHES_PX * scale, scale), [run.branches, x, width, scale]);
  const flags = useMemo(() => layoutFlags(bookmarksOnWay(run), x, width, scale), [run, x, width, scale]);
  return (
    <>
      <Marks groups={marks} omitted={run.marksOmitted} />
      <Track x={x} width={width} leaderSpans={leaderSpans} tipX={x(run.tipAt)} zoom={zoom} />
      <JudgedWindow x={x} width={width} zoom={zoom} />
      <Ticks x={x} width={width} rem={rem} flags={flags} zoomed={zoom.zoomed} onStretch={zoom.to} />
      <BookmarkFlags groups={flags} />
      <Branches boxes={branches} readOnly={run.readOnly} />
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
