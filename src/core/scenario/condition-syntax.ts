// Parser and printer for conditions. The syntax is documented in docs/reference/scenarios.md, Conditions.
import {
  assertNever,
  formatAddress,
  currentNotation,
  notateProse,
  ok,
  sameJson,
  withDefaultNotation,
  type Result,
  type Address,
  type Slot,
  type Notation,
} from '../../base/index.ts';
import { describeExpectedWord } from '../syntax/expected-word.ts';
import { formatSpelledEntry, formatBallot, spellOperation, BARE_VALUE_KEY } from '../../consensus/index.ts';
import type { ScenarioCondition, ConditionNodeSelector } from './condition.ts';
import { EVENT_CONDITIONS, type EventCondition, type EventConditionName } from './occurrences.ts';
import { formatMessagePattern, parseMessagePattern } from './message-pattern.ts';
import {
  tryParse,
  NO_OP_KEYWORD,
  readMemberSets,
  readOperation,
  tryReadOperationText,
  throwUnexpectedToken,
  TokenReader,
} from '../syntax/token-reader.ts';

/** Parses a condition such as `gap 14` or `leader n3 and open 3`. `nodes` is the cluster size, if known. */
export function parseCondition(text: string, nodes?: number, notation?: Notation): Result<ScenarioCondition> {
  return tryParse(`“${text.trim()}”`, () => {
    const words = new TokenReader(text, nodes, notation);
    const condition = consumeCondition(words);
    words.end();
    return condition;
  });
}

/** Rewrites a condition that a user typed in the default notation, in which conditions are stored. */
export function toDefaultCondition(text: string, notation = currentNotation()): Result<string> {
  const parsed = parseCondition(text, undefined, notation);
  if (!parsed.ok) return parsed;
  const asDefault = parseCondition(text);
  return ok(asDefault.ok && sameJson(asDefault.value, parsed.value) ? text : printCondition(parsed.value));
}

/** Like `toDefaultCondition`, but returns an invalid condition unchanged, for a caller that reports the error later. */
export function asDefaultCondition(text: string): string {
  const converted = toDefaultCondition(text);
  return converted.ok ? converted.value : text;
}

/** Consumes a condition, stopping at the first word that cannot be part of it. `and` binds tighter than `or`. */
export function consumeCondition(words: TokenReader): ScenarioCondition {
  return consumeJoined(words, 'or', 'any', () => consumeJoined(words, 'and', 'all', () => consumeSimpleCondition(words)));
}

function consumeJoined(words: TokenReader, connective: string, kind: 'all' | 'any', take: () => ScenarioCondition): ScenarioCondition {
  const of = [take()];
  while (words.takeIf(connective)) of.push(take());
  return of.length === 1 ? of[0]! : { kind, of };
}

const STATE_KEYWORDS =
  'leader, no leader, ballot, candidate, promised, voted, synced, log, chosen, applied, no-op, gap, open, in flight, unsynced, up, crashed, paused, damaged, torn, acknowledged, unknown, checkpoint, truncated, configuration, member, learner, removed, lease, full, event or violation';

function describeExpected(found: string): string {
  const events = Object.keys(EVENT_CONDITIONS);
  const keywords = [...STATE_KEYWORDS.split(/, | or /), ...events];
  return describeExpectedWord(found, 'a condition', keywords, `${STATE_KEYWORDS}, or an event: ${events.join(', ')}`);
}

const RAFT_ALIASES: ReadonlyMap<string, string> = new Map([
  ['committed', 'chosen'],
  ['stored', 'voted'],
  ['term', 'promised'],
  ['snapshot', 'checkpoint'],
]);

