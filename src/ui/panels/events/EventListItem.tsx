// Renders each kind of row in the event list, and the button that resumes following the playhead.
import { ArrowUp, LocateFixed, CornerDownLeft } from 'lucide-react';
import { memo, useMemo } from 'react';
import { useMessageDetails } from '../../state/engine/message-details.ts';
import { useUiState } from '../../state/ui-state.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { Button } from '../../kit/Button.tsx';
import { formatEventNumber, formatInteger, formatTime, isClient, formatAddress, type EventNumber } from '../../../base/index.ts';
import { explainRequestId, type DescribedEvent } from '../../../core/narration/described-event.ts';
import { TranslatableText } from '../../kit/TranslatableText.tsx';
import { MAX_EMPTY_RESULT_PAGES, type EventFeed, type LoadedEventRange } from './feed.ts';
import type { FollowPlayheadState } from './use-list-scroll.ts';
import { splitTextForHighlight, type EventListRow } from './rows.ts';

export interface EventFeedProps {
  readonly range: LoadedEventRange;
  readonly feed: EventFeed;
}

interface EventListItemProps extends EventFeedProps {
  readonly row: EventListRow;
  readonly tabStop: number | null;
  /** The event that sent the selected message, and the event in which it was delivered or lost. */
  readonly messagePath: MessageLifecycleEvents;
  /** Expands the rows collapsed after this event. */
  readonly onOpen: (first: number) => void;
}

export function EventListItem({ row, tabStop, range, feed, messagePath, onOpen }: EventListItemProps) {
  if (row.type === 'event')
    return <EventRow {...row} messageRole={describeRelationToMessage(messagePath, row.item)} isTabStop={tabStop === row.item.event} />;
  if (row.type === 'more')
    return (
      <div className="events-more">
        <button type="button" className="event-link" onClick={() => onOpen(row.first)}>
          and {row.count} more like this at the same time
        </button>
      </div>
    );
  return row.type === 'moment' ? <PlayheadRow /> : <ListEnd range={range} feed={feed} />;
}

/** Marks the playhead when it lies between two listed events. */
function PlayheadRow() {
  const frame = useRunState((s) => s.frame);
  const paused = useRunState((s) => !s.playing);
  if (frame === null) return null;
  return (
    <div className="events-moment" data-shown="">
      <span className="event-time mono">{formatTime(frame.at)}</span>
      <span className="event-actor">
        <LocateFixed className="kit-icon" aria-label="shown" />
      </span>
      <span className="event-text">{paused ? frame.sentence : `event ${formatInteger(frame.event)}`}</span>
    </div>
  );
}

function ListEnd({ range, feed }: EventFeedProps) {
  const hasFailed = range.error !== '';
  if (!hasFailed && range.low <= 0) return <div className="events-end">Start of the run</div>;
  if (!hasFailed && range.emptyPages < MAX_EMPTY_RESULT_PAGES) return <div className="events-end">Loading earlier events</div>;
  return (
    <div className="events-end">
      {hasFailed ? range.error : `Searched back to event ${formatEventNumber(range.low)}.`}
      <Button size="sm" onClick={() => feed.searchFurther()}>
        {hasFailed ? 'Try again' : 'Search further'}
      </Button>
    </div>
  );
}

/** Button that returns to the newest event, or to the playhead, after the user has scrolled away. */
export function ResumeFollowButton({ range, follow }: { readonly range: LoadedEventRange; readonly follow: FollowPlayheadState }) {
  const live = useRunState((s) => s.live);
  const newer = useRunState((s) => Math.max(s.run?.tipEvent ?? 0, s.frame?.event ?? 0) - range.high);
  return (
    <Button className="events-back" size="sm" icon={live ? ArrowUp : LocateFixed} onClick={() => follow.set(true)}>
      {!live ? 'Current event' : newer > 0 ? `${formatInteger(newer)} newer events` : 'Newest'}
    </Button>
  );
}

interface EventRowProps {
  readonly item: DescribedEvent;
  readonly shown: boolean;
  readonly later: boolean;
  /** The event's relation to the selected message, or ''. */
  readonly messageRole: string;
  readonly isTabStop: boolean;
}

