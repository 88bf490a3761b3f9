// The claim about what a failover costs a client.
import { formatDuration, nodeName, type Micros, type NodeId } from '../../base/index.ts';
import { lasting, type ClaimRows } from './claim-row.ts';
import { nameOperation } from './entry-names.ts';
import type { ClientCommand } from './parts.ts';

/** The parts of a command's latency, in order. */
interface FailoverParts {
  /** From the first request to the last election of the node that has replied. */
  readonly electionMicros: Micros;
  /**
   * From there to the last timer of the client before the successful request, or 0 if that timer ended before the election. The successful
   * request is the first that the node handles after its last Redirect.
   */
  readonly timerMicros: Micros;
  /** From there to the reply. */
  readonly restMicros: Micros;
}

export interface FailoverClaims {
  /**
   * The user gets the reply to this command from `leader`, which was elected after the first request. At least one timeout precedes the
   * successful request, and `timeouts` of them end in `timerMicros`. With `endsWithPause`, that part ends with the pause after a Redirect
   * that names no leader. `earlierMicros` is the latency of the user's last command that was answered before this one was sent, if any.
   */
  'failover-cost': ClientCommand &
    FailoverParts & { leader: NodeId; timeouts: number; endsWithPause: boolean; earlierMicros: Micros | null };
}

type FailoverCost = FailoverClaims['failover-cost'];

const MILLISECOND: Micros = 1000;

/** Rounds the ends of the parts to milliseconds, so that the rounded parts add up to the rounded total. No part is rounded to 0. */
function roundParts({ electionMicros, timerMicros, restMicros }: FailoverParts): FailoverParts {
  const unit = [electionMicros, timerMicros, restMicros].some((part) => part > 0 && part < MILLISECOND) ? 1 : MILLISECOND;
  const round = (micros: Micros): Micros => Math.round(micros / unit) * unit;
  const electionEnd = round(electionMicros);
  const timerEnd = round(electionMicros + timerMicros);
  const end = round(electionMicros + timerMicros + restMicros);
  return { electionMicros: electionEnd, timerMicros: timerEnd - electionEnd, restMicros: end - timerEnd };
}

function describeTimerEnd({ timeouts, endsWithPause }: FailoverCost): string {
  if (endsWithPause) return 'your own pause between retries ended';
  return timeouts === 1 ? 'your own timeout ended' : `${timeouts} timeouts of your own had ended`;
}

export function describeFailoverCost(cost: FailoverCost): { readonly headline: string; readonly text: string } {
  const { operation, leader, earlierMicros } = cost;
  const { electionMicros, timerMicros, restMicros } = roundParts(cost);
  const total = formatDuration(cost.electionMicros + cost.timerMicros + cost.restMicros);
  const comparison = earlierMicros === null ? '' : ` Your previous command took ${formatDuration(earlierMicros)}.`;
  const headline = `Because of the failover, ${nameOperation(operation)} took ${total}.${comparison}`;
  const election = `${formatDuration(electionMicros)} passed until ${nodeName(leader)} was elected`;
  const rest = formatDuration(restMicros);
  if (timerMicros === 0) return { headline, text: `${election}. Your own timeout had ended by then, and your retry took ${rest} more.` };
  return {
    headline,
    text: `${election}, and ${formatDuration(timerMicros)} more until ${describeTimerEnd(cost)}. Your retry then took ${rest}.`,
  };
}

export const FAILOVER_CLAIMS = {
  'failover-cost': lasting('reason', 'built-in', (cost) => ({ text: describeFailoverCost(cost).text })),
} satisfies ClaimRows<FailoverClaims>;