function consumeSimpleCondition(words: TokenReader): ScenarioCondition {
  const written = words.take(describeExpected(''));
  const word = RAFT_ALIASES.get(written) ?? written;
  if (Object.hasOwn(EVENT_CONDITIONS, word) && word !== 'configuration')
    return { kind: 'moment', moment: consumeOccurrence(words, word as EventConditionName) };
  switch (word) {
    case 'leader':
      return { kind: 'leader', node: words.nodeIf(), ballot: null };
    case 'no':
      words.require('leader', 'leader, after “no”');
      return { kind: 'no-leader' };
    case 'ballot':
      return { kind: 'leader', node: null, ballot: words.ballot() };
    case 'candidate':
    case 'unsynced':
    case 'lease':
      return { kind: word, node: words.nodeIf() };
    case 'promised':
      return { kind: 'promised', ballot: words.ballot(), where: consumeWhere(words) };
    case 'voted':
    case 'synced':
      return word === 'synced' && !/^\d+$/.test(words.peek() ?? '')
        ? { kind: 'all-synced', node: words.nodeIf() }
        : consumeVoted(words, word === 'synced');
    case 'log':
      return { kind: 'log', terms: consumeLogTerms(words), where: consumeWhere(words) };
    case 'chosen': {
      const slot = words.slot();
      const content = consumeContent(words);
      const where = words.takeIf('in', 'fact') ? null : consumeWhere(words);
      // A `chosen` condition that gives a value but no node is evaluated against the votes on all disks.
      const inFact = where === null || (where === 'somewhere' && content !== null);
      return inFact ? { kind: 'chosen-in-fact', slot, content } : { kind: 'chosen', slot, content, where };
    }
    case 'applied':
      return { kind: 'applied', slot: words.slot(), where: consumeWhere(words) };
    case 'no-op':
    case 'noop':
      return consumeNoop(words);
    case 'gap':
      return { kind: 'gap', slot: words.slotIf(), where: consumeWhere(words) };
    case 'open':
      return consumeOpen(words);
    case 'in':
      words.require('flight', 'flight, after “in”');
      return { kind: 'in-flight', count: words.count('a number of messages', 0, 1_000_000), pattern: parseMessagePattern(words) };
    case 'up':
    case 'crashed':
    case 'paused':
    case 'damaged':
      return { kind: 'status', node: words.node(), status: word };
    case 'torn':
      return { kind: 'torn', node: words.node() };
    case 'acknowledged':
      return consumeAcknowledged(words);
    case 'unknown':
      return { kind: 'unknown-outcome', client: words.peek() === undefined || isConnective(words.peek()!) ? null : words.address() };
    case 'checkpoint':
    case 'truncated':
      return { kind: word, ...consumeNodeAndSlot(words) };
    case 'configuration':
      return consumeConfiguration(words);
    case 'member':
    case 'learner':
    case 'removed':
      return { kind: 'membership', node: words.node(), is: word };
    case 'full':
      return { kind: 'disk-is-full', node: words.node() };
    case 'event':
      return { kind: 'events', events: words.count('a number of events, such as 1204', 0, 1_000_000_000) };
    case 'violation':
      return { kind: 'violation', invariant: /^[IR]\d+$/.test(words.peek() ?? '') ? words.take('an invariant') : null };
    default:
      return throwUnexpectedToken(word, describeExpected(word));
  }
}

const isConnective = (word: string): boolean => word === 'and' || word === 'or' || word === 'within';

// Parses the arguments of `voted 14 3.n1 x=4 on n2`.
function consumeVoted(words: TokenReader, synced: boolean): ScenarioCondition {
  const slot = words.slot();
  const ballot = words.ballotIf();
  return { kind: 'voted', slot, ballot, content: consumeContent(words), where: consumeWhere(words), synced };
}

// Parses the terms of `log 1 1 2`, or `log empty`.
function consumeLogTerms(words: TokenReader): number[] {
  if (words.takeIf('empty')) return [];
  const terms: number[] = [];
  do terms.push(words.count('the terms of the log, such as 1 1 2, or empty', 1, 999_999_999));
  while (/^\d/.test(words.peek() ?? ''));
  return terms;
}

/** Consumes an optional entry: `x=4`, `del x` or `no-op`. */
function consumeContent(words: TokenReader): string | null {
  const next = words.peek();
  if (next === undefined || isConnective(next) || ['everywhere', 'on', 'in'].includes(next)) return null;
  // Unlike the value of a command, a proposed value can contain “=”, as in `v=x=1`.
  if (next.startsWith(`${BARE_VALUE_KEY}=`) && next.split('=').length > 2) return words.take('a value');
  return words.takeIf(NO_OP_KEYWORD) || words.takeIf('noop') ? NO_OP_KEYWORD : spellOperation(readOperation(words));
}

function consumeWhere(words: TokenReader): ConditionNodeSelector {
  if (words.takeIf('everywhere')) return 'everywhere';
  return words.takeIf('on') ? words.node() : 'somewhere';
}

// Parses a slot number and an optional node selector: `n1 50`, `50 on n1`, `50 everywhere` or `50`.
function consumeNodeAndSlot(words: TokenReader): { readonly slot: Slot; readonly where: ConditionNodeSelector } {
  const node = words.nodeIf();
  const slot = words.slot();
  return { slot, where: node ?? consumeWhere(words) };
}

// Parses `configuration {n1 n2 n4} governs [where]`. Without braces, it matches the event that applies a configuration, optionally for a
// slot or node.
function consumeConfiguration(words: TokenReader): ScenarioCondition {
  if (words.peek()?.startsWith('{') !== true) return { kind: 'moment', moment: consumeOccurrence(words, 'configuration') };
  const members = readMemberSets(words, 1)[0]!;
  words.require('governs', 'governs, after the members');
  return { kind: 'governs', members, where: consumeWhere(words) };
}

// With a slot, the condition tests that slot's state. Without a slot, it matches the event in which any no-op is chosen.
function consumeNoop(words: TokenReader): ScenarioCondition {
  const slot = words.slotIf();
  return slot === null
    ? { kind: 'moment', moment: { name: 'no-op-chosen', who: null, slot: null, pattern: null } }
    : { kind: 'no-op', slot };
}

function consumeOpen(words: TokenReader): ScenarioCondition {
  const slots = words.count('a number of slots', 1, 64);
  words.takeIf('slots');
  return { kind: 'open', slots };
}

