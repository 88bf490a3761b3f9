import { describe, expect, test } from 'vitest';
import type { DescribedEvent } from '../../../core/narration/described-event.ts';
import { eventFilterKey, DEFAULT_EVENT_FILTER, describeEventFilter, describeMatchCount } from './filter.ts';
import { countLaterEvents, collapseEventRows, buildEventRows, eventRowKey, splitTextForHighlight } from './rows.ts';
import { buildEventFeedQuery } from './EventList.tsx';
import { describeRelationToMessage } from './EventListItem.tsx';
import { paxosTerms } from '../../../protocols/paxos/terms.ts';

const item = (event: number): DescribedEvent => ({
  event,
  at: event,
  actor: 1,
  text: '',
  rules: [],
  cause: null,
  causeText: '',
  interest: 'notable',
  topics: [],
  command: '',
  slot: 0,
});
const items = [40, 30, 20, 10].map(item);

describe('rows', () => {
  test('lists later events above the event at the playhead', () => {
    expect(countLaterEvents(items, 30)).toBe(1);
    expect(countLaterEvents(items, 35)).toBe(1);
    expect(countLaterEvents(items, 99)).toBe(0);
    expect(countLaterEvents(items, 1)).toBe(4);
    const { rows, playheadIndex: shownAt } = buildEventRows({ items, low: 0, high: 50 }, 30, false, true);
    expect(shownAt).toBe(1);
    expect(rows.map(eventRowKey)).toEqual([40, 30, 20, 10, 'end']);
    expect(rows[1]).toMatchObject({ shown: true, later: false });
    expect(rows[0]).toMatchObject({ shown: false, later: true });
  });

  test('inserts a playhead row if the filter hides the current event', () => {
    expect(buildEventRows({ items, low: 0, high: 50 }, 25, false, true).rows.map(eventRowKey)).toEqual([40, 30, 'moment', 20, 10, 'end']);
    expect(buildEventRows({ items, low: 0, high: 50 }, 49, true, true).rows[0]).toEqual({ type: 'moment' });
  });

  test('has no playhead row while playing at the tip, or outside the loaded range', () => {
    expect(buildEventRows({ items, low: 0, high: 50 }, 49, true, false).rows[0]!.type).toBe('event');
    expect(buildEventRows({ items, low: 5, high: 50 }, 80, true, false).playheadIndex).toBe(0);
    expect(buildEventRows({ items, low: 5, high: 50 }, 80, false, true).playheadIndex).toBe(-1);
    expect(buildEventRows({ items, low: 8, high: 50 }, 2, false, true).playheadIndex).toBe(-1);
  });

  test('collapses similar simultaneous actions unless one is current, selected or expanded', () => {
    const inputEvent = (event: number): DescribedEvent => ({ ...item(event), at: 7, topics: ['input', 'network'] });
    const range = {
      items: [item(9), inputEvent(8), inputEvent(7), inputEvent(6), item(5), inputEvent(4), inputEvent(3)],
      low: 0,
      high: 10,
    };
    const keys = (shown: number, selected: number | null, open: readonly number[]) =>
      collapseEventRows(buildEventRows(range, shown, false, true).rows, selected, new Set(open)).map(eventRowKey);
    expect(keys(9, null, [])).toEqual([9, 8, 'more 8', 5, 4, 3, 'end']);
    const all = [9, 8, 7, 6, 5, 4, 3, 'end'];
    expect(keys(7, null, [])).toEqual(all);
    expect(keys(9, 6, [])).toEqual(all);
    expect(keys(9, null, [8])).toEqual(all);
  });

  test("describes an event's relation to the selected message", () => {
    const messagePath = { sentBy: 10, endedBy: 20, lost: false };
    expect(describeRelationToMessage(messagePath, item(10))).toBe('sends the selected message');
    expect(describeRelationToMessage(messagePath, item(20))).toBe('the selected message arrives');
    expect(describeRelationToMessage({ ...messagePath, lost: true }, item(20))).toBe('the selected message is lost');
    expect(describeRelationToMessage(messagePath, { event: 30, cause: 20 })).toBe('caused by the selected message');
    expect(describeRelationToMessage(messagePath, item(40))).toBe('');
    expect(describeRelationToMessage({ sentBy: null, endedBy: null, lost: false }, item(40))).toBe('');
  });

  test('matches search text case-insensitively', () => {
    expect(splitTextForHighlight('n2 promises 3.n1: 3.n1 > 2.n3', '3.N1')).toEqual(['n2 promises ', '3.n1', ': ', '3.n1', ' > 2.n3']);
    expect(splitTextForHighlight('nothing', ' ')).toEqual(['nothing']);
  });
});

describe('filter descriptions', () => {
  test('give the match count and the searched range', () => {
    expect(describeMatchCount({ items, low: 0, high: 50 }, 50)).toBe('4 found in the whole run');
    expect(describeMatchCount({ items, low: 1024, high: 5000 }, 5000)).toBe('4 found, searched back to event 1,025');
    expect(describeMatchCount({ items: [], low: 10, high: 50 }, 90)).toBe('None found in events 11 to 50');
  });

  test('list the filter conditions', () => {
    expect(describeEventFilter(DEFAULT_EVENT_FILTER, paxosTerms())).toBe('notable events');
    expect(describeEventFilter({ text: 'gap', topics: ['disk', 'chosen'], actor: 3, notableOnly: false }, paxosTerms())).toBe(
      'events with “gap”, about disks or chosen, at n3',
    );
    expect(eventFilterKey({ ...DEFAULT_EVENT_FILTER, topics: ['disk', 'chosen'] })).toBe(
      eventFilterKey({ ...DEFAULT_EVENT_FILTER, topics: ['chosen', 'disk'] }),
    );
  });
});

test('has no feed target before the first frame', () => {
  expect(buildEventFeedQuery({ frame: null, run: null, live: true, engine: 'ready' }, DEFAULT_EVENT_FILTER, true)).toBeNull();
});
