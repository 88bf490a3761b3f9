// Lists the branch's events, newest first. The list follows the playhead until the user scrolls, then holds its position and offers a
// button to return.
import { memo, useMemo, useState, useEffect, useEffectEvent } from 'react';
import { History, ListX, SlidersHorizontal, X } from 'lucide-react';
import { useStore } from 'zustand';
import { formatAddress, formatEventNumber, formatInteger, USER_CLIENT_ID, type Address } from '../../../base/index.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { EventFilter } from '../../../runtime/host/protocol.ts';
import { Button, ToolButton } from '../../kit/Button.tsx';
import { Segmented, Select } from '../../kit/ChoiceControls.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { TextField } from '../../kit/Field.tsx';
import { HiddenByQuestion } from '../../kit/HiddenByQuestion.tsx';
import { KeyHint } from '../../kit/KeyHint.tsx';
import { Panel } from '../../kit/Panel.tsx';
import { Status } from '../../kit/Status.tsx';
import { currentBranchKey, useRunState, type RunState } from '../../state/engine/run-state.ts';
import { useUiState } from '../../state/ui-state.ts';
import type { EventFeedProps } from './EventListItem.tsx';
import { isHiddenByFilter, useEventScrollTarget, useSelectedEvent, VirtualEventRows, type EventScrollTarget } from './VirtualEventRows.tsx';
import { EventFeed, type LoadedEventRange, type EventFeedQuery } from './feed.ts';
import {
  DEFAULT_EVENT_FILTER,
  describeEventFilter,
  describeMatchCount,
  eventTopicLabels,
  isFilterActive,
  eventFilterKey,
  TOPIC_REQUIREMENTS,
} from './filter.ts';
import { useFollowPlayhead } from './use-list-scroll.ts';
import { makeThrottle } from '../../state/page/throttle.ts';
import { engine } from '../../state/engine/engine-client.ts';
import { ANIMATION_CUTOFF_SPEED } from '../../state/engine/frame-source.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { modeSupports } from '../../../core/sim/protocol/mode.ts';
import { useMode, useTerms, currentTerms } from '../../state/engine/run-mode.ts';
import './events.css';

export function EventList() {
  const follow = useFollowPlayhead();
  const { feed, range } = useEventFeed(follow.follows);
  const scrollTarget = useEventScrollTarget();
  const note = useRunState(isEventListFrozen) ? 'updates when you pause' : 'newest first';
  return (
    <Panel className="events-panel" title="Events" note={note} actions={<EventSearchField />} flush>
      <HiddenByQuestion source="events">
        <div className="events">
          <EventFilterBar actors={useActors()} />
          <MatchCount range={range} feed={feed} />
          <HiddenSelectionNote range={range} scrollTarget={scrollTarget} />
          {range.items.length > 0 ? (
            <VirtualEventRows feed={feed} range={range} follow={follow} scrollTarget={scrollTarget} />
          ) : (
            <EmptyEventList range={range} feed={feed} />
          )}
        </div>
      </HiddenByQuestion>
    </Panel>
  );
}

/** Selects the node and client IDs as one string, so that an update with the same IDs does not cause a render. */
function useActors(): readonly number[] {
  const actors = useRunState((s) => (s.frame === null ? '' : actorsOf(s.frame).join(' ')));
  return useMemo(() => (actors === '' ? [] : actors.split(' ').map(Number)), [actors]);
}

const actorsOf = ({ nodes, clients, config }: Frame): readonly number[] => [
  ...nodes.map((n) => n.id),
  ...new Set(modeOf(config).hasClients ? [USER_CLIENT_ID, ...clients.map((c) => c.id)] : []),
];

/** Shows the match count while a filter is active. */
function MatchCount({ range, feed }: EventFeedProps) {
  const filter = useUiState((c) => c.eventFilter);
  const tip = useRunState((s) => s.run?.tipEvent ?? s.frame?.event ?? 0);
  const playing = useRunState((s) => s.playing);
  if (!isFilterActive(filter) || range.items.length === 0) return null;
  return (
    <div className="events-found">
      <Status progress={playing}>{range.loading === 'first' ? 'Searching' : describeMatchCount(range, Math.min(tip, range.high))}</Status>
      {range.low > 0 && (
        <Button size="sm" variant="quiet" disabled={range.loading !== 'none'} onClick={() => feed.searchFurther()}>
          Search further
        </Button>
      )}
    </div>
  );
}

