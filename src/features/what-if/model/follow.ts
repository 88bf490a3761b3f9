// One of the two runs in a comparison: its seekable timeline and its collected results.
import type { EventNumber, Micros } from '../../../base/units.ts';
import { Timeline, type Observer } from '../../../core/history/timeline.ts';
import type { JournalEntry, RunHeader } from '../../../core/sim/inputs.ts';
import { Account } from './account.ts';

const PIECE = 500;

export class Side {
  readonly timeline: Timeline;
  readonly account = new Account();

  /** `observer` also receives every event of the run. */
  constructor(header: RunHeader, journal: readonly JournalEntry[], observer?: Pick<Observer, 'onEvent'>) {
    const onEvent: Observer['onEvent'] = (branch, record, moment) => {
      this.account.observe(record, moment);
      observer?.onEvent(branch, record, moment);
    };
    this.timeline = new Timeline(header, journal, { observer: { onEvent, onFork: () => undefined, onGone: () => undefined } });
  }

  /** Executes the run up to time `at`, or until it ends. Optionally continues past a violation. Yields the event count. */
  *until(at: Micros, past: boolean): Generator<EventNumber, void> {
    const { timeline } = this;
    const on = (): boolean => (timeline.nextAt() ?? Infinity) <= at;
    yield* this.go(on);
    if (past && timeline.violation !== null && timeline.act({ kind: 'go-on' }, timeline.live.at).ok) yield* this.go(on);
  }

  /** Executes the run up to the given event. */
  *upTo(event: EventNumber): Generator<EventNumber, void> {
    yield* this.go(() => this.timeline.tipEvent < event);
  }

  private *go(on: () => boolean): Generator<EventNumber, void> {
    const { timeline } = this;
    while (on() && timeline.forward() !== null) if (timeline.tipEvent % PIECE === 0) yield timeline.tipEvent;
  }
}
