import type { LeaderSpanBox } from './layout.ts';
import './timeline.css';

/** A bar for each leadership. With `isLive`, the caller sets the right edge of the current leader's bar. */
export const LeaderBars = ({ spans, isLive = false }: { readonly spans: readonly LeaderSpanBox[]; readonly isLive?: boolean }) =>
  spans.map(({ from, node, colorIndex, isOngoing, x, width, title, label }) => (
    <div
      key={`${from} ${node}`}
      className="track-leader"
      data-node={colorIndex}
      data-open={(isLive && isOngoing) || undefined}
      style={{ left: x, width: isLive && isOngoing ? 'auto' : width }}
      title={title}
    >
      {label}
    </div>
  ));
