// Puts a difference into words, as one clause for each side. A clause states only what its side shows, and never a cause.
import {
  formatAddress,
  formatDuration,
  formatInSlot,
  formatPossessive,
  formatWordList,
  groupBy,
  nameRange,
  nodeName,
  pluralize,
  type Address,
  type NodeId,
  type Slot,
  type Terms,
} from '../../base/index.ts';
import { formatStateItem, type Operation } from '../../consensus/index.ts';
import { nameKey, nameOperation } from '../claims/entry-names.ts';
import { agree, joinClauses, nodesAndVerb } from '../claims/parts.ts';
import type { Harm } from '../harm/harm.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import { formatStandingLoss } from '../sim/cluster/standing-loss.ts';
import {
  harmOf,
  slotOf,
  type CommandState,
  type ComparedMessage,
  type Difference,
  type DifferenceOf,
  type NodeDifference,
} from './difference.ts';

/** Differences that are worded together, such as the cells of one slot. They have the same kind. */
export type Topic = readonly Difference[];

/** Keeps the order of the differences. */
export function listTopics(differences: readonly Difference[]): Topic[] {
  const keyOf = (d: Difference): unknown =>
    'node' in d ? JSON.stringify([d.kind, slotOf(d), 'entry' in d && d.entry, 'key' in d && d.key]) : d;
  return [...groupBy(differences, keyOf).values()];
}

/** Returns ` in slot 3`, or '' if the protocol has only one slot. */
const inSlot = (slot: Slot, t: Terms): string => (t.onlySlot === undefined ? ` ${formatInSlot(slot, t)}` : '');

/** Returns null if the side has nothing to report, such as no entry or no lost message. The other side then has something. */
export function wordSide(topic: Topic, side: 0 | 1, t: Terms): string | null {
  const first = topic[0]!;
  if ('node' in first) return wordNodeTopic(first, topic, side, t);
  switch (first.kind) {
    case 'halted':
      return first.sides[side] ? 'An error has stopped the run' : null;
    case 'harm':
      return first.sides[side] === null ? wordAbsentHarm(harmOf(first), t) : null;
    case 'result':
    case 'progress':
      return wordCommand(first.operation, first.sides[side], false);
    case 'delay':
    case 'latency':
      return wordCommand(first.operation, first.sides[side], true);
    case 'chosen': {
      const values = first.sides[side];
      return values.length === 0
        ? null
        : `${formatWordList(values)} ${agree(values, 'is', 'are')} ${t.choose.participle}${inSlot(first.slot, t)}`;
    }
    case 'lost':
      return wordMessages(first.sides[side], 'lost');
    case 'in-flight':
      return wordMessages(first.sides[side], 'in flight');
    case 'network':
      return wordNetwork(first, side);
    case 'leader':
      return first.sides[side] === null ? 'There is no leader' : `${nodeName(first.sides[side])} is the leader`;
    case 'members':
      return `the members are ${formatNodeNames(first.sides[side])}`;
    case 'size':
      return `the cluster has ${pluralize(first.sides[side], 'node')}`;
    case 'no-ops':
      return first.sides[side].length === 0 ? null : `the log has ${pluralize(first.sides[side].length, 'no-op')}`;
    case 'replies':
      return `the other clients have received ${pluralize(first.sides[side], 'reply', 'replies')}`;
  }
}

/** Words the side that has done no harm of this kind. The harm itself has the sentence of its step. */
function wordAbsentHarm(harm: Harm, t: Terms): string {
  switch (harm.kind) {
    case 'missed-write':
      return 'No read has missed a write';
    case 'diverged':
      return 'No replicas have diverged';
    case 'ran-twice':
      return 'No write has been executed twice';
    case 'two-chosen':
      return t.onlySlot === undefined ? `No ${t.slot.singular} has two ${t.choose.participle} entries` : 'No second value is chosen';
    case 'two-leaders':
      return `No ${t.ballot.singular} has had two leaders`;
  }
}

const STATUS_VERBS = {
  crashed: ['is down', 'are down'],
  paused: ['is paused', 'are paused'],
  damaged: ['cannot use its disk', 'cannot use their disks'],
} as const;

/** The leader of a side is another kind of difference, so a `leader` here is one that a higher ballot has replaced. */
const ROLE_VERBS = { candidate: ['is a candidate', 'are candidates'], leader: ['still acts as a leader', 'still act as leaders'] } as const;
const ONE_VALUE_ROLE_VERBS = { candidate: ['is in Phase 1', 'are in Phase 1'], leader: ['is in Phase 2', 'are in Phase 2'] } as const;

const have = (nodes: readonly NodeId[]): string => nodesAndVerb(nodes, 'has', 'have');
const know = (nodes: readonly NodeId[]): string => nodesAndVerb(nodes, 'knows', 'know');
const conjugate = (nodes: readonly NodeId[], [singular, plural]: readonly [string, string]): string =>
  nodesAndVerb(nodes, singular, plural);

