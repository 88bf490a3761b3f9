// One of the two runs, followed: its timeline, through which any moment of it can be had again, and what it brought.
import type { EventNumber, Micros } from '../../../base/units.ts';
import { Timeline, type Observer } from '../../../core/history/timeline.ts';
import type { JournalEntry, RunHeader } from '../../../core/sim/inputs.ts';
import { Account } from './account.ts';

/** Events between two yields. */
const PIECE = 500;

export class Side {
  readonly timeline: Timeline;
  readonly account = new Account();

  /** `observer`: whoever else wants to see its events. */
  constructor(header: RunHeader, journal: readonly JournalEntry[], observer?: Pick<Observer, 'onEvent'>) {
    const onEvent: Observer['onEvent'] = (branch, record, moment) => {
      this.account.observe(record, moment);
      observer?.onEvent(branch, record, moment);
    };
    this.timeline = new Timeline(header, journal, { observer: { onEvent, onFork: () => undefined, onGone: () => undefined } });
  }

  /** Executes it up to a time, or to where it ends before. `past`: past a check that fails too. Yields how many events there are. */
  *until(at: Micros, past: boolean): Generator<EventNumber, void> {
    const { timeline } = this;
    const on = (): boolean => (timeline.nextAt() ?? Infinity) <= at;
    yield* this.go(on);
    if (past && timeline.violation !== null && timeline.act({ kind: 'go-on' }, timeline.live.at).ok) yield* this.go(on);
  }

  /** Executes it up to an event. */
  *upTo(event: EventNumber): Generator<EventNumber, void> {
    yield* this.go(() => this.timeline.tipEvent < event);
  }

  private *go(on: () => boolean): Generator<EventNumber, void> {
    const { timeline } = this;
    while (on() && timeline.forward() !== null) if (timeline.tipEvent % PIECE === 0) yield timeline.tipEvent;
  }
}
