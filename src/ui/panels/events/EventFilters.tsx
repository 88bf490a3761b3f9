// Event list filters: by text, importance, node or client, and topic. The topic filter is collapsed by default.
import { memo, useState } from 'react';
import { SlidersHorizontal, X } from 'lucide-react';
import { formatAddress, type Address } from '../../../base/units.ts';
import { useUiState } from '../../state/ui-state.ts';
import type { EventFilter } from '../../../runtime/host/protocol.ts';
import { Button } from '../../kit/Button.tsx';
import { ToolButton } from '../ToolButton.tsx';
import { Segmented, Select } from '../../kit/ChoiceControls.tsx';
import { TextField } from '../../kit/Field.tsx';
import { KeyHint } from '../../kit/KeyHint.tsx';
import { useProtocolTexts } from '../../state/protocol-texts.ts';
import { DEFAULT_EVENT_FILTER, eventTopicLabels } from './filter.ts';

export function setEventFilter(change: Partial<EventFilter>): void {
  useUiState.setState((c) => {
    c.eventFilter = { ...c.eventFilter, ...change, topics: [...(change.topics ?? c.eventFilter.topics)] };
  });
}

export function EventSearchField() {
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
export const EventFilterBar = memo(function EventFilterBar({ actors }: { readonly actors: readonly Address[] }) {
  const filter = useUiState((c) => c.eventFilter);
  const [open, setOpen] = useState(false);
  const labels = eventTopicLabels(useProtocolTexts());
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
          options={[
            { value: 'notable', label: 'Notable' },
            { value: 'all', label: 'All' },
          ]}
          onChange={(value) => setEventFilter({ notableOnly: value === 'notable' })}
        />
        <Select
          bare
          label="Node or client"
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
