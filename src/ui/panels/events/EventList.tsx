// Lists the branch's events, newest first. The list follows the playhead until the user scrolls, then holds its position and offers a
// button to return.
import { useMemo } from 'react';
import { History, ListX } from 'lucide-react';
import { YOU } from '../../../base/units.ts';
import { useChoices } from '../../state/choices.ts';
import { useRunState } from '../../state/run-state.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { Button } from '../../kit/Button.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { formatCount } from '../../kit/format.ts';
import { Panel } from '../../kit/Panel.tsx';
import { Status } from '../../kit/Status.tsx';
import type { EventFeed, Stretch } from './feed.ts';
import { asksForSomething, NO_FILTER, sayFilter, sayFound } from './filter.ts';
import { FilterBar, FilterText, setFilter } from './Filters.tsx';
import { useFollow } from './follow.ts';
import { useFeed } from './use-feed.ts';
import { isLeftOut, useSelectedEvent, useWanted, type Wanted } from './wanted.ts';
import { VirtualRows } from './VirtualRows.tsx';
import './events.css';

export function EventList() {
  const started = useRunState((s) => s.frame !== null);
  const follow = useFollow();
  const { feed, stretch } = useFeed(follow.follows);
  const wanted = useWanted();
  return (
    <Panel className="events-panel" title="Events" note="newest first" actions={<FilterText />} flush>
      <div className="events">
        <FilterBar actors={useActors()} />
        <Found stretch={stretch} feed={feed} />
        <LeftOut stretch={stretch} wanted={wanted} />
        {stretch.items.length > 0 ? (
          <VirtualRows feed={feed} stretch={stretch} follow={follow} wanted={wanted} />
        ) : (
          <Nothing stretch={stretch} feed={feed} started={started} />
        )}
      </div>
    </Panel>
  );
}

/** Selects the actors as a string, so that a new frame with the same actors does not cause a render. */
function useActors(): readonly number[] {
  const actors = useRunState((s) => (s.frame === null ? '' : actorsOf(s.frame).join(' ')));
  return useMemo(() => (actors === '' ? [] : actors.split(' ').map(Number)), [actors]);
}

const actorsOf = ({ nodes, clients }: Frame): readonly number[] => [
  ...nodes.map((n) => n.id),
  ...new Set([YOU, ...clients.map((c) => c.id)]),
];

/** Shows the match count while a filter is active. */
function Found({ stretch, feed }: { readonly stretch: Stretch; readonly feed: EventFeed }) {
  const filter = useChoices((c) => c.eventFilter);
  const tip = useRunState((s) => s.run?.tipEvent ?? s.frame?.event ?? 0);
  const playing = useRunState((s) => s.playing);
  if (!asksForSomething(filter) || stretch.items.length === 0) return null;
  return (
    <div className="events-found">
      <Status progress={playing}>{stretch.loading === 'first' ? 'Searching' : sayFound(stretch, Math.min(tip, stretch.high))}</Status>
      {stretch.low > 0 && (
        <Button size="sm" look="quiet" disabled={stretch.loading !== 'none'} onClick={() => feed.earlier(true)}>
          Search further
        </Button>
      )}
    </div>
  );
}

/** Notes that the filter hides the selected event, with a button to reveal it. */
function LeftOut({ stretch, wanted }: { readonly stretch: Stretch; readonly wanted: Wanted }) {
  const filter = useChoices((c) => c.eventFilter);
  const selected = useSelectedEvent();
  const shown = useRunState((s) => (s.frame?.event ?? 0) - 1);
  // The event at the playhead has its own row.
  if (selected === null || selected === shown || !isLeftOut(stretch, selected)) return null;
  const showIt = (): void => {
    setFilter({ ...NO_FILTER, notableOnly: false });
    wanted.set(selected);
  };
  return (
    <div className="events-found">
      <p>
        Event {formatCount(selected)}, selected, is not among the {sayFilter(filter)}.
      </p>
      <Button size="sm" look="quiet" onClick={showIt}>
        Show it
      </Button>
    </div>
  );
}

function Nothing({ stretch, feed, started }: { readonly stretch: Stretch; readonly feed: EventFeed; readonly started: boolean }) {
  const filter = useChoices((c) => c.eventFilter);
  const empty = useRunState((s) => s.run?.tipEvent === 0);
  if (stretch.error !== '')
    return (
      <EmptyState
        icon={ListX}
        title="The events did not come"
        text={stretch.error}
        action={<Button onClick={() => feed.earlier(true)}>Ask again</Button>}
      />
    );
  if (!started || stretch.key === '' || stretch.loading === 'first')
    return <EmptyState icon={History} title={started ? 'Searching' : 'No events yet'} text="They come as soon as the run begins." />;
  if (empty) return <EmptyState icon={History} title="Nothing has happened yet" text="Play, or step: each event is a sentence here." />;
  return (
    <EmptyState
      icon={ListX}
      title={`No ${sayFilter(filter)}`}
      text={stretch.low > 0 ? `Searched back to event ${stretch.low.toLocaleString('en')}.` : 'The whole run was searched.'}
      action={
        <div className="events-ways">
          {stretch.low > 0 && <Button onClick={() => feed.earlier(true)}>Search further</Button>}
          {filter.notableOnly && <Button onClick={() => setFilter({ notableOnly: false })}>Search routine events too</Button>}
          {asksForSomething(filter) && <Button onClick={() => setFilter(NO_FILTER)}>Clear the filter</Button>}
        </div>
      }
    />
  );
}
