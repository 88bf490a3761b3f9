// Describes a condition in English, for the goals of an assignment. `printCondition` prints the condition syntax instead.
import {
  assertNever,
  capitalize,
  formatWordList,
  formatNodeList,
  pluralize,
  formatInteger,
  formatAddress,
  withDefaultNotation,
  type Address,
  type Terms,
  formatInSlot,
} from '../../base/index.ts';
import { formatBallot, formatSpelledEntry } from '../../consensus/index.ts';
import type { ScenarioCondition, ConditionNodeSelector } from './condition.ts';
import { CLIENT_EVENTS, type EventCondition } from './occurrences.ts';
import { formatMessagePattern } from './message-pattern.ts';

/** Returns one sentence without a final period, such as `n2 has applied slot 9`. */
export function describeCondition(c: ScenarioCondition, t: Terms): string {
  const text = describeClause(c, t);
  // Names, commands and values keep their case. Only the default notation tells them from words.
  const startsWithWord = /^(?!del )[a-z]+ /.test(withDefaultNotation(() => describeClause(c, t)));
  return startsWithWord ? capitalize(text) : text;
}

const describeActor = (a: Address | null, fallback = 'a node'): string => {
  const name = a === null ? fallback : formatAddress(a);
  return name === 'you' ? 'your client' : name;
};
const describeScope = (where: ConditionNodeSelector): string =>
  where === 'somewhere' ? 'a running node' : where === 'everywhere' ? 'every running node' : formatAddress(where);
const describeSlot = (slot: number | null, t: Terms): string => (slot === null || slot === t.onlySlot ? '' : ` ${formatInSlot(slot, t)}`);
const describeChosen = (content: string | null, slot: number, t: Terms): string =>
  content === null
    ? `${slot === t.onlySlot ? t.entry.withArticle : `${t.slot.singular} ${slot}`} is ${t.choose.participle}`
    : `${describeContent(content)} is ${t.choose.participle}${describeSlot(slot, t)}`;
const describeContent = (content: string): string => (content === 'no-op' ? 'a no-op' : formatSpelledEntry(content));

function describeClause(c: ScenarioCondition, t: Terms): string {
  const describePart = (part: ScenarioCondition): string => describeClause(part, t);
  switch (c.kind) {
    case 'leader':
      return c.ballot === null
        ? `${describeActor(c.node)} leads`
        : `a node leads ${t.ballotPreposition} ${t.ballot.singular} ${formatBallot(c.ballot)}`;
    case 'no-leader':
      return 'no node leads';
    case 'candidate':
      return `${describeActor(c.node)} is a candidate`;
    case 'promised':
      return `${describeScope(c.where)} ${t.promised.condition} ${formatBallot(c.ballot)}`;
    case 'voted': {
      const ballot = c.ballot === null ? '' : `, ${t.ballotPreposition} ${t.ballot.singular} ${formatBallot(c.ballot)}`;
      const vote = t.goals.hasVoted(c.content === null ? null : describeContent(c.content), c.slot);
      return `${describeScope(c.where)} ${vote}${ballot}${c.synced ? `, and the ${t.vote.singular} is on its disk` : ''}`;
    }
    case 'log':
      return `the log of ${describeScope(c.where)} ${c.terms.length === 0 ? 'is empty' : `has the ${t.ballot.plural} ${c.terms.join(' ')}`}`;
    case 'chosen':
      return `${describeScope(c.where)} knows that ${describeChosen(c.content, c.slot, t)}`;
    case 'chosen-in-fact':
      return describeChosen(c.content, c.slot, t);
    case 'applied':
      return `${describeScope(c.where)} has applied ${t.slot.singular} ${c.slot}`;
    case 'no-op':
      return `a running node knows that ${t.slot.singular} ${c.slot} is filled with a no-op`;
    case 'gap':
      return `the log of ${describeScope(c.where)} has a gap${c.slot === null ? '' : ` at ${t.slot.singular} ${c.slot}`}`;
    case 'open':
      return `a leader has at least ${pluralize(c.slots, `open ${t.entry.singular}`, `open ${t.entry.plural}`)}`;
    case 'in-flight':
      return `at least ${pluralize(c.count, 'message')} “${formatMessagePattern(c.pattern)}” ${c.count === 1 ? 'is' : 'are'} in flight`;
    case 'unsynced':
      return `${describeActor(c.node)} has an unsynced record`;
    case 'all-synced':
      return c.node === null ? 'everything is synced' : `everything on ${formatAddress(c.node)} is synced`;
    case 'torn':
      return `the last record on the disk of ${formatAddress(c.node)} is torn`;
    case 'status':
      return c.status === 'damaged'
        ? `${formatAddress(c.node)} is halted with a damaged disk`
        : `${formatAddress(c.node)} ${STATUS_PHRASES[c.status]}`;
    case 'acknowledged':
      return `clients have received at least ${pluralize(c.count, 'reply', 'replies')}`;
    case 'acknowledged-operation':
      return `a client has received the reply to ${formatSpelledEntry(c.operation)}`;
    case 'unknown-outcome':
      return `${describeActor(c.client, 'a client')} does not know the outcome of its command`;
    case 'checkpoint':
      return `${describeScope(c.where)} has a ${t.checkpoint.singular} at ${t.slot.singular} ${c.slot} or later`;
    case 'truncated':
      return `${describeScope(c.where)} has truncated its log up to ${t.slot.singular} ${c.slot} or later`;
    case 'governs':
      return `according to the log of ${describeScope(c.where)}, the members are ${formatNodeList(c.members)}`;
    case 'membership':
      return c.is === 'removed' ? `${formatAddress(c.node)} is removed` : `${formatAddress(c.node)} is a ${c.is}`;
    case 'lease':
      return `${describeActor(c.node)} holds a lease`;
    case 'disk-is-full':
      return `the disk of ${formatAddress(c.node)} is full`;
    case 'violation':
      return c.invariant === null ? 'an invariant is violated' : `invariant ${c.invariant} is violated`;
    case 'events':
      return `at least ${formatInteger(c.events)} events have happened`;
    case 'moment':
      return describeOccurrence(c.moment, t);
    case 'all':
      return c.of.length === 2
        ? c.of.map(describePart).join(', and at the same time ')
        : `${formatWordList(c.of.map(describePart))}, all at the same time`;
    case 'any':
      return c.of.map(describePart).join(', or ');
    default:
      return assertNever(c);
  }
}

