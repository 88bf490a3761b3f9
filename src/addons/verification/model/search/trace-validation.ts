// Checks a run of the random search against its protocol's specification (docs/reference/specifications.md).
import { formatEventNumber, notateProse } from '../../../../base/index.ts';
import type { AnyEventRecord, AnyWorld } from '../../../../core/sim/types.ts';
import { bugSearchAdapterOf, type IllegalAction, type RunValidator } from './protocol-search.ts';
import { isEventDeferred } from '../../../../core/sim/event-facts.ts';

/** Returns an empty string for a run without an illegal action. A specification knows only the default names. */
export const describeIllegalAction = (action: IllegalAction | null): string =>
  action === null
    ? ''
    : `The first illegal action violates the precondition ${action.precondition} at event ${formatEventNumber(action.event)}: ${notateProse(action.says)}`;

/** At this interval of events, the validator forgets all but the latest `KEPT_SLOTS` chosen slots. */
const FORGET_INTERVAL = 16_384;
const KEPT_SLOTS = 1_024;

export class TraceValidation {
  private readonly validator: RunValidator;

  constructor({ header }: AnyWorld) {
    this.validator = bugSearchAdapterOf(header.config).makeRunValidator(header);
  }

  clone(): TraceValidation {
    return cloneState(this);
  }

  get firstIllegalAction(): IllegalAction | null {
    return this.validator.firstIllegalAction;
  }

  observe(record: AnyEventRecord, world: AnyWorld): void {
    if (this.firstIllegalAction !== null) return;
    if (!isEventDeferred(record)) this.validator.observe(record, world);
    if (record.number % FORGET_INTERVAL === FORGET_INTERVAL - 1) this.validator.forgetHistory(KEPT_SLOTS);
  }
}

/** Copies maps, sets and class instances. A validator's plain objects and arrays are immutable, and stay shared. */
function cloneState<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const prototype = Object.getPrototypeOf(value) as object;
  if (prototype === Object.prototype) return value;
  if (value instanceof Set) return new Set(value) as T;
  if (value instanceof Map) {
    const copy = new Map<unknown, unknown>();
    for (const [key, part] of value as Map<unknown, unknown>) copy.set(key, cloneState(part));
    return copy as T;
  }
  const copy = Object.create(prototype) as T;
  for (const key in value) copy[key] = cloneState(value[key]);
  return copy;
}
