// Scenario conditions that hold only right after a matching event. Each is evaluated on a single event record.
import type { Address, Slot } from '../../base/index.ts';
import { matchesMessagePattern, type MessagePattern } from './message-pattern.ts';
import type { NormalizedEventRecord, NodeEvent } from '../sim/types.ts';

/** The arguments of an event condition. Null matches anything. */
interface EventFilter {
  readonly who: Address | null;
  readonly slot: Slot | null;
  readonly pattern: MessagePattern | null;
}

export interface EventCondition extends EventFilter {
  readonly name: EventConditionName | 'no-op-chosen';
}

interface EventConditionSpec {
  /** The argument syntax: a node or client (`who`), a slot and a node (`slot`), or a message pattern. */
  readonly args: 'who' | 'slot' | 'pattern';
  readonly matches: (filter: EventFilter, record: NormalizedEventRecord) => boolean;
}

const matchesActor = (m: EventFilter, who: Address): boolean => m.who === null || m.who === who;
const matchesSlot = (m: EventFilter, n: NodeEvent): boolean => m.slot === null || ('slot' in n && n.slot === m.slot);

/** A condition on the events that a node reports. */
const nodeEvent = (args: 'who' | 'slot', test: (n: NodeEvent) => boolean): EventConditionSpec => ({
  args,
  matches: (m, r) => r.notes.some((n, i) => test(n) && matchesActor(m, r.noteActors?.[i] ?? r.actor) && matchesSlot(m, n)),
});

/** The event conditions by keyword. */
export const EVENT_CONDITIONS = {
  election: nodeEvent('who', (n) => n.kind === 'elected'),
  candidacy: nodeEvent('who', (n) => n.kind === 'campaigned'),
  'step-down': nodeEvent('who', (n) => n.kind === 'stepped-down'),
  'back-off': nodeEvent('who', (n) => n.kind === 'backed-off'),
  follow: nodeEvent('who', (n) => n.kind === 'followed'),
  promise: nodeEvent('who', (n) => n.kind === 'supported'),
  refusal: nodeEvent('slot', (n) => n.kind === 'rejected'),
  proposal: nodeEvent('slot', (n) => n.kind === 'propose'),
  adoption: nodeEvent('slot', (n) => n.kind === 'propose' && n.why === 'adopted'),
  filling: nodeEvent('slot', (n) => n.kind === 'propose' && n.why === 'filled'),
  vote: nodeEvent('slot', (n) => n.kind === 'vote'),
  choice: nodeEvent('slot', (n) => n.kind === 'chosen'),
  application: nodeEvent('slot', (n) => n.kind === 'apply'),
  'catch-up': nodeEvent('slot', (n) => n.kind === 'chosen' && n.how === 'catch-up'),
  asking: nodeEvent('who', (n) => n.kind === 'requested-entries'),
  resend: nodeEvent('who', (n) => n.kind === 'resent'),
  recovery: nodeEvent('who', (n) => n.kind === 'recovered'),
  write: { args: 'who', matches: (m, r) => r.written.length > 0 && matchesActor(m, r.actor) },
  sync: { args: 'who', matches: (m, r) => r.happening.kind === 'sync' && r.happening.rows > 0 && matchesActor(m, r.actor) },
  retry: { args: 'who', matches: (m, r) => r.worldNotes.some((n) => n.kind === 'invoke' && n.attempt > 1 && matchesActor(m, n.client)) },
  redirect: { args: 'who', matches: (m, r) => r.worldNotes.some((n) => n.kind === 'redirected' && matchesActor(m, n.client)) },
  answer: { args: 'who', matches: (m, r) => r.worldNotes.some((n) => n.kind === 'answered' && matchesActor(m, n.client)) },
  duplicate: nodeEvent('who', (n) => n.kind === 'apply' && n.results.some((r) => r.repeated)),
  checkpointing: nodeEvent('who', (n) => n.kind === 'checkpoint' && n.stage === 'begun'),
  checkpointed: nodeEvent('who', (n) => n.kind === 'checkpoint' && n.stage === 'saved'),
  truncation: nodeEvent('who', (n) => n.kind === 'truncate'),
  offer: nodeEvent('who', (n) => n.kind === 'offer'),
  installed: nodeEvent('who', (n) => n.kind === 'installed'),
  configuration: nodeEvent('slot', (n) => n.kind === 'configured'),
  removal: nodeEvent('who', (n) => n.kind === 'membership' && n.stage === 'removed'),
  handover: nodeEvent('who', (n) => n.kind === 'membership' && n.stage === 'handed-over'),
  resumption: nodeEvent('who', (n) => n.kind === 'membership' && n.stage === 'resumed'),
  'late-promises': nodeEvent('who', (n) => n.kind === 'membership' && n.stage === 'promises'),
  'lease-refusal': nodeEvent('who', (n) => n.kind === 'lease-refused'),
  read: nodeEvent('who', (n) => n.kind === 'read' && n.stage === 'answered'),
  'sync-failure': { args: 'who', matches: (m, r) => r.worldNotes.some((n) => n.kind === 'sync-failed' && matchesActor(m, n.node)) },
  'disk-full': { args: 'who', matches: (m, r) => r.worldNotes.some((n) => n.kind === 'disk-full' && matchesActor(m, n.node)) },
  sent: { args: 'pattern', matches: (m, r) => r.sent.some((f) => f.from !== f.to && matchesMessagePattern(m.pattern!, f)) },
  arrival: { args: 'pattern', matches: (m, r) => r.happening.kind === 'deliver' && matchesMessagePattern(m.pattern!, r.happening.flight) },
  loss: { args: 'pattern', matches: (m, r) => r.happening.kind === 'lose' && matchesMessagePattern(m.pattern!, r.happening.flight) },
  dropped: {
    args: 'pattern',
    matches: (m, r) => r.worldNotes.some((n) => n.kind === 'dropped' && matchesMessagePattern(m.pattern!, n.flight)),
  },
} satisfies Record<string, EventConditionSpec>;

export type EventConditionName = keyof typeof EVENT_CONDITIONS;

/** Has no keyword of its own: it is written as `no-op` without a slot. */
const NO_OP_CHOSEN = nodeEvent('who', (n) => n.kind === 'chosen' && n.entry.type === 'noop');

/** The events that happen on a client. All others happen on a node. */
export const CLIENT_EVENTS: readonly EventCondition['name'][] = ['retry', 'redirect', 'answer'];

export const matchesEventCondition = (m: EventCondition, record: NormalizedEventRecord): boolean =>
  (m.name === 'no-op-chosen' ? NO_OP_CHOSEN : EVENT_CONDITIONS[m.name]).matches(m, record);
