import { expect, it } from 'vitest';
import { findDefaultRange, listRangeBounds, startAtOpening, type RangeKind, type RangeSource } from './step-range.ts';

/** A run with a step at every tenth event, played five events further. */
function makeSource(count: number, shownEvent: number | null): RangeSource {
  const step = {
    index: 0,
    at: 0,
    kind: 'request',
    role: 'request',
    label: '',
    episode: '',
    headline: 'A step',
    caption: 'A step',
  } as const;
  const steps = Array.from({ length: count }, (_, i) => ({ ...step, event: 10 * i }));
  const extent = {
    branch: 1,
    first: steps[0]!,
    last: steps.at(-1)!,
    startEvent: 0,
    endEvent: 10 * count - 5,
    isSelection: false,
    isPlain: true,
    stepCount: count,
    questionCount: 0,
  };
  return { extent, steps, stops: [], shownEvent, isPartial: false };
}

it.each<[RangeKind, number, number | null, number[]]>([
  ['steps', 30, 15, [0, 290]],
  ['events', 30, 15, [0, 295]],
  ['history', 400, 15, [0, 3995]],
  ['steps', 400, 2005, [1000, 2990]],
  ['steps', 400, null, [0, 1990]],
  ['events', 400, 2005, [1885, 2005]],
  ['events', 400, 0, [0, 120]],
])('an export by %s of %i steps at event %s covers %j, which the lists offer', (kind, count, shown, events) => {
  const source = makeSource(count, shown);
  const { first, last } = findDefaultRange(source, kind);
  expect([first.event, last.event]).toEqual(events);
  expect(listRangeBounds(source, kind).map(({ event }) => event)).toEqual(expect.arrayContaining(events));
});

it.each([
  ['request', [2880, 3000]],
  ['summary', [0, 20]],
] as const)('an export by events long after a last step of the kind %s covers %j', (kind, events) => {
  const source = makeSource(3, 3000);
  const steps = source.steps.map((step) => ({ ...step, kind }));
  const { first, last } = findDefaultRange({ ...source, steps, extent: { ...source.extent, endEvent: 3000 } }, 'events');
  expect([first.event, last.event]).toEqual(events);
});

it.each<[string, number, number, number[]]>([
  ['at a step', 30, 100, [100, 290]],
  ['between two steps', 30, 105, [100, 290]],
  ['at its end', 30, 290, [0, 290]],
  ['after more steps than an export can have', 400, 2500, [2500, 3990]],
])('the slides of a scenario that opens %s', (_, count, startEvent, events) => {
  const source = makeSource(count, startEvent);
  const { first, last } = findDefaultRange(startAtOpening({ ...source, extent: { ...source.extent, startEvent } }), 'steps');
  expect([first.event, last.event]).toEqual(events);
});
