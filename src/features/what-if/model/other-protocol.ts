// Adapts a what-if script to the other protocol. Conditions such as "an Accept for slot 8 is in flight" have no meaning there, so each
// action runs at the same virtual time instead. An action on a message waits for the equivalent message type.
import type { MessagePattern } from '../../../core/scenario/message-pattern.ts';
import { MESSAGE_ROLES } from '../../../core/narration/protocol-info.ts';
import { messageTypesWithRole } from '../../../protocols/catalog.ts';
import type { WhatIfStep } from './what-if-script.ts';

const EQUIVALENT_MESSAGE_TYPES = MESSAGE_ROLES.map(messageTypesWithRole);

/** A message pattern that matches every slot. Heartbeats have no slot, so they do not match. */
const ANY_SLOT = { slot: 1, lastSlot: Number.MAX_SAFE_INTEGER };

function counterpart({ type, slot, from, to, content }: MessagePattern): MessagePattern {
  const other = EQUIVALENT_MESSAGE_TYPES.find((pair) => pair.some((t) => t === type))?.find((t) => t !== type) ?? type;
  return { type: other, ballot: null, content, from, to, ...(slot === null ? { slot } : ANY_SLOT) };
}

export function adaptStepToOtherProtocol(step: WhatIfStep): WhatIfStep {
  const { act, leader } = step;
  const timed = { ...step, sameTime: true, after: 0, then: 0 } as const;
  if (act.kind === 'message') {
    const pattern = counterpart(act.pattern);
    return {
      ...timed,
      act: { ...act, pattern, which: act.which === 'all' ? 'all' : 'oldest' },
      when: { kind: 'in-flight', count: 1, pattern },
    };
  }
  if (act.input.kind === 'go-on') return step;
  if (act.input.kind === 'campaign')
    return { ...timed, act: { kind: 'input', input: { kind: 'campaign', node: act.input.node } }, when: null };
  const needsLeader = ('node' in act.input && act.input.node === leader) || ['transfer', 'reconfigure'].includes(act.input.kind);
  return { ...timed, when: needsLeader ? { kind: 'leader', node: null, ballot: null } : null };
}
