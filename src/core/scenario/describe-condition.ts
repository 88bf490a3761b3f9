// Describes a condition in English, for the goals of an assignment. `printCondition` prints the condition syntax instead.
import { assertNever } from '../../base/assert.ts';
import { joinWords, formatNodeList, plural } from '../../base/format.ts';
import { formatInteger, formatAddress, type Address } from '../../base/units.ts';
import { formatBallot } from '../../protocols/common/ballot.ts';
import { termTranslatorFor, type TermTranslator } from '../sim/terms.ts';
import type { Condition, NodeScope } from './condition.ts';
import type { EventOccurrence } from './occurrences.ts';
import { printPattern } from './message-pattern.ts';

/** Returns one sentence without a final period, such as `Every node has applied slot 9`. */
export function describeCondition(c: Condition, t: TermTranslator = termTranslatorFor()): string {
  const text = describeClause(c, t);
  // Do not capitalize node names, client names or commands.
  return /^(?!del )[a-z]+ /.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}

const describeActor = (a: Address | null, fallback = 'a node'): string => {
  const name = a === null ? fallback : formatAddress(a);
  return name === 'you' ? 'your client' : name;
};
const describeScope = (where: NodeScope): string =>
  where === 'somewhere' ? 'a node' : where === 'everywhere' ? 'every node' : formatAddress(where);
const describeChosen = (content: string | null, slot: number, t: TermTranslator): string =>
  content === null ? t`slot ${slot} is chosen` : t`${describeContent(content)} is chosen in slot ${slot}`;
const describeContent = (content: string): string => (content === 'no-op' ? 'a no-op' : content);

function describeClause(c: Condition, t: TermTranslator): string {
  const describePart = (part: Condition): string => describeClause(part, t);
  switch (c.kind) {
    case 'leader':
      return c.ballot === null ? `${describeActor(c.node)} leads` : t`a node leads in ballot ${formatBallot(c.ballot)}`;
    case 'no-leader':
      return 'no node leads';
    case 'candidate':
      return `${describeActor(c.node)} is a candidate`;
    case 'promised':
      return t`${describeScope(c.where)} has promised ballot ${formatBallot(c.ballot)}`;
    case 'voted': {
      const ballot = c.ballot === null ? '' : t`, in ballot ${formatBallot(c.ballot)}`;
      const vote = c.content === null ? t`has voted in slot ${c.slot}` : t`has voted for ${describeContent(c.content)} in slot ${c.slot}`;
      return `${describeScope(c.where)} ${vote}${ballot}${c.synced ? t(', and the vote is on its disk') : ''}`;
    }
    case 'chosen':
      return `${describeScope(c.where)} knows that ${describeChosen(c.content, c.slot, t)}`;
    case 'chosen-in-fact':
      return describeChosen(c.content, c.slot, t);
    case 'applied':
      return t`${describeScope(c.where)} has applied slot ${c.slot}`;
    case 'no-op':
      return t`slot ${c.slot} is filled with a no-op`;
    case 'gap':
      return `the log of ${describeScope(c.where)} has a gap${c.slot === null ? '' : t` at slot ${c.slot}`}`;
    case 'open':
      return `a leader has ${plural(c.slots, t('open slot'), t('open slots'))}`;
    case 'in-flight':
      return `${plural(c.count, 'message')} “${printPattern(c.pattern)}” ${c.count === 1 ? 'is' : 'are'} under way`;
    case 'unsynced':
      return `${describeActor(c.node)} has a record that is not synced`;
    case 'all-synced':
      return c.node === null ? 'everything is synced' : `everything on ${formatAddress(c.node)} is synced`;
    case 'torn':
      return `the last record on the disk of ${formatAddress(c.node)} is torn`;
    case 'status':
      return c.status === 'damaged'
        ? `${formatAddress(c.node)} stands still, with a damaged disk`
        : `${formatAddress(c.node)} ${STATUS_PHRASES[c.status]}`;
    case 'acknowledged':
      return `clients have had ${c.count} answers`;
    case 'acknowledged-operation':
      return `a client has its answer to ${c.operation}`;
    case 'unknown-outcome':
      return `${describeActor(c.client, 'a client')} does not know the outcome of its command`;
    case 'checkpoint':
      return t`${describeScope(c.where)} has a checkpoint at slot ${c.slot} or later`;
    case 'truncated':
      return t`${describeScope(c.where)} has cut its log up to slot ${c.slot}`;
    case 'governs':
      return `by the log of ${describeScope(c.where)}, the members are ${formatNodeList(c.members)}`;
    case 'membership':
      return c.is === 'removed' ? `${formatAddress(c.node)} is removed` : `${formatAddress(c.node)} is a ${c.is}`;
    case 'lease':
      return `${describeActor(c.node)} holds a lease`;
    case 'disk-is-full':
      return `the disk of ${formatAddress(c.node)} is full`;
    case 'violation':
      return c.invariant === null ? 'a check fails' : `check ${c.invariant} fails`;
    case 'events':
      return `${formatInteger(c.events)} events have happened`;
    case 'moment':
      return describeOccurrence(c.moment, t);
    case 'all':
      return c.of.length === 2 ? c.of.map(describePart).join(', while ') : `${joinWords(c.of.map(describePart))}, all at the same time`;
    case 'any':
      return c.of.map(describePart).join(', or ');
    default:
      return assertNever(c);
  }
}