/** One row of the event list. Memoized; the list handles clicks by delegation. */
const EventRow = memo(function EventRow({ item, shown, later, messageRole, isTabStop }: EventRowProps) {
  const highlighted = useUiState((c) => item.command !== '' && item.command === c.hoverCommand);
  const selected = useUiState((c) => c.selection?.kind === 'event' && c.selection.event === item.event);
  const query = useUiState((c) => c.eventFilter.text.trim());
  const { event, at, actor, interest, rules, cause, causeText } = item;
  const tabIndex = isTabStop ? 0 : -1;
  return (
    <div
      className="event"
      data-event={event}
      data-command={item.command}
      data-interest={interest}
      data-shown={shown || undefined}
      data-later={later || undefined}
      data-selected={selected || undefined}
      data-highlighted={highlighted || messageRole !== '' || undefined}
    >
      <button
        type="button"
        className="event-main"
        data-act="select"
        tabIndex={tabIndex}
        aria-pressed={selected}
        aria-current={shown ? 'step' : undefined}
      >
        <span className="event-time mono">{formatTime(at)}</span>
        <span className="event-actor" data-node={actor > 0 && !isClient(actor) ? actor : undefined}>
          {actor === 0 ? '' : formatAddress(actor)}
        </span>
        <span className="event-text" title={explainRequestId(item.command ?? '') || undefined}>
          <HighlightedText text={item.text} query={query} />
        </span>
      </button>
      <div className="event-foot">
        {messageRole !== '' && <span className="event-part">{messageRole}</span>}
        {rules.length > 0 && (
          <button type="button" className="event-rules mono" data-act="rules" data-rules={rules.join(' ')} tabIndex={tabIndex}>
            <span className="unseen">Read rules </span>
            {rules.join(' ')}
          </button>
        )}
        {cause !== null && causeText !== '' && (
          <span className="event-cause">
            because of{' '}
            <button type="button" className="event-link" data-act="cause" data-cause={cause} tabIndex={tabIndex}>
              {causeText}
            </button>
          </span>
        )}
        {item.recovered !== undefined && (
          <button type="button" className="event-link" data-act="recovery" tabIndex={tabIndex}>
            step through the recovery
          </button>
        )}
      </div>
      {!shown && (
        <button
          type="button"
          className="event-show"
          data-act="seek"
          tabIndex={tabIndex}
          aria-label={`Go to event ${formatEventNumber(event)}`}
        >
          <CornerDownLeft className="kit-icon" aria-hidden />
          show
        </button>
      )}
    </div>
  );
});

function HighlightedText({ text, query }: { readonly text: string; readonly query: string }) {
  if (query === '') return <TranslatableText text={text} />;
  return splitTextForHighlight(text, query).map((part, i) => (i % 2 === 1 ? <mark key={i}>{part}</mark> : part));
}

// Finds the events in which the selected message was sent and was delivered or lost, to highlight them in the list.
interface MessageLifecycleEvents {
  readonly sentBy: EventNumber | null;
  readonly endedBy: EventNumber | null;
  readonly lost: boolean;
}

export function useSelectedMessageEvents(): MessageLifecycleEvents {
  const flight = useUiState((c) => (c.selection?.kind === 'flight' ? c.selection.flight : null));
  const sentBy = useUiState((c) => (c.selection?.kind === 'flight' ? (c.selection.sentBy ?? null) : null));
  const ended = useMessageDetails(flight, sentBy)?.ended ?? null;
  return useMemo(() => ({ sentBy, endedBy: ended?.event ?? null, lost: ended?.lost === true }), [sentBy, ended]);
}

/** Describes an event's relation to the selected message, or returns '' if there is none. */
export function describeRelationToMessage(
  { sentBy, endedBy, lost }: MessageLifecycleEvents,
  { event, cause }: Pick<DescribedEvent, 'event' | 'cause'>,
): string {
  if (event === sentBy) return 'sends the selected message';
  if (endedBy === null) return '';
  if (event === endedBy) return lost ? 'the selected message is lost' : 'the selected message arrives';
  return cause === endedBy ? 'caused by the selected message' : '';
}
