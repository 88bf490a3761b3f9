// Describes in English when a script action happens. For the editable scenario syntax, see `printTriggerCondition`.
import { formatAddress } from '../../../base/units.ts';
import { formatDuration, formatWordList, pluralize } from '../../../base/format.ts';
import { printCondition, type ScenarioCondition } from '../../../core/scenario/condition.ts';
import type { MessagePattern } from '../../../core/scenario/message-pattern.ts';
import { protocolOfMessage } from '../../../core/sim/messages/table.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import type { WhatIfStep } from './what-if-script.ts';

export function describeStepTrigger({ when, after }: Pick<WhatIfStep, 'when' | 'after'>): string {
  const later = after === 0 ? '' : `${formatDuration(after)} later`;
  if (when === null) return later === '' ? 'At the same moment' : later;
  return `When ${describeTriggerCondition(when)}${later === '' ? '' : `, ${later}`}`;
}

/** Returns a qualifier such as ` for slot 8 from n5 to n1`, or an empty string. */
export function describeSlotAndEndpoints({ type, slot, from, to }: MessagePattern): string {
  const t = protocolUiTextsOf({ protocol: protocolOfMessage(type) });
  return [
    slot === null ? '' : ` for ${t.slot} ${slot}`,
    from === null ? '' : ` from ${formatAddress(from)}`,
    to === null ? '' : ` to ${formatAddress(to)}`,
  ].join('');
}

/** Describes an automatically derived trigger condition in English. Other kinds of condition, written by the user, are quoted. */
function describeTriggerCondition(c: ScenarioCondition): string {
  switch (c.kind) {
    case 'in-flight': {
      const { type } = c.pattern;
      const subject = c.count === 1 ? `${/^[AEIO]/.test(type) ? 'an' : 'a'} ${type}` : `${c.count} ${type} messages`;
      return `${subject}${describeSlotAndEndpoints(c.pattern)} ${c.count === 1 ? 'is' : 'are'} in flight`;
    }
    case 'leader':
      return 'a node leads';
    case 'no-leader':
      return 'no node leads';
    case 'candidate':
      return 'a node is a candidate';
    case 'acknowledged':
      return `the clients have ${pluralize(c.count, 'reply', 'replies')}`;
    case 'violation':
      return 'an invariant is violated';
    case 'all':
      return formatWordList(c.of.map(describeTriggerCondition));
    default:
      return `“${printCondition(c)}” holds`;
  }
}
