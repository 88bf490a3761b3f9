// Searches a run by replaying it. The generators yield between chunks so that the caller can do other work. They do not modify the
// timeline.
import type { EventNumber } from '../../base/units.ts';
import type { AnyRecord } from '../sim/events.ts';
import type { Branch } from './branch.ts';
import type { Moment } from './moment.ts';
import type { Timeline } from './timeline.ts';
import type { Wanted } from './units.ts';

const PIECE = 1000;

/** Replays `count` events of the current branch, starting at `from`. `visit` receives each record and the state after it. */
export function* replay(
  t: Timeline,
  from: EventNumber,
  count: number,
  visit: (record: AnyRecord, moment: Moment) => void,
): Generator<void, void> {
  const end = Math.min(from + count, t.tipEvent);
  if (from >= end) return;
  const { current } = t;
  const moment = t.momentAt(from);
  yield* runOn(moment, current, end, visit);
}

function* runOn(
  moment: Moment,
  branch: Branch,
  end: EventNumber,
  visit: (record: AnyRecord, moment: Moment) => void,
): Generator<void, void> {
  while (moment.event < end) {
    visit(moment.step(branch.journal)!, moment);
    if (moment.event % PIECE === 0) yield;
  }
}

/** Returns up to `count` event records of the current branch, starting at `from`. */
export function records(t: Timeline, from: EventNumber, count: number): AnyRecord[] {
  const found: AnyRecord[] = [];
  drain(replay(t, from, count, (record) => found.push(record)));
  return found;
}

/** Returns the number of the last matching event in `[downTo, before)`, or null. */
export function* findBack(t: Timeline, before: EventNumber, wanted: Wanted, downTo: EventNumber = 0): Generator<void, EventNumber | null> {
  let end = Math.min(before, t.tipEvent);
  while (end > downTo) {
    const start = Math.max(downTo, t.keyframeBefore(end));
    let found: EventNumber | null = null;
    yield* replay(t, start, end - start, (record, moment) => {
      if (wanted(record, moment.world)) found = record.number;
    });
    if (found !== null) return found;
    end = start;
    yield;
  }
  return null;
}

/** Returns the target of a backward step: just after the previous matching event, or 0 if there is none. */
export function* stepBack(t: Timeline, wanted: Wanted): Generator<void, EventNumber> {
  const found = yield* findBack(t, t.shown.event - 1, wanted);
  return found === null ? 0 : found + 1;
}

/**
 * Returns the target of a forward step: just after the next matching event, or where the run stops. Searches on a clone. Returns null if
 * nothing matches within `bound` events.
 */
export function* stepForward(t: Timeline, wanted: Wanted, bound: number): Generator<void, EventNumber | null> {
  const ahead = t.shown.clone();
  const { journal } = t.current;
  const end = ahead.event + bound;
  try {
    while (ahead.event < end && !ahead.stops(journal)) {
      const record = ahead.step(journal);
      if (record === null || wanted(record, ahead.world)) return ahead.event;
      if (ahead.event % PIECE === 0) yield;
    }
  } catch {
    return ahead.event + 1; // Engine bug. Stepping there halts the run and reports the error.
  }
  return ahead.stops(journal) ? ahead.event : null;
}

/** Runs a generator to completion and returns its result. */
export function drain<T>(work: Generator<unknown, T>): T {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
  }
}
