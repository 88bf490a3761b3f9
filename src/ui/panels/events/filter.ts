import type { EventFilterCategory } from '../../../core/narration/described-event.ts';
import type { EventFilter } from '../../../runtime/host/protocol.ts';
import { formatEventNumber, formatInteger, formatAddress, capitalize, type Terms } from '../../../base/index.ts';
import type { LoadedEventRange } from './feed.ts';
import type { Capability } from '../../../core/sim/protocol/mode.ts';

/** The filter offers a topic only in a mode that has such events. */
export const TOPIC_REQUIREMENTS: Readonly<Partial<Record<EventFilterCategory, Capability>>> = {
  election: 'hasLeader',
  heartbeat: 'hasLeader',
  applied: 'hasLog',
  'catch-up': 'hasLog',
  checkpoint: 'hasLog',
  client: 'hasClients',
  read: 'hasClients',
  membership: 'hasMembershipChanges',
};

export const eventTopicLabels = (t: Terms): readonly (readonly [EventFilterCategory, string])[] => [
  ['election', 'Elections'],
  ['phase1', t.phase1],
  ['phase2', t.phase2],
  ['chosen', capitalize(t.choose.participle)],
  ['applied', 'Applied'],
  ['disk', 'Disks'],
  ['client', 'Clients'],
  ['network', 'Network'],
  ['heartbeat', 'Heartbeats'],
  ['fault', 'Faults'],
  ['catch-up', 'Catch-up'],
  ['checkpoint', capitalize(t.checkpoint.plural)],
  ['membership', 'Membership'],
  ['read', 'Reads and leases'],
  ['input', 'Your actions'],
  ['violation', 'Violations'],
];

export const DEFAULT_EVENT_FILTER: EventFilter = { text: '', topics: [], actor: 0, notableOnly: true };

export const isFilterActive = (f: EventFilter): boolean => f.text.trim() !== '' || f.topics.length > 0 || f.actor !== 0;

export const eventFilterKey = (f: EventFilter): string =>
  JSON.stringify([f.text.trim().toLowerCase(), [...f.topics].sort(), f.actor, f.notableOnly]);

/** Describes the match count and the searched range, such as `3 found in the whole run`. */
export function describeMatchCount({ items, low, high }: Pick<LoadedEventRange, 'items' | 'low' | 'high'>, tip: number): string {
  const found = items.length === 0 ? 'None found' : `${formatInteger(items.length)} found`;
  if (low <= 0 && high >= tip) return `${found} in the whole run`;
  if (high >= tip) return `${found}, searched back to event ${formatEventNumber(low)}`;
  return `${found} in events ${formatEventNumber(low)} to ${formatEventNumber(Math.max(low, high - 1))}`;
}

/** Describes the filter as a noun phrase, such as `notable events of n3`. */
export function describeEventFilter(f: EventFilter, t: Terms): string {
  const parts: string[] = [];
  if (f.text.trim() !== '') parts.push(`with “${f.text.trim()}”`);
  if (f.topics.length > 0) parts.push(`about ${f.topics.map((topic) => labelOf(topic, t).toLowerCase()).join(' or ')}`);
  if (f.actor !== 0) parts.push(`at ${formatAddress(f.actor)}`);
  return `${f.notableOnly ? 'notable events' : 'events'}${parts.length === 0 ? '' : ` ${parts.join(', ')}`}`;
}

const labelOf = (topic: EventFilterCategory, t: Terms): string => eventTopicLabels(t).find(([id]) => id === topic)?.[1] ?? topic;