const STATUS_PHRASES = { up: 'is up', crashed: 'is down', paused: 'is paused' } as const;

/** The verb phrase for each event-based condition. `#` is replaced by the slot, if the condition names one. */
const occurrencePhrases = (t: Terms): Readonly<Record<EventCondition['name'], string>> => ({
  election: 'is elected',
  candidacy: 'starts an election',
  'step-down': 'steps down',
  'back-off': 'backs off from its election',
  follow: 'follows another leader',
  promise: t.goals.promises,
  refusal: 'rejects a message #',
  proposal: 'proposes an entry #',
  adoption: 'adopts a reported value #',
  filling: 'proposes a no-op for a gap #',
  vote: `${t.goals.votes} #`,
  choice: `learns what is ${t.choose.participle} #`,
  'no-op-chosen': `learns that a no-op is ${t.choose.participle}`,
  application: 'applies an entry #',
  'catch-up': `learns a ${t.choose.participle} entry by catching up #`,
  asking: 'requests missing entries',
  resend: 'resends an unanswered message',
  recovery: 'recovers from its disk',
  write: 'writes to its disk',
  sync: 'syncs its disk',
  retry: 'retries its command',
  redirect: 'is redirected to another node',
  answer: 'receives a reply',
  duplicate: 'detects a duplicate command',
  checkpointing: `begins a ${t.checkpoint.singular}`,
  checkpointed: `has finished a ${t.checkpoint.singular}`,
  truncation: 'truncates its log',
  offer: `sends a ${t.checkpoint.singular} to another node`,
  installed: `installs a ${t.checkpoint.singular} from another node`,
  configuration: 'applies a membership change #',
  removal: 'learns that it is removed',
  handover: 'transfers leadership',
  resumption: 'resumes after a membership change',
  'late-promises': `receives the ${t.promise.plural} that it still needs`,
  'lease-refusal': 'refuses because of a lease',
  read: 'answers a read without the log',
  'sync-failure': 'gets an error from fsync',
  'disk-full': 'finds its disk full',
  sent: 'is sent',
  arrival: 'arrives',
  loss: 'is lost',
  dropped: 'is dropped manually',
});

const ONE_VALUE_PHRASES = {
  election: 'completes Phase 1',
  candidacy: 'starts Phase 1',
  'step-down': 'gives up its attempt',
  'back-off': 'backs off',
  proposal: 'proposes a value #',
};

function describeOccurrence({ name, who: by, slot, pattern }: EventCondition, t: Terms): string {
  const template = { ...occurrencePhrases(t), ...(t.onlySlot !== undefined && ONE_VALUE_PHRASES) }[name];
  if (pattern !== null) return `a message “${formatMessagePattern(pattern)}” ${template}`;
  const phrase = template.replace(' #', describeSlot(slot, t));
  return `${describeActor(by, CLIENT_EVENTS.includes(name) ? 'a client' : 'a node')} ${phrase}`;
}
