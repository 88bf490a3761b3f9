// The claims of an answer to “Why?” can be true and still miss the question. These checks reject that.
import type { Claim } from '../../../src/core/claims/claim.ts';
import type { RunRecord } from './run-record.ts';

type Question = { kind: 'slot'; slot: number; node: number | null } | { kind: 'node'; node: number } | { kind: 'client'; client: number };

interface Cause {
  readonly event: number;
  readonly at: number;
  readonly claims: readonly Claim[];
}

export function isAbout(claim: Claim, question: Question, isOneValue: boolean): boolean {
  if (question.kind === 'client')
    return (
      (claim.kind === 'pending'
        ? claim.commands[0]!.client
        : claim.kind === 'client-idle' || claim.kind === 'replied'
          ? claim.client
          : null) === question.client
    );
  const node = claim.kind === 'stored' ? claim.nodes[0] : 'node' in claim ? claim.node : null;
  const isAboutSlot = isOneValue || question.kind === 'node' || ('slot' in claim && claim.slot === question.slot);
  return isAboutSlot && (question.node === null || node === question.node);
}

/** A cause lies in the past, and a crash or pause that is named as a cause has lasted until the question. */
export function isCause(record: RunRecord, { event, at, claims: [claim] }: Cause, asked: number): boolean {
  const stopped = claim?.kind === 'crash' ? claim.node : claim?.kind === 'input' && claim.input.kind === 'pause' ? claim.input.node : null;
  const hasRecovered = stopped !== null && record.events.slice(event, asked).some((e) => e.after[stopped - 1]!.status === 'up');
  return event <= asked && record.events[event - 1]?.at === at && !hasRecovered;
}
