// Icons above the timeline that mark notable events. Hovering describes the event, and clicking seeks to it.
import { seekToEvent } from '../../state/actions.ts';
import { Tooltip } from '../../kit/Tooltip.tsx';
import { formatInteger, formatTime } from '../../../base/units.ts';
import { describeTimelineMarkers, type TimelineMarkerGroup } from './layout.ts';
import { TimelineMarkerIcon } from './marker-icons.tsx';

export function TimelineMarkers({ groups, omitted }: { readonly groups: readonly TimelineMarkerGroup[]; readonly omitted: number }) {
  return (
    <div className="marks">
      {groups.map((group) => (
        <MarkButton key={group.mark.event} group={group} />
      ))}
      {omitted > 0 && <span className="marks-omitted">{formatInteger(omitted)} marks not drawn</span>}
    </div>
  );
}

function MarkButton({ group }: { readonly group: TimelineMarkerGroup }) {
  const { mark, marks, x } = group;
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
        <TimelineMarkerIcon kind={mark.kind} node={mark.actor} />
        {marks.length > 1 && <span className="mark-count">+{marks.length - 1}</span>}
      </button>
    </Tooltip>
  );
}
