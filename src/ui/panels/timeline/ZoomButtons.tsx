// Timeline zoom buttons, for users without a mouse wheel.
import { Maximize2, ZoomIn, ZoomOut } from 'lucide-react';
import { ToolButton } from '../ToolButton.tsx';
import { TIMELINE_ZOOM_STEP, type TimelineZoom } from './use-timeline-zoom.ts';

interface ZoomButtonsProps {
  readonly zoom: TimelineZoom;
  /** Returns the playhead's x coordinate, or undefined if it is out of view. */
  readonly getPlayheadX: () => number | undefined;
}

export function ZoomButtons({ zoom, getPlayheadX }: ZoomButtonsProps) {
  return (
    <div className="timeline-zoom" role="group" aria-label="Zoom of the time track">
      <ToolButton
        icon={ZoomOut}
        label="Farther"
        tooltip="Show a longer stretch of time"
        disabled={!zoom.zoomed}
        onClick={() => zoom.by(1 / TIMELINE_ZOOM_STEP, getPlayheadX())}
      />
      <ToolButton
        icon={ZoomIn}
        label="Closer"
        tooltip="Show a shorter stretch; or draw one along the times"
        onClick={() => zoom.by(TIMELINE_ZOOM_STEP, getPlayheadX())}
      />
      <ToolButton icon={Maximize2} label="Whole run" tooltip="Show the whole run" disabled={!zoom.zoomed} onClick={zoom.reset} />
    </div>
  );
}
