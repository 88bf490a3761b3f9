// The timeline's main bar, colored by leader, with the playhead. Acts as a slider for keyboards and screen readers.
import { pluralize, formatInteger, formatTime } from '../../../base/index.ts';
import { useLayoutEffect, useRef, useState, type KeyboardEvent, type AriaAttributes } from 'react';
import type { ScaleLinear } from 'd3-scale';
import { seekTime, stepPlayhead, stepBack, seekToBranchTip, seekToEvent } from '../../state/controls/actions.ts';
import { onPaint, virtualNow } from '../../state/engine/frame-source.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import type { LeaderSpanBox } from './layout.ts';
import { TIMELINE_ZOOM_STEP, type TimelineZoom } from './use-timeline-zoom.ts';
import { makeScrubHandlers } from '../../kit/scrub.ts';
import { LeaderBars } from './LeaderBars.tsx';

type Scale = ScaleLinear<number, number>;
type DivRef = { readonly current: HTMLDivElement | null };

export interface TimelineView {
  readonly x: Scale;
  readonly width: number;
  readonly zoom: TimelineZoom;
}

interface TimelineTrackProps extends TimelineView {
  readonly leaderSpans: readonly LeaderSpanBox[];
  /** Whether the last leader's bar extends as the run advances. False if an open question hides the later history. */
  readonly isLive: boolean;
  readonly tipX: number;
}

export function TimelineTrack({ x, width, leaderSpans, isLive, tipX, zoom }: TimelineTrackProps) {
  const slider = useRef<HTMLDivElement>(null);
  const hoverLabel = useRef<HTMLDivElement>(null);
  const end = Math.max(0, Math.min(width, tipX));
  usePlayhead(slider, x, width, end);
  const showHoverTime = useHoverTime(hoverLabel, x, tipX);
  const seek = (at: number): unknown => (at >= tipX ? seekToBranchTip() : seekTime(Math.max(0, x.invert(at))));
  return (
    <div
      ref={slider}
      className="track"
      role="slider"
      tabIndex={0}
      aria-label="Playhead"
      aria-orientation="horizontal"
      aria-describedby="track-keys"
      data-own-keys=""
      {...useSliderValues()}
      {...makeScrubHandlers(seek, showHoverTime)}
      onKeyDown={(event) => onKey(event, zoom, x, width)}
    >
      {/* `usePlayhead` sets the width of this element and of the current leader's bar, because both grow as the playhead advances. */}
      <div className="track-ground" />
      <LeaderBars spans={leaderSpans} isLive={isLive} />
      <div className="track-future" />
      <div className="track-head">
        <span className="track-knob" />
      </div>
      {/* The hover label is updated by the pointer handler, not by React. */}
      <div ref={hoverLabel} className="track-pointed mono" aria-hidden />
      <span id="track-keys" className="unseen">
        The arrow keys step one event. Page Up and Page Down move between markers. Home and End go to the start and to the latest event.
        Plus and minus zoom, and 0 shows the whole run.
      </span>
    </div>
  );
}

/** ARIA values are frozen during playback, because a screen reader would announce every change. */
function useSliderValues(): AriaAttributes {
  const now = useRunState(({ playing, frame, run }) => (playing ? '' : [frame?.event ?? 0, run?.tipEvent ?? 0, frame?.at ?? 0].join(' ')));
  const [reported, setReported] = useState('0 0 0');
  if (now !== '' && now !== reported) setReported(now);
  const [event = 0, tip = 0, at = 0] = reported.split(' ').map(Number);
  const last = Math.max(tip, event);
  return {
    'aria-valuemin': 0,
    'aria-valuemax': last,
    'aria-valuenow': event,
    'aria-valuetext': now === '' ? 'playing' : `${formatTime(at)} ms, ${formatInteger(event)} of ${pluralize(last, 'event')}`,
  };
}

/** Updates the playhead, the elements that grow with it and the overlay on future events, outside React. */
function usePlayhead(slider: DivRef, x: Scale, width: number, end: number): void {
  useLayoutEffect(
    () =>
      onPaint((_, t) => {
        const track = slider.current;
        if (track === null) return;
        const at = Math.round(x(t));
        const within = Math.max(0, Math.min(width, at));
        const grown = Math.max(end, within);
        paint(track, '.track-head', { transform: `translateX(${at}px)`, visibility: at < -1 || at > width + 1 ? 'hidden' : 'visible' });
        paint(track, '.track-future', { transform: `translateX(${within}px)`, width: `${grown - within}px` });
        paint(track, '.track-ground', { width: `${grown}px` });
        paint(track, '.track-leader[data-open]', { right: `${width - grown}px` });
      }),
    [slider, x, width, end],
  );
}

type PaintedProperty = 'transform' | 'visibility' | 'width' | 'right';

// Sets inline styles on a part of the timeline, skipping unchanged values to avoid a reflow.
function paint(track: HTMLElement, part: string, style: Partial<Record<PaintedProperty, string>>): void {
  const of = track.querySelector<HTMLElement>(part)?.style;
  if (of === undefined) return;
  for (const [name, value] of Object.entries(style) as [PaintedProperty, string][]) if (of[name] !== value) of[name] = value;
}

/** Returns a function that shows the time under the pointer. */
const useHoverTime =
  (hoverLabel: DivRef, x: Scale, tipX: number): ((at: number | null) => void) =>
  (at: number | null): void => {
    const label = hoverLabel.current;
    if (label === null) return;
    label.style.visibility = at === null || at > tipX ? 'hidden' : 'visible';
    if (at === null) return;
    const left = at > tipX / 2;
    label.style.transform = `translateX(${at}px)${left ? ' translateX(-100%)' : ''}`;
    label.dataset['side'] = left ? 'left' : 'right';
    label.textContent = `${formatTime(Math.max(0, x.invert(at)))} ms`;
  };

/** Zooming is centered on the playhead if the playhead is visible. */
function onKey(event: KeyboardEvent, zoom: TimelineZoom, x: Scale, width: number): void {
  const actions: Readonly<Record<string, () => unknown>> = {
    ArrowRight: () => stepPlayhead('event', 1),
    ArrowUp: () => stepPlayhead('event', 1),
    ArrowLeft: stepBack,
    ArrowDown: stepBack,
    PageUp: () => seekToMarker(1),
    PageDown: () => seekToMarker(-1),
    Home: () => seekToEvent(0),
    End: seekToBranchTip,
    '+': () => zoom.by(TIMELINE_ZOOM_STEP, visiblePlayheadX(x, width)),
    '-': () => zoom.by(1 / TIMELINE_ZOOM_STEP, visiblePlayheadX(x, width)),
    '0': zoom.reset,
  };
  const action = actions[event.key === '=' ? '+' : event.key];
  if (action === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  action();
}

/** X coordinate of the playhead, or undefined if it is out of view. */
export function visiblePlayheadX(x: Scale, width: number): number | undefined {
  const head = x(virtualNow());
  return head >= 0 && head <= width ? head : undefined;
}

function seekToMarker(direction: 1 | -1): void {
  const { run, frame } = useRunState.getState();
  if (run === null || frame === null) return;
  const here = frame.event - 1;
  const mark = direction === 1 ? run.marks.find((m) => m.event > here) : run.marks.findLast((m) => m.event < here);
  if (mark !== undefined) void seekToEvent(mark.event + 1);
}
