// An event description, as used by the event list, screen readers, exports and scenarios.
import type { Address, EventNumber, Micros } from '../../base/index.ts';
import type { AnyEventRecord } from '../sim/types.ts';
import type { TimelineMarkerKind } from '../sim/protocol/protocol-texts.ts';
import type { ClientReply } from './client-reply.ts';

export interface DescribedEvent {
  readonly event: EventNumber;
  readonly at: Micros;
  readonly actor: Address;
  /** The event's description, including the reason: "n2 promises ballot 3.n1, which is higher than its last promise (2.n3)." */
  readonly text: string;
  /** IDs of the SPEC.md rules that the event illustrates: `['A1', 'D2']`. */
  readonly rules: readonly string[];
  /** Number of the causing event. `describeEventCause` is its short description ("n1's Prepare at 402.730"). */
  readonly cause: EventNumber | null;
  readonly causeText: string;
  /** The event's importance. Elections, crashes, log gaps, chosen slots, violations and user actions rank above `routine`. */
  readonly interest: 'routine' | 'notable' | 'landmark';
  readonly topics: readonly EventFilterCategory[];
  /** ID of the client command involved (`c1#7`), or ''. `slot` is the log slot involved, or 0. */
  readonly command: string;
  readonly slot: number;
  /** Nodes that recovered from disk in this event, if any. */
  readonly recovered?: readonly number[];
  /** The reply to `command`, if its client receives it in this event. */
  readonly reply?: ClientReply;
}

export type EventFilterCategory =
  | 'election'
  | 'phase1'
  | 'phase2'
  | 'chosen'
  | 'applied'
  | 'disk'
  | 'client'
  | 'network'
  | 'heartbeat'
  | 'fault'
  | 'catch-up'
  | 'input'
  | 'checkpoint'
  | 'membership'
  | 'read'
  | 'violation';

export interface TimelineMarker {
  readonly event: EventNumber;
  readonly at: Micros;
  readonly kind: TimelineMarkerKind;
  readonly actor: Address;
  readonly text: string;
}

/** Explains a request ID such as `c1#7` or `you/2#1`. Returns '' for any other text. */
export function explainRequestId(id: string): string {
  const [, client, session, sequence] = /^(\w+)(?:\/(\d+))?#(\d+)$/.exec(id) ?? [];
  if (client === undefined) return '';
  const sender = session === undefined ? client : `${client === 'you' ? 'your' : `${client}’s`} client session ${session}`;
  return `${id} is request ${sequence} from ${sender}.`;
}

/** Returns the number of the causing event. Null for inputs, and for timers and commands scheduled before the first event. */
export function causingEventOf(record: AnyEventRecord): EventNumber | null {
  const isScheduled = record.happening.kind === 'timer' || record.happening.kind === 'client';
  return record.cause === null || (isScheduled && record.cause === 0) ? null : record.cause;
}
