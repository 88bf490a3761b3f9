import type { Moment } from '../../core/history/moment.ts';
import type { AnyRecord } from '../../core/sim/events.ts';
import { describe } from '../../core/narration/describe.ts';
import type { DescribedEvent } from '../../core/narration/described.ts';

/** Describes an event, including any invariant violation found at it. `moment` is the state just after the event. */
export function inWords(record: AnyRecord, moment: Moment): DescribedEvent {
  const said = describe(record, moment.world);
  const { violation } = moment;
  if (violation === null || violation.event !== record.number) return said;
  return {
    ...said,
    text: `${violation.invariant} does not hold: ${violation.says} ${said.text}`,
    rules: [violation.invariant, ...said.rules],
    interest: 'landmark',
    topics: ['violation', ...said.topics],
  };
}
