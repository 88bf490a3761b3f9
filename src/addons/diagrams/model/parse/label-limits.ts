// Refuses a message whose ballot or slots cannot be read exactly, because the readers would take the rest of them for a value.
import { quote, refuse } from '../../../../core/syntax/source-line.ts';
import type { ClassifiedStatement, MessageArrow } from './classify.ts';
import { splitFields, type Field } from './fields.ts';
import { findUnreadRange, hasLongSlot, MAX_RANGE_SLOTS } from './slots.ts';

const LONG_NUMBER = /^\d{16}/;

export function checkLabelLimits(statements: readonly ClassifiedStatement[]): void {
  for (const arrow of statements.filter((statement) => statement.kind === 'message')) {
    const { type, label, source } = arrow;
    if (hasLongSlot(label) || hasLongBallot(arrow)) refuse(source.line, quote(label), 'ballots and slots with at most 15 digits');
    // A Prepare covers all slots from its first one.
    const range = type === 'Prepare' ? undefined : findUnreadRange(label);
    if (range !== undefined)
      refuse(source.line, quote(range), `a range of at most ${MAX_RANGE_SLOTS} slots, written as in “Accept(2, slots 5-6, [X, Y])”`);
  }
}

/** A value may be a long number, such as a timestamp. Without a key, it is the last field. */
function hasLongBallot({ type, rest }: MessageArrow): boolean {
  const fields = splitFields(rest).filter(({ place, key }) => place !== 'remark' && key !== 'slot');
  const isBallot = ({ key, isPrior, isQuoted }: Field, i: number): boolean => {
    if (isQuoted || key === 'value') return false;
    if (i === 0) return type !== 'Decided' || fields.length > 1;
    return key === null ? i < fields.length - 1 : key === 'promised' || (key === 'ballot' && isPrior);
  };
  return fields.some((field, i) => LONG_NUMBER.test(field.text) && isBallot(field, i));
}
