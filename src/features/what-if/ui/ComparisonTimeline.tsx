// Timeline for two runs: stacked tracks with leaders, event markers and the first difference, and one shared playhead.
import { useEffect, useLayoutEffect, useRef } from 'react';
import { Flag, Pause, Play, SkipBack, StepBack, StepForward } from 'lucide-react';
import { formatTime, type Micros } from '../../../base/index.ts';
import {
  seekBothRuns,
  setDualPlaybackSpeed,
  dualFrameSources,
  stepBothRuns,
  toggleDualPlayback,
  useDualPlayback,
} from '../state/dual-playback.ts';
import type { WhatIfTimelineData, WhatIfViewModel } from '../job/what-if-types.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { formatSpeed } from '../../../ui/kit/format.ts';
import { Menu } from '../../../ui/kit/Menu.tsx';
import { Tooltip } from '../../../ui/kit/Tooltip.tsx';
import { useElementMetrics } from '../../../ui/kit/observe-size.ts';
import { useLayoutMode } from '../../../ui/kit/layout-mode.ts';
import { layoutTimelineMarkers, layoutLeaderSpans, describeTimelineMarkers, markerColorIndex } from '../../../ui/panels/timeline/layout.ts';
import type { TimeToPixels } from '../../../ui/panels/timeline/layout.ts';
import { TimelineMarkerIcon } from '../../../ui/panels/timeline/marker-icons.tsx';
import { describeSpeed, PLAYBACK_SPEEDS } from '../../../ui/panels/transport/SpeedControls.tsx';
import type { ProtocolUiStrings } from '../../../core/narration/protocol-texts.ts';
import { makeScrubHandlers } from '../../../ui/kit/scrub.ts';
import { LeaderBars } from '../../../ui/panels/timeline/LeaderBars.tsx';
import '../../../ui/panels/timeline/timeline.css';
import '../../../ui/panels/transport/transport.css';

type Difference = WhatIfViewModel['difference'];

interface ComparisonTimelineProps extends Pick<WhatIfViewModel, 'sides' | 'until' | 'difference'> {
  /** Protocol-specific UI text for each of the two runs. */
  readonly texts: readonly [ProtocolUiStrings, ProtocolUiStrings];
}

export function ComparisonTimeline({ sides, until, difference, texts }: ComparisonTimelineProps) {
  return (
    <>
      <section className="two-tracks" aria-label="Timeline of both runs">
        <Controls difference={difference} />
        <Tracks texts={texts} sides={sides} until={until} difference={difference} />
      </section>
      {difference !== null && (
        <p className="two-tracks-difference">
          <Flag className="kit-icon" aria-hidden />
          First difference. {difference.says}
        </p>
      )}
    </>
  );
}

function Controls({ difference }: { readonly difference: Difference }) {
  const playing = useDualPlayback((s) => s.playing);
  const speed = useDualPlayback((s) => s.speed);
  return (
    <div className="transport" role="group" aria-label="Timeline of both runs">
      <IconButton icon={SkipBack} label="Rewind both runs" onClick={() => seekBothRuns(0)} />
      <IconButton icon={StepBack} label="Step both runs back" onClick={() => stepBothRuns(-1)} />
      <button type="button" className="transport-play" aria-label={playing ? 'Pause both' : 'Play both'} onClick={toggleDualPlayback}>
        {playing ? <Pause aria-hidden /> : <Play aria-hidden />}
      </button>
      <IconButton icon={StepForward} label="Step both runs forward" onClick={() => stepBothRuns(1)} />
      {difference !== null && <SeekDifferenceButton at={difference.at} />}
      <Menu
        items={[
          { heading: 'Simulated time per second' },
          ...PLAYBACK_SPEEDS.map((s) => ({ label: formatSpeed(s), checked: s === speed, run: () => setDualPlaybackSpeed(s) })),
        ]}
      >
        <Button className="mono" aria-label={`Speed ${formatSpeed(speed)}. ${describeSpeed(speed)}`}>
          {formatSpeed(speed)}
        </Button>
      </Menu>
      <span className="kit-spacer" />
      <span className="clock-time mono">
        <Time /> <span className="clock-unit">ms</span>
      </span>
    </div>
  );
}

