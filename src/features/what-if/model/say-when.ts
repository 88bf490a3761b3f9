// Describes in English when a script action happens. For the editable scenario syntax, see `printTriggerCondition`.
import { nameOf } from '../../../base/units.ts';
import { formatSpan, joinWords, plural } from '../../../base/words.ts';
import { printCondition, type Condition } from '../../../core/scenario/condition.ts';
import type { Pattern } from '../../../core/scenario/pattern.ts';
import { protocolOfMessage } from '../../../core/sim/messages/table.ts';
import { termsOf } from '../../../core/sim/terms.ts';
import type { Step } from './story.ts';

export function sayWhen({ when, after }: Pick<Step, 'when' | 'after'>): string {
  const later = after === 0 ? '' : `${formatSpan(after)} later`;
  if (when === null) return later === '' ? 'At the same moment' : later;
  return `When ${sayCondition(when)}${later === '' ? '' : `, ${later}`}`;
}

/** Returns a qualifier such as ` for slot 8 from n5 to n1`, or an empty string. */
export function sayWhich({ type, slot, from, to }: Pattern): string {
  const t = termsOf({ protocol: protocolOfMessage(type) });
  return [
    slot === null ? '' : t` for slot ${slot}`,
    from === null ? '' : ` from ${nameOf(from)}`,
    to === null ? '' : ` to ${nameOf(to)}`,
  ].join('');
}

/** Describes the kinds of condition that are derived from a run. Other conditions, written by the user, are quoted. */
function sayCondition(c: Condition): string {
  switch (c.kind) {
    case 'in-flight': {
      const { type } = c.pattern;
      const one = c.count === 1 ? `${/^[AEIO]/.test(type) ? 'an' : 'a'} ${type}` : `${c.count} ${type} messages`;
      return `${one}${sayWhich(c.pattern)} ${c.count === 1 ? 'is' : 'are'} under way`;
    }
    case 'leader':
      return 'a node leads';
    case 'no-leader':
      return 'no node leads';
    case 'candidate':
      return 'a node is a candidate';
    case 'acknowledged':
      return `the clients have ${plural(c.count, 'answer')}`;
    case 'violation':
      return 'a check fails';
    case 'all':
      return joinWords(c.of.map(sayCondition));
    default:
      return `“${printCondition(c)}” holds`;
  }
}
