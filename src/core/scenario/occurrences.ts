// Occurrences are conditions that hold only right after the event that caused them. Each is evaluated on a single event record.
import { assertNever } from '../../base/assert.ts';
import type { Address, Slot } from '../../base/units.ts';
import { matchesPattern, type MessagePattern } from './message-pattern.ts';
import type { NormalizedRecord, NodeEvent } from '../sim/node-event.ts';

/** The arguments that each occurrence accepts: a node or client (`who`), a slot followed by a node (`slot`), or a message pattern. */
export const OCCURRENCE_ARGUMENTS = {
  election: 'who',
  candidacy: 'who',
  'step-down': 'who',
  'back-off': 'who',
  follow: 'who',
  promise: 'who',
  refusal: 'slot',
  proposal: 'slot',
  adoption: 'slot',
  filling: 'slot',
  vote: 'slot',
  choice: 'slot',
  application: 'slot',
  'catch-up': 'slot',
  asking: 'who',
  resend: 'who',
  recovery: 'who',
  write: 'who',
  sync: 'who',
  retry: 'who',
  redirect: 'who',
  answer: 'who',
  duplicate: 'who',
  checkpointing: 'who',
  checkpointed: 'who',
  truncation: 'who',
  offer: 'who',
  installed: 'who',
  configuration: 'slot',
  removal: 'who',
  handover: 'who',
  resumption: 'who',
  'late-promises': 'who',
  'lease-refusal': 'who',
  read: 'who',
  'disk-full': 'who',
  sent: 'pattern',
  arrival: 'pattern',
  loss: 'pattern',
} as const satisfies Record<string, 'who' | 'slot' | 'pattern'>;

export type OccurrenceName = keyof typeof OCCURRENCE_ARGUMENTS;

export interface EventOccurrence {
  readonly name: OccurrenceName | 'no-op-chosen';
  readonly who: Address | null;
  readonly slot: Slot | null;
  readonly pattern: MessagePattern | null;
}

/** Whether the event caused this occurrence. */
export function occursInEvent(m: EventOccurrence, record: NormalizedRecord): boolean {
  switch (m.name) {
    case 'write':
      return record.written.length > 0 && matchesActor(m, record.actor);
    case 'sync':
      return record.happening.kind === 'sync' && record.happening.rows > 0 && matchesActor(m, record.actor);
    case 'retry':
      return record.worldNotes.some((n) => n.kind === 'invoke' && n.attempt > 1 && matchesActor(m, n.client));
    case 'redirect':
      return record.worldNotes.some((n) => n.kind === 'redirected' && matchesActor(m, n.client));
    case 'answer':
      return record.worldNotes.some((n) => n.kind === 'answered' && matchesActor(m, n.client));
    case 'disk-full':
      return record.worldNotes.some((n) => n.kind === 'disk-full' && matchesActor(m, n.node));
    case 'sent':
      return record.sent.some((f) => f.from !== f.to && matchesPattern(m.pattern!, f));
    case 'arrival':
      return record.happening.kind === 'deliver' && matchesPattern(m.pattern!, record.happening.flight);
    case 'loss':
      return record.happening.kind === 'lose' && matchesPattern(m.pattern!, record.happening.flight);
    default:
      return record.notes.some((n, i) => matchesNote(m, n) && matchesActor(m, record.noteActors?.[i] ?? record.actor) && matchesSlot(m, n));
  }
}

const matchesActor = (m: EventOccurrence, who: Address): boolean => m.who === null || m.who === who;
const matchesSlot = (m: EventOccurrence, n: NodeEvent): boolean => m.slot === null || ('slot' in n && n.slot === m.slot);

function matchesNote(m: EventOccurrence, n: NodeEvent): boolean {
  switch (m.name) {
    case 'election':
      return n.kind === 'elected';
    case 'candidacy':
      return n.kind === 'campaigned';
    case 'step-down':
      return n.kind === 'stepped-down';
    case 'back-off':
      return n.kind === 'backed-off';
    case 'follow':
      return n.kind === 'followed';
    case 'promise':
      return n.kind === 'supported';
    case 'vote':
      return n.kind === 'vote';
    case 'resend':
      return n.kind === 'resent';
    case 'refusal':
      return n.kind === 'rejected';
    case 'proposal':
      return n.kind === 'propose';
    case 'adoption':
      return n.kind === 'propose' && n.why === 'adopted';
    case 'filling':
      return n.kind === 'propose' && n.why === 'filled';
    case 'choice':
      return n.kind === 'chosen';
    case 'no-op-chosen':
      return n.kind === 'chosen' && n.entry.type === 'noop';
    case 'catch-up':
      return n.kind === 'chosen' && n.how === 'catch-up';
    case 'application':
      return n.kind === 'apply';
    case 'asking':
      return n.kind === 'requested-entries';
    case 'recovery':
      return n.kind === 'recovered';
    case 'checkpointing':
      return n.kind === 'checkpoint' && n.stage === 'begun';
    case 'checkpointed':
      return n.kind === 'checkpoint' && n.stage === 'saved';
    case 'truncation':
      return n.kind === 'truncate';
    case 'offer':
      return n.kind === 'offer';
    case 'installed':
      return n.kind === 'installed';
    case 'configuration':
      return n.kind === 'configured';
    case 'removal':
      return n.kind === 'membership' && n.stage === 'removed';
    case 'handover':
      return n.kind === 'membership' && n.stage === 'handed-over';
    case 'resumption':
      return n.kind === 'membership' && n.stage === 'resumed';
    case 'late-promises':
      return n.kind === 'membership' && n.stage === 'promises';
    case 'lease-refusal':
      return n.kind === 'lease-refused';
    case 'read':
      return n.kind === 'read' && n.stage === 'answered';
    case 'duplicate':
      return n.kind === 'apply' && n.results.some((r) => r.repeated);
    case 'write':
    case 'sync':
    case 'retry':
    case 'redirect':
    case 'answer':
    case 'sent':
    case 'arrival':
    case 'loss':
    case 'disk-full':
      return false; // Handled by `occursInEvent`.
    default:
      return assertNever(m.name);
  }
}
