// Timeline zoom buttons, for users without a mouse wheel.
import { Maximize2, ZoomIn, ZoomOut } from 'lucide-react';
import { IconButton } from '../../kit/Button.tsx';
import { ZOOM_STEP, type Zoom } from './use-zoom.ts';

interface ZoomButtonsProps {
  readonly zoom: Zoom;
  /** Returns the playhead's x coordinate, or undefined if it is out of view. */
  readonly head: () => number | undefined;
}

export function ZoomButtons({ zoom, head }: ZoomButtonsProps) {
  return (
    <div className="timeline-zoom" role="group" aria-label="Zoom of the time track">
      <IconButton
        icon={ZoomOut}
        look="quiet"
        size="sm"
        label="Farther"
        tooltip="Show a longer stretch of time"
        disabled={!zoom.zoomed}
        onClick={() => zoom.by(1 / ZOOM_STEP, head())}
      />
      <IconButton
        icon={ZoomIn}
        look="quiet"
        size="sm"
        label="Closer"
        tooltip="Show a shorter stretch; or draw one along the times"
        onClick={() => zoom.by(ZOOM_STEP, head())}
      />
      <IconButton
        icon={Maximize2}
        look="quiet"
        size="sm"
        label="Whole run"
        tooltip="Show the whole run"
        disabled={!zoom.zoomed}
        onClick={zoom.reset}
      />
    </div>
  );
}