function SeekDifferenceButton({ at }: { readonly at: Micros }) {
  const phone = useLayoutMode() === 'phone';
  const go = (): void => seekBothRuns(at);
  if (phone) return <IconButton icon={Flag} label="First difference" onClick={go} />;
  return (
    <Button icon={Flag} onClick={go}>
      First difference
    </Button>
  );
}

/** Shows the playhead time. The text is set directly on each animation frame, bypassing React. */
function Time() {
  const ref = useRef<HTMLSpanElement>(null);
  useLayoutEffect(
    () =>
      dualFrameSources[0].onPaint((_, t) => {
        if (ref.current !== null) ref.current.textContent = formatTime(t);
      }),
    [],
  );
  return <span ref={ref} data-testid="time-of-both" />;
}

function Tracks({ sides, until, difference, texts }: ComparisonTimelineProps) {
  const box = useRef<HTMLDivElement>(null);
  const playhead = useRef<HTMLDivElement>(null);
  const { width, rem } = useElementMetrics(box);
  useEffect(() => {
    // The focused "Compare" button has just unmounted. Take focus so that the playback keys control both runs.
    if (document.activeElement === document.body || document.activeElement?.role === 'dialog') box.current?.focus({ preventScroll: true });
  }, []);
  // Frozen during playback, because a screen reader would announce every change.
  const at = useDualPlayback((s) => (s.playing ? null : s.at));
  const x: TimeToPixels = (time) => (time / Math.max(1, until)) * width;
  useLayoutEffect(
    () =>
      dualFrameSources[0].onPaint((_, t) => {
        if (playhead.current !== null) playhead.current.style.transform = `translateX(${Math.round((t / Math.max(1, until)) * width)}px)`;
      }),
    [until, width],
  );
  return (
    <div className="two-tracks-named">
      <span>This run</span>
      <span>Other run</span>
      <div
        ref={box}
        className="two-tracks-box"
        role="slider"
        tabIndex={0}
        aria-label="Playhead of both runs"
        aria-valuemin={0}
        aria-valuemax={until}
        aria-valuenow={at ?? 0}
        aria-valuetext={at === null ? 'playing' : `${formatTime(at)} ms`}
        {...makeScrubHandlers((offset) => seekBothRuns((offset / Math.max(1, width)) * until))}
      >
        {sides.map((side, i) => (
          <Lane key={i} side={side} texts={texts[i]!} differsAt={difference?.each[i] ?? null} x={x} width={width} scale={rem / 16} />
        ))}
        <div ref={playhead} className="two-tracks-head" />
      </div>
    </div>
  );
}

interface LaneProps {
  readonly side: WhatIfTimelineData;
  readonly texts: ProtocolUiStrings;
  /** Time in this run at which it first differs from the other run. */
  readonly differsAt: Micros | null;
  readonly x: TimeToPixels;
  readonly width: number;
  readonly scale: number;
}

function Lane({ side, texts, differsAt, x, width, scale }: LaneProps) {
  return (
    <div className="two-tracks-lane">
      {differsAt !== null && <div className="two-tracks-mark" style={{ left: x(differsAt) }} />}
      <div className="two-tracks-marks">
        {layoutTimelineMarkers(side.marks, x, width, scale).map((group) => (
          <Tooltip key={group.mark.event} text={`${formatTime(group.mark.at)} ms · ${describeTimelineMarkers(group).join('; ')}`}>
            <span className="mark" style={{ left: `max(0.5625rem, ${group.x}px)` }}>
              <TimelineMarkerIcon kind={group.mark.kind} node={markerColorIndex(group.mark, side.leaderSpans)} />
              {group.marks.length > 1 && <span className="mark-count">+{group.marks.length - 1}</span>}
            </span>
          </Tooltip>
        ))}
      </div>
      <div className="two-tracks-ground" style={{ width: x(side.endsAt satisfies Micros) }}>
        <LeaderBars spans={layoutLeaderSpans(side.leaderSpans, side.endsAt, x, width, texts)} />
      </div>
    </div>
  );
}
