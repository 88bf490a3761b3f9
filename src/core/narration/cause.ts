// Describes the cause of an event, such as "n1's Prepare at 402.730". Uses only the event's own record, since the world stores no past
// records.
import { formatTime, formatAddress, USER_CLIENT_ID, type EventNumber } from '../../base/units.ts';
import type { TimerName } from '../../protocols/paxos/algorithm/effects.ts';
import type { AnyEventRecord } from '../sim/events.ts';
import type { ProtocolTexts } from './protocol-texts.ts';
import { clientPossessive } from './narration-helpers.ts';

/** Returns the number of the causing event. Null for inputs, and for timers and commands scheduled before the first event. */
export function causingEventOf(record: AnyEventRecord): EventNumber | null {
  const isScheduled = record.happening.kind === 'timer' || record.happening.kind === 'client';
  return record.cause === null || (isScheduled && record.cause === 0) ? null : record.cause;
}

/** Returns '' if no event in the run caused this one. */
export function causeText(record: AnyEventRecord, t: ProtocolTexts): string {
  const { happening: h } = record;
  const cause = causingEventOf(record);
  if (cause === null) return '';
  switch (h.kind) {
    case 'deliver':
      return h.flight.from === h.flight.to ? `its own sync at ${formatTime(h.flight.sentAt)}` : sentText(h.flight);
    case 'lose':
      return sentText(h.flight);
    case 'sync':
      return `the sync begun at ${formatTime(h.began)}`;
    case 'group':
      return 'a record written before';
    case 'timer':
      return h.timer === 'checkpoint' ? `the ${t.checkpoint} that it began` : TIMERS[h.timer];
    case 'client':
      return h.what === 'timeout' ? `${clientPossessive(h.client)} unanswered request` : `${clientPossessive(h.client)} wait`;
    case 'input':
      return '';
  }
}

const sentText = (f: { readonly from: number; readonly message: { readonly type: string }; readonly sentAt: number }): string =>
  `${f.from === USER_CLIENT_ID ? 'your' : `${formatAddress(f.from)}’s`} ${f.message.type} at ${formatTime(f.sentAt)}`;

const TIMERS: Readonly<Record<Exclude<TimerName, 'checkpoint'>, string>> = {
  election: 'its election time-out',
  candidacy: 'its time-out as a candidate',
  heartbeat: 'its heartbeat timer',
  probe: 'the round of probes that it began',
  resend: 'its resend timer',
  'catch-up': 'its catch-up timer',
  learn: 'its wait for what is chosen',
  batch: 'the batch that it began',

  'checkpoint-idle': 'its wait for a quiet moment',
  'checkpoint-bound': 'its wait for the others’ checkpoints',
  lease: 'the lease that it had noted',
};