const STATUS_PHRASES = { up: 'is up', crashed: 'is down', paused: 'is paused' } as const;

/** The verb phrase for each occurrence. `#` is replaced by the slot, if the condition names one. */
const OCCURRENCE_PHRASES: Readonly<Record<EventOccurrence['name'], string>> = {
  election: 'is elected',
  candidacy: 'starts an election',
  'step-down': 'steps down',
  'back-off': 'gives up its election for now',
  follow: 'follows another leader',
  promise: 'promises a ballot',
  refusal: 'refuses a message #',
  proposal: 'proposes an entry #',
  adoption: 'proposes again # what its quorum reported',
  filling: 'proposes a no-op for a gap #',
  vote: 'casts a vote #',
  choice: 'learns what is chosen #',
  'no-op-chosen': 'learns that a no-op is chosen',
  application: 'applies an entry #',
  'catch-up': 'learns a chosen entry by catching up #',
  asking: 'asks for entries that it lacks',
  resend: 'sends again what was not answered',
  recovery: 'comes back from its disk',
  write: 'writes to its disk',
  sync: 'syncs its disk',
  retry: 'sends its command again',
  redirect: 'is sent to another node',
  answer: 'gets an answer',
  duplicate: 'recognises a command that it has run before',
  checkpointing: 'begins a checkpoint',
  checkpointed: 'has finished a checkpoint',
  truncation: 'cuts its log',
  offer: 'sends a checkpoint to another node',
  installed: 'installs a checkpoint of another node',
  configuration: 'applies a change of members #',
  removal: 'learns that it is removed',
  handover: 'hands the lead over',
  resumption: 'goes on after a change of members',
  'late-promises': 'hears the promises that it still needs',
  'lease-refusal': 'refuses because of a lease',
  read: 'answers a read without the log',
  'disk-full': 'finds its disk full',
  sent: 'is sent',
  arrival: 'arrives',
  loss: 'is lost',
};
const CLIENT_OCCURRENCES: readonly EventOccurrence['name'][] = ['retry', 'redirect', 'answer'];

function describeOccurrence({ name, who: by, slot, pattern }: EventOccurrence, t: TermTranslator): string {
  if (pattern !== null) return `a message “${printPattern(pattern)}” ${OCCURRENCE_PHRASES[name]}`;
  const phrase = t(OCCURRENCE_PHRASES[name]).replace(' #', slot === null ? '' : t` in slot ${slot}`);
  return `${describeActor(by, CLIENT_OCCURRENCES.includes(name) ? 'a client' : 'a node')} ${phrase}`;
}