function wordNodeTopic(first: NodeDifference, topic: Topic, side: 0 | 1, t: Terms): string | null {
  /** Words the nodes that have the same value together. `word` returns null for the usual value. */
  function byValue<D extends NodeDifference>(
    { kind }: D,
    word: (nodes: readonly NodeId[], value: D['sides'][0 | 1]) => string | null,
  ): string | null {
    const groups = groupBy(
      topic.filter((d): d is D => d.kind === kind),
      ({ sides }): D['sides'][0 | 1] => sides[side],
    );
    const clauses = [...groups].flatMap(
      ([value, group]) =>
        word(
          group.map(({ node }) => node),
          value,
        ) ?? [],
    );
    return clauses.length === 0 ? null : joinClauses(clauses);
  }
  const hasLog = t.onlySlot === undefined;
  switch (first.kind) {
    case 'status':
      return byValue(first, (nodes, status) => (status === 'up' ? null : conjugate(nodes, STATUS_VERBS[status])));
    case 'role':
      return byValue(first, (nodes, role) =>
        role === 'follower' ? null : conjugate(nodes, (hasLog ? ROLE_VERBS : ONE_VALUE_ROLE_VERBS)[role]),
      );
    case 'entry':
      return byValue(
        first,
        (nodes, entry) => entry && `${have(nodes)} ${hasLog ? entry + inSlot(first.slot, t) : `${t.voteFor.participle} ${entry}`}`,
      );
    case 'checkpoint':
      return byValue(first, (nodes, last) =>
        last === 0 ? null : `${have(nodes)} ${t.checkpoint.withArticle} of ${nameRange(t.slot, 1, last)}`,
      );
    case 'decision':
      return byValue(first, (nodes, value) => value && `${know(nodes)} that ${value} is ${t.choose.participle}`);
    case 'entry-record':
      return byValue(first, (nodes, state) => {
        if (state === 'damaged') return `${have(nodes)} a damaged record of ${first.entry}`;
        return state === 'unsynced' ? `${have(nodes)} not synced ${first.entry} yet` : null;
      });
    case 'entry-known':
      return byValue(first, (nodes, isKnown) => (isKnown ? `${know(nodes)} that ${first.entry} is ${t.choose.participle}` : null));
    case 'entry-ballot':
      return byValue(first, (nodes, ballot) => `${have(nodes)} ${first.entry} from ${t.nameBallot(ballot)}`);
    case 'promise':
      return byValue(first, (nodes, ballot) => ballot && `${have(nodes)} ${t.describePromiseMade(ballot)}`);
    case 'value':
      return byValue(first, (nodes, value) =>
        value === null ? null : `${have(nodes)} ${formatStateItem(first.key, value)} in ${agree(nodes, 'its', 'their')} state`,
      );
  }
}

export function wordCommand(operation: Operation, state: Pick<CommandState, 'retries' | 'reply'> | null, showsLatency: boolean): string {
  if (state === null) return `you have not sent ${nameOperation(operation)}`;
  const name = operation.op === 'get' ? `your read of ${nameKey(operation)}` : nameOperation(operation);
  const retries = state.retries === 0 ? '' : pluralize(state.retries, 'retry', 'retries');
  if (state.reply === null) return `${name} has no reply${retries === '' ? ' yet' : ` after ${retries}`}`;
  const { result, micros } = state.reply;
  if (showsLatency) return `${name} took ${formatDuration(micros)}${retries && ` and ${retries}`}`;
  const after = retries && ` after ${retries}`;
  if (operation.op === 'get') return `${name} got ${result.value ?? 'no value'}${after}`;
  if (result.ok !== false) return `${name} is done${after}`;
  return `${name} ${operation.op === 'cas' ? 'has failed' : 'found no such key'}${after}`;
}

/** Returns the one command or value that a message carries, or ''. */
function valueIn({ detail, isReply }: ComparedMessage['content']): string {
  if (detail?.kind === 'entries') return detail.count === 1 ? detail.listed[0]!.value : '';
  return detail?.kind === 'command' || (detail?.kind === 'value' && !isReply) ? detail.value : '';
}

/** Names the first message with its copies to other receivers, as in `n1’s Accept for x=1 to n2 and n3`, and counts the others. */
function wordMessages(messages: readonly ComparedMessage[], fate: string): string | null {
  const [named] = groupBy(messages, ({ from, content }) => JSON.stringify([from, content])).values();
  if (named === undefined) return null;
  const { from, content } = named[0]!;
  const value = valueIn(content);
  const subject = `${formatPossessive(from)} ${content.name}${value && ` for ${value}`} to ${formatNodeNames([...new Set(named.map(({ to }) => to))])}`;
  const others = messages.length - named.length;
  return others === 0
    ? `${subject} is ${fate}`
    : `${subject} is ${fate}, and so ${others === 1 ? 'is' : 'are'} ${pluralize(others, 'other message')}`;
}

const MAX_NAMED_LINKS = 3;

function wordNetwork({ sides }: DifferenceOf<'network'>, side: 0 | 1): string | null {
  const { cuts, losses } = sides[side];
  if (losses.length > 0) return `the network drops every ${formatWordList(losses.map(formatStandingLoss))}`;
  const isCut = (from: Address, to: Address): boolean => cuts.some((cut) => cut[0] === from && cut[1] === to);
  const hub = cuts[0]?.find((address) => cuts.every(([from, to]) => (from === address || to === address) && isCut(to, from)));
  if (hub !== undefined)
    return `${formatAddress(hub)} is cut off from ${formatNodeNames(cuts.flatMap(([from, to]) => (from === hub ? to : [])))}`;
  const links = cuts.flatMap(([from, to]) => {
    if (!isCut(to, from)) return `from ${formatAddress(from)} to ${formatAddress(to)}`;
    return from < to ? `between ${formatAddress(from)} and ${formatAddress(to)}` : [];
  });
  if (links.length === 0) return null;
  return links.length > MAX_NAMED_LINKS ? `${pluralize(links.length, 'link')} are cut` : `No messages pass ${links.join(', or ')}`;
}
