// One row of the event list. Memoized; the list handles clicks by delegation.
import { memo } from 'react';
import { CornerDownLeft } from 'lucide-react';
import { explainRequestId, type DescribedEvent } from '../../../core/narration/described-event.ts';
import { formatTime, isClient, formatAddress } from '../../../base/units.ts';
import { splitTextForHighlight } from './rows.ts';
import { TranslatableText } from '../../kit/TranslatableText.tsx';

interface EventRowProps {
  readonly item: DescribedEvent;
  readonly shown: boolean;
  readonly later: boolean;
  readonly selected: boolean;
  readonly highlighted: boolean;
  /** The event's relation to the selected message, or ''. */
  readonly messageRole: string;
  readonly isTabStop: boolean;
  readonly query: string;
}

export const EventRow = memo(function EventRow(props: EventRowProps) {
  const { item, shown, later, selected, highlighted, messageRole, isTabStop, query } = props;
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
      data-lit={highlighted || messageRole !== '' || undefined}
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
        {item.recovered?.map((node) => (
          <button key={node} type="button" className="event-link" data-act="recovery" data-of={node} tabIndex={tabIndex}>
            how n{node} recovered
          </button>
        ))}
      </div>
      {!shown && (
        <button type="button" className="event-show" data-act="seek" tabIndex={tabIndex} aria-label={`Go to event ${event}`}>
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
