// Highlights the time range of a non-linearizable part of the client history, if one was found, and zooms to it on request.
import { useEffect, useRef } from 'react';
import { useLinearizabilityCheck, nonlinearizableWindowFor } from '../../state/history-check.ts';
import { useRunState } from '../../state/run-state.ts';
import { operationTimeRange } from '../checks/history-report.ts';
import type { TimeToPixels } from './layout.ts';
import type { TimelineZoom } from './use-timeline-zoom.ts';

interface NonLinearizableRangeProps {
  readonly x: TimeToPixels;
  readonly width: number;
  readonly zoom: TimelineZoom;
}

export function NonLinearizableRange({ x, width, zoom }: NonLinearizableRangeProps) {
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