/** Tells the user that the filter hides the selected event, and offers a button to reveal it. */
function HiddenSelectionNote({ range, scrollTarget }: { readonly range: LoadedEventRange; readonly scrollTarget: EventScrollTarget }) {
  const filter = useUiState((c) => c.eventFilter);
  const selected = useSelectedEvent();
  const shown = useRunState((s) => (s.frame?.event ?? 0) - 1);
  // The event at the playhead needs no "hidden by the filter" message, because it has its own row.
  if (selected === null || selected === shown || !isHiddenByFilter(range, selected)) return null;
  const revealSelected = (): void => {
    setEventFilter({ ...DEFAULT_EVENT_FILTER, notableOnly: false });
    scrollTarget.set(selected);
  };
  return (
    <div className="events-found">
      <p>
        The selected event ({formatInteger(selected)}) is not among the {describeEventFilter(filter, currentTerms())}.
      </p>
      <Button size="sm" variant="quiet" onClick={revealSelected}>
        Show it
      </Button>
    </div>
  );
}

function EmptyEventList({ range, feed }: EventFeedProps) {
  const started = useRunState((s) => s.frame !== null);
  const filter = useUiState((c) => c.eventFilter);
  const empty = useRunState((s) => s.run?.tipEvent === 0);
  if (range.error !== '')
    return (
      <EmptyState
        icon={ListX}
        title="Could not load the events"
        text={range.error}
        action={<Button onClick={() => feed.searchFurther()}>Try again</Button>}
      />
    );
  if (!started || range.key === '' || range.loading === 'first')
    return (
      <EmptyState isFocusable icon={History} title={started ? 'Searching' : 'No events yet'} text="Events appear when the run starts." />
    );
  if (empty)
    return (
      <EmptyState isFocusable icon={History} title="Nothing has happened yet" text="Play or step through the run to see its events." />
    );
  return (
    <EmptyState
      icon={ListX}
      title={`No ${describeEventFilter(filter, currentTerms())}`}
      text={range.low > 0 ? `Searched back to event ${formatEventNumber(range.low)}.` : 'The whole run was searched.'}
      action={
        <div className="kit-actions events-ways">
          {range.low > 0 && <Button onClick={() => feed.searchFurther()}>Search further</Button>}
          {filter.notableOnly && <Button onClick={() => setEventFilter({ notableOnly: false })}>Search routine events too</Button>}
          {isFilterActive(filter) && <Button onClick={() => setEventFilter(DEFAULT_EVENT_FILTER)}>Clear the filter</Button>}
        </div>
      }
    />
  );
}

// Event list filters: by text, importance, node or client, and topic. The topic filter is collapsed by default.

function setEventFilter(change: Partial<EventFilter>): void {
  useUiState.setState(({ eventFilter }) => ({ eventFilter: { ...eventFilter, ...change } }));
}

function EventSearchField() {
  const text = useUiState((c) => c.eventFilter.text);
  return (
    <div className="events-filter">
      <TextField
        bare
        label="Filter events by text"
        placeholder="Filter"
        data-key-target="filter"
        maxLength={80}
        value={text}
        onChange={(e) => setEventFilter({ text: e.target.value })}
        onKeyDown={(e) => {
          if (e.key === 'Escape' && text !== '') {
            setEventFilter({ text: '' });
            e.preventDefault();
          }
        }}
      />
      {text === '' ? (
        <KeyHint shortcut="filter" />
      ) : (
        <ToolButton icon={X} label="Clear the text filter" onClick={() => setEventFilter({ text: '' })} />
      )}
    </div>
  );
}

