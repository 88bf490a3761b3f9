// Describes a condition in English, for the goals of an assignment. `printCondition` prints the condition syntax instead.
import { assertNever } from '../../base/assert.ts';
import { joinWords, listNodes, plural } from '../../base/words.ts';
import { grouped, nameOf, type Address } from '../../base/units.ts';
import { printBallot } from '../../protocols/paxos/algorithm/ballot.ts';
import { termsOf, type Terms } from '../sim/terms.ts';
import type { Condition, Where } from './condition.ts';
import type { Occurrence } from './occurrences.ts';
import { printPattern } from './pattern.ts';

/** Returns one sentence without a final period, such as `Every node has applied slot 9`. */
export function sayCondition(c: Condition, t: Terms = termsOf()): string {
  const text = say(c, t);
  // Do not capitalize node names, client names or commands.
  return /^(?!del )[a-z]+ /.test(text) ? text.charAt(0).toUpperCase() + text.slice(1) : text;
}

const who = (a: Address | null, anybody = 'a node'): string => {
  const name = a === null ? anybody : nameOf(a);
  return name === 'you' ? 'your client' : name;
};
const at = (where: Where): string => (where === 'somewhere' ? 'a node' : where === 'everywhere' ? 'every node' : nameOf(where));
const chosen = (content: string | null, slot: number, t: Terms): string =>
  content === null ? t`slot ${slot} is chosen` : t`${thing(content)} is chosen in slot ${slot}`;
const thing = (content: string): string => (content === 'no-op' ? 'a no-op' : content);

function say(c: Condition, t: Terms): string {
  const each = (part: Condition): string => say(part, t);
  switch (c.kind) {
    case 'leader':
      return c.ballot === null ? `${who(c.node)} leads` : t`a node leads in ballot ${printBallot(c.ballot)}`;
    case 'no-leader':
      return 'no node leads';
    case 'candidate':
      return `${who(c.node)} is a candidate`;
    case 'promised':
      return t`${at(c.where)} has promised ballot ${printBallot(c.ballot)}`;
    case 'voted': {
      const ballot = c.ballot === null ? '' : t`, in ballot ${printBallot(c.ballot)}`;
      const vote = c.content === null ? t`has voted in slot ${c.slot}` : t`has voted for ${thing(c.content)} in slot ${c.slot}`;
      return `${at(c.where)} ${vote}${ballot}${c.synced ? t(', and the vote is on its disk') : ''}`;
    }
    case 'chosen':
      return `${at(c.where)} knows that ${chosen(c.content, c.slot, t)}`;
    case 'chosen-in-fact':
      return chosen(c.content, c.slot, t);
    case 'applied':
      return t`${at(c.where)} has applied slot ${c.slot}`;
    case 'no-op':
      return t`slot ${c.slot} is filled with a no-op`;
    case 'gap':
      return `the log of ${at(c.where)} has a gap${c.slot === null ? '' : t` at slot ${c.slot}`}`;
    case 'open':
      return `a leader has ${plural(c.slots, t('open slot'), t('open slots'))}`;
    case 'in-flight':
      return `${plural(c.count, 'message')} “${printPattern(c.pattern)}” ${c.count === 1 ? 'is' : 'are'} under way`;
    case 'unsynced':
      return `${who(c.node)} has a record that is not synced`;
    case 'all-synced':
      return c.node === null ? 'everything is synced' : `everything on ${nameOf(c.node)} is synced`;
    case 'torn':
      return `the last record on the disk of ${nameOf(c.node)} is torn`;
    case 'status':
      return c.status === 'damaged' ? `${nameOf(c.node)} stands still, with a damaged disk` : `${nameOf(c.node)} ${STATUS[c.status]}`;
    case 'acknowledged':
      return `clients have had ${c.count} answers`;
    case 'acknowledged-operation':
      return `a client has its answer to ${c.operation}`;
    case 'unknown-outcome':
      return `${who(c.client, 'a client')} does not know the outcome of its command`;
    case 'checkpoint':
      return t`${at(c.where)} has a checkpoint at slot ${c.slot} or later`;
    case 'truncated':
      return t`${at(c.where)} has cut its log up to slot ${c.slot}`;
    case 'governs':
      return `by the log of ${at(c.where)}, the members are ${listNodes(c.members)}`;
    case 'membership':
      return c.is === 'removed' ? `${nameOf(c.node)} is removed` : `${nameOf(c.node)} is a ${c.is}`;
    case 'lease':
      return `${who(c.node)} holds a lease`;
    case 'disk-is-full':
      return `the disk of ${nameOf(c.node)} is full`;
    case 'violation':
      return c.invariant === null ? 'a check fails' : `check ${c.invariant} fails`;
    case 'events':
      return `${grouped(c.events)} events have happened`;
    case 'moment':
      return sayMoment(c.moment, t);
    case 'all':
      return c.of.length === 2 ? c.of.map(each).join(', while ') : `${joinWords(c.of.map(each))}, all at the same time`;
    case 'any':
      return c.of.map(each).join(', or ');
    default:
      return assertNever(c);
  }
}

const STATUS = { up: 'is up', crashed: 'is down', paused: 'is paused' } as const;

/** The verb phrase for each occurrence. `#` is replaced by the slot, if the condition names one. */
const OCCURRENCES: Readonly<Record<Occurrence['name'], string>> = {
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
const BY_CLIENTS: readonly Occurrence['name'][] = ['retry', 'redirect', 'answer'];

function sayMoment({ name, who: by, slot, pattern }: Occurrence, t: Terms): string {
  if (pattern !== null) return `a message “${printPattern(pattern)}” ${OCCURRENCES[name]}`;
  const does = t(OCCURRENCES[name]).replace(' #', slot === null ? '' : t` in slot ${slot}`);
  return `${who(by, BY_CLIENTS.includes(name) ? 'a client' : 'a node')} ${does}`;
}