function consumeAcknowledged(words: TokenReader): ScenarioCondition {
  // Without a key, `del` matches any delete.
  const isLastWord = words.peek(1) === undefined || isConnective(words.peek(1)!);
  const operation = isLastWord && words.takeIf('del') ? 'del' : tryReadOperationText(words);
  if (operation !== null) return { kind: 'acknowledged-operation', operation };
  return { kind: 'acknowledged', count: words.count('a number of replies, or a command such as x=4', 0, Number.MAX_SAFE_INTEGER) };
}

function consumeOccurrence(words: TokenReader, name: EventConditionName): EventCondition {
  const takes = EVENT_CONDITIONS[name].args;
  if (takes === 'pattern') return { name, who: null, slot: null, pattern: parseMessagePattern(words) };
  const slot = takes === 'slot' ? words.slotIf() : null;
  const who = /^(c\d+|you)$/.test(words.peek() ?? '') ? words.address() : words.nodeIf();
  return { name, who, slot, pattern: null };
}

/** Prints a condition for storage, in the syntax that `parseCondition` accepts. */
export const printCondition = (c: ScenarioCondition): string => withDefaultNotation(() => formatCondition(c));

/** Formats a condition for display: the same syntax, in the current notation. */
export function formatCondition(c: ScenarioCondition): string {
  const node = (n: Address | null): string => (n === null ? '' : ` ${formatAddress(n)}`);
  const where = (w: ConditionNodeSelector): string =>
    w === 'somewhere' ? '' : w === 'everywhere' ? ' everywhere' : ` on ${formatAddress(w)}`;
  const content = (held: { readonly content: string | null }): string =>
    held.content === null ? '' : ` ${formatSpelledEntry(held.content)}`;
  switch (c.kind) {
    case 'leader':
      return c.ballot === null ? `leader${node(c.node)}` : `ballot ${formatBallot(c.ballot)}`;
    case 'no-leader':
      return 'no leader';
    case 'candidate':
    case 'unsynced':
    case 'lease':
      return `${c.kind}${node(c.node)}`;
    case 'promised':
      return `promised ${formatBallot(c.ballot)}${where(c.where)}`;
    case 'voted':
      return `${c.synced ? 'synced' : 'voted'} ${c.slot}${c.ballot === null ? '' : ` ${formatBallot(c.ballot)}`}${content(c)}${where(c.where)}`;
    case 'log':
      return `log ${c.terms.join(' ') || 'empty'}${where(c.where)}`;
    case 'chosen':
      return `chosen ${c.slot}${content(c)}${where(c.where)}`;
    case 'chosen-in-fact':
      return `chosen ${c.slot}${content(c)} in fact`;
    case 'no-op':
      return `no-op ${c.slot}`;
    case 'gap':
      return `gap${c.slot === null ? '' : ` ${c.slot}`}${where(c.where)}`;
    case 'open':
      return `open ${c.slots}`;
    case 'in-flight':
      return `in flight ${c.count} ${formatMessagePattern(c.pattern)}`;
    case 'all-synced':
      return `synced${node(c.node)}`;
    case 'torn':
      return `torn ${formatAddress(c.node)}`;
    case 'status':
      return `${c.status} ${formatAddress(c.node)}`;
    case 'acknowledged':
      return `acknowledged ${c.count}`;
    case 'acknowledged-operation':
      return `acknowledged ${formatSpelledEntry(c.operation)}`;
    case 'unknown-outcome':
      return `unknown${node(c.client)}`;
    case 'applied':
    case 'checkpoint':
    case 'truncated':
      return `${c.kind} ${c.slot}${where(c.where)}`;
    case 'governs':
      return `configuration {${c.members.map(formatAddress).join(' ')}} governs${where(c.where)}`;
    case 'membership':
      return `${c.is} ${formatAddress(c.node)}`;
    case 'disk-is-full':
      return `full ${formatAddress(c.node)}`;
    case 'events':
      return `event ${c.events}`;
    case 'violation':
      return c.invariant === null ? 'violation' : `violation ${c.invariant}`;
    case 'moment':
      return formatOccurrence(c.moment);
    case 'all':
      return c.of.map(formatCondition).join(' and ');
    case 'any':
      return c.of.map(formatCondition).join(' or ');
    default:
      return assertNever(c);
  }
}

function formatOccurrence(m: EventCondition): string {
  const parts: string[] = [m.name === 'no-op-chosen' ? 'no-op' : m.name];
  if (m.slot !== null) parts.push(String(m.slot));
  if (m.who !== null) parts.push(formatAddress(m.who));
  if (m.pattern !== null) parts.push(formatMessagePattern(m.pattern));
  return parts.join(' ');
}

/** Formats a stored condition for display. It keeps its author's keywords, unless it has a key that looks like a node. */
export function formatConditionText(text: string): string {
  const parsed = parseCondition(text);
  if (!parsed.ok) return text;
  const converted = notateProse(text);
  const reread = parseCondition(converted, undefined, currentNotation());
  return reread.ok && sameJson(reread.value, parsed.value) ? converted : formatCondition(parsed.value);
}