/** Memoized because its menu renders an item for each node and client, even when closed. */
const EventFilterBar = memo(function EventFilterBar({ actors }: { readonly actors: readonly Address[] }) {
  const filter = useUiState((c) => c.eventFilter);
  const [open, setOpen] = useState(false);
  const mode = useMode();
  const labels = eventTopicLabels(useTerms()).filter(([topic]) => modeSupports(mode, TOPIC_REQUIREMENTS[topic]));
  const shown = open ? labels : labels.filter(([t]) => filter.topics.includes(t));
  const toggle = (topic: (typeof labels)[number][0]): void =>
    setEventFilter({ topics: filter.topics.includes(topic) ? filter.topics.filter((t) => t !== topic) : [...filter.topics, topic] });
  return (
    <div className="events-bar">
      <div className="kit-row-wrap">
        <Segmented
          bare
          label="Events to show"
          value={filter.notableOnly ? 'notable' : 'all'}
          options={{ notable: 'Notable', all: 'All' }}
          onChange={(value) => setEventFilter({ notableOnly: value === 'notable' })}
        />
        <Select
          bare
          label={mode.hasClients ? 'Node or client' : 'Node'}
          value={String(filter.actor)}
          options={[{ value: '0', label: 'Anyone' }, ...actors.map((a) => ({ value: String(a), label: formatAddress(a) }))]}
          onChange={(value) => setEventFilter({ actor: Number(value) })}
        />
        <Button
          size="sm"
          variant="quiet"
          icon={SlidersHorizontal}
          aria-label={filter.topics.length > 0 ? `Topics (${filter.topics.length})` : 'Topics'}
          aria-expanded={open}
          onClick={() => setOpen(!open)}
        >
          <span className="events-bar-word">Topics</span>
          {filter.topics.length > 0 && ` (${filter.topics.length})`}
        </Button>
        {(filter.actor !== 0 || filter.topics.length > 0) && (
          <Button
            size="sm"
            variant="quiet"
            icon={X}
            onClick={() => setEventFilter({ ...DEFAULT_EVENT_FILTER, notableOnly: filter.notableOnly })}
          >
            Clear
          </Button>
        )}
      </div>
      {shown.length > 0 && (
        <div className="events-topics" role="group" aria-label="Topics">
          {shown.map(([topic, label]) => (
            <button
              key={topic}
              type="button"
              className="events-topic"
              aria-pressed={filter.topics.includes(topic)}
              onClick={() => toggle(topic)}
            >
              {label}
            </button>
          ))}
        </div>
      )}
    </div>
  );
});

// Connects the event feed to the engine and the playhead. Updates are throttled during playback, and immediate after a step or seek.

/** Refresh interval during playback. */
const REFRESH_MS = 300;
const FILTER_DEBOUNCE_MS = 120;

/** At very high speed, each refresh would replace every row, and its replay would slow the playback down. */
const isEventListFrozen = ({ playing, tempo, speed }: Pick<RunState, 'playing' | 'tempo' | 'speed'>): boolean =>
  playing && tempo === null && speed >= ANIMATION_CUTOFF_SPEED;

function useEventFeed(follows: boolean): EventFeedProps {
  const [feed] = useState(() => new EventFeed((filter, before, limit) => engine.request('find-events', { filter, before, limit })));
  const range = useStore(feed.store);
  const updateTarget = useEffectEvent(() => {
    const target = buildEventFeedQuery(useRunState.getState(), useUiState.getState().eventFilter, follows);
    if (target !== null) feed.setTarget(target);
  });
  useEffect(() => {
    let sentAt = 0;
    const send = (): void => {
      sentAt = performance.now();
      updateTarget();
    };
    const { schedule, scheduleIn, cancel } = makeThrottle(send, FILTER_DEBOUNCE_MS);
    const unsubscribeRun = useRunState.subscribe((now, before) => {
      if (now.frame === before.frame && now.run === before.run && now.engine === before.engine) return;
      if (before.playing && !now.playing) cancel();
      if (isEventListFrozen(now) && currentBranchKey(now.run) === currentBranchKey(before.run)) return;
      scheduleIn(now.playing ? Math.max(0, REFRESH_MS - (performance.now() - sentAt)) : 0);
    });
    const unsubscribeFilter = useUiState.subscribe((now, before) => {
      if (now.eventFilter === before.eventFilter) return;
      cancel();
      schedule();
    });
    send();
    return () => {
      unsubscribeRun();
      unsubscribeFilter();
      cancel();
    };
  }, []);
  useEffect(() => void (follows && updateTarget()), [follows]);
  return { feed, range };
}

/** Returns null until the engine is ready and has sent a frame. */
export function buildEventFeedQuery(
  { frame, run, engine: state }: Pick<RunState, 'frame' | 'run' | 'live' | 'engine'>,
  filter: EventFilter,
  follows: boolean,
): EventFeedQuery | null {
  if (frame === null || state !== 'ready') return null;
  const branch = run?.branches.find((b) => b.current)?.id ?? 0;
  // The view data (`frame`) is updated more often than `run`, so it may already be past the run's last reported event.
  const tip = Math.max(run?.tipEvent ?? 0, frame.event);
  return { key: `${run?.session ?? ''} ${branch} ${eventFilterKey(filter)}`, filter, tip, shown: frame.event - 1, follows };
}
