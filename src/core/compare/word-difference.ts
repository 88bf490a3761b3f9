// Puts a difference into words, as one clause for each side. A clause states only what its side shows, and never a cause.
import {
  formatAddress,
  formatDuration,
  formatInSlot,
  formatInteger,
  formatWordList,
  groupBy,
  nameRange,
  nodeName,
  pluralize,
  USER_CLIENT_ID,
  type NodeId,
  type Slot,
  type Terms,
} from '../../base/index.ts';
import { formatStateItem, type Operation } from '../../consensus/index.ts';
import { nameKey, nameOperation } from '../claims/entry-names.ts';
import { agree, joinClauses, nodesAndVerb } from '../claims/parts.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import { formatStandingLoss } from '../sim/cluster/standing-loss.ts';
import { mapPair, type Pair } from './comparison.ts';
import { slotOf, type CommandState, type ComparedMessage, type Difference, type DifferenceOf } from './difference.ts';

/** Differences with the same topic are worded together, such as the cells of one slot. */
export function topicOf(difference: Difference): unknown {
  if (!('node' in difference)) return difference;
  return JSON.stringify([
    difference.kind,
    slotOf(difference),
    'entry' in difference && difference.entry,
    'key' in difference && difference.key,
  ]);
}

/** `topic` has differences with one `topicOf`. */
export const wordTopic = (topic: readonly Difference[], terms: Pair<Terms>): Pair<string> =>
  mapPair(terms, (t, side) => wordSide(topic, side, t));

/** Returns ` in slot 3`, or '' if the protocol has only one slot. */
const inSlot = (slot: Slot, t: Terms): string => (t.onlySlot === undefined ? ` ${formatInSlot(slot, t)}` : '');

const nameCell = (entry: string): string => entry;

function wordSide(topic: readonly Difference[], side: 0 | 1, t: Terms): string {
  const first = topic[0]!;
  /** Groups the nodes by their value. Nodes with the `usual` value are left out if others remain. */
  function wordNodes<Value>(
    { sides: _ }: { readonly sides: Pair<Value> },
    usual: Value | undefined,
    word: (nodes: readonly NodeId[], value: Value) => string,
  ): string {
    const all = (topic as readonly unknown[] as readonly { node: NodeId; sides: Pair<Value> }[]).map(({ node, sides }) => ({
      node,
      value: sides[side],
    }));
    const unusual = all.filter(({ value }) => value !== usual);
    const groups = groupBy(unusual.length > 0 ? unusual : all, ({ value }) => value);
    return joinClauses(
      [...groups].map(([value, items]) =>
        word(
          items.map(({ node }) => node),
          value,
        ),
      ),
    );
  }
  const have = (nodes: readonly NodeId[]): string => nodesAndVerb(nodes, 'has', 'have');

  switch (first.kind) {
    case 'halted':
      return first.sides[side] ? 'an error has stopped the run' : 'the run goes on';
    case 'result':
    case 'progress':
    case 'latency':
      return wordCommand(first.operation, first.sides[side], first.kind === 'latency');
    case 'chosen': {
      const values = first.sides[side];
      const subject = values.length === 0 ? 'nothing' : formatWordList(values.map(nameCell));
      return `${subject} ${values.length > 1 ? 'are both' : 'is'} ${t.choose.participle}${inSlot(first.slot, t)}`;
    }
    case 'lost':
      return wordMessages(first.sides, side, 'lost');
    case 'in-flight':
      return wordMessages(first.sides, side, 'in flight');
    case 'status':
      return wordNodes(first, 'up', (nodes, status) => nodesAndVerb(nodes, STATUS_VERBS[status][0], STATUS_VERBS[status][1]));
    case 'network':
      return wordNetwork(first, side);
    case 'leader': {
      const leader = first.sides[side];
      return leader === null ? 'there is no leader' : `${nodeName(leader)} is the leader`;
    }
    case 'members':
      return `the members are ${formatNodeNames(first.sides[side])}`;
    case 'role':
      return wordNodes(first, 'follower', (nodes, role) => {
        const [singular, plural] = (t.onlySlot === undefined ? ROLE_VERBS : ONE_VALUE_ROLE_VERBS)[role];
        return nodesAndVerb(nodes, singular, plural);
      });
    case 'entry':
      return wordNodes(first, null, (nodes, entry) => {
        if (t.onlySlot !== undefined) return `${have(nodes)} ${t.voteFor.participle} ${entry ?? 'nothing'}`;
        return `${have(nodes)} ${entry === null ? 'nothing' : nameCell(entry)}${inSlot(first.slot, t)}`;
      });
    case 'checkpoint':
      return wordNodes(first, 0, (nodes, last) =>
        last === 0
          ? `${have(nodes)} no ${t.checkpoint.singular}`
          : `${have(nodes)} ${t.checkpoint.withArticle} of ${nameRange(t.slot, 1, last)}`,
      );
    case 'decision':
      return wordNodes(first, null, (nodes, value) =>
        value === null
          ? `${nodesAndVerb(nodes, 'knows', 'know')} of no chosen value`
          : `${nodesAndVerb(nodes, 'knows', 'know')} that ${value} is chosen`,
      );
    case 'entry-state':
      return wordNodes(first, undefined, (nodes, state) => {
        const entry = nameCell(first.entry);
        if (state === 'chosen') return `${nodesAndVerb(nodes, 'knows', 'know')} that ${entry} is ${t.choose.participle}`;
        if (state === 'damaged') return `${have(nodes)} a damaged record of ${entry}`;
        if (state === 'unsynced') return `${have(nodes)} not synced ${entry} yet`;
        const isKnownElsewhere = topic.every(({ sides }) => sides.includes('chosen' as never));
        return isKnownElsewhere ? `${nodesAndVerb(nodes, 'has', 'have')} only stored it` : `${have(nodes)} synced ${entry}`;
      });
    case 'entry-ballot':
      return wordNodes(first, undefined, (nodes, ballot) => `${have(nodes)} ${nameCell(first.entry)} from ${t.nameBallot(ballot)}`);
    case 'promise':
      return wordNodes(first, undefined, (nodes, ballot) =>
        ballot === null ? `${have(nodes)} seen no ${t.ballot.singular}` : `${have(nodes)} ${t.describePromiseMade(ballot)}`,
      );
    case 'value':
      return wordNodes(first, undefined, (nodes, value) =>
        value === null ? `${have(nodes)} no value for ${first.key}` : `${have(nodes)} applied ${formatStateItem(first.key, value)}`,
      );
    case 'replies':
      return `the other clients have received ${pluralize(first.sides[side], 'reply', 'replies')}`;
  }
}

const STATUS_VERBS = {
  up: ['is running', 'are running'],
  crashed: ['is down', 'are down'],
  paused: ['is paused', 'are paused'],
  damaged: ['cannot use its disk', 'cannot use their disks'],
  absent: ['does not exist', 'do not exist'],
} as const;

/** The leader of a side is another kind of difference, so this one is a node that a higher ballot has replaced. */
const ROLE_VERBS = {
  follower: ['is a follower', 'are followers'],
  candidate: ['is a candidate', 'are candidates'],
  leader: ['still acts as a leader', 'still act as leaders'],
} as const;

const ONE_VALUE_ROLE_VERBS = {
  follower: ['is not proposing', 'are not proposing'],
  candidate: ['is in Phase 1', 'are in Phase 1'],
  leader: ['is in Phase 2', 'are in Phase 2'],
} as const;

function wordCommand(operation: Operation, state: CommandState | null, showsLatency: boolean): string {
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

/** Names messages of one sender and content, such as `the Accept for x=1 from n1 to n2 and n3`. */
function nameMessages(messages: readonly ComparedMessage[]): string {
  const { from, content } = messages[0]!;
  const { name, detail } = content;
  const value =
    detail?.kind === 'entries' && detail.count === 1
      ? detail.listed[0]!.value
      : detail?.kind === 'command' || (detail?.kind === 'value' && !content.isReply)
        ? detail.value
        : '';
  const receivers = formatNodeNames([...new Set(messages.map(({ to }) => to))]);
  const subject = `${name}${value && ` for ${value}`}`;
  return from === USER_CLIENT_ID ? `your ${subject} to ${receivers}` : `${formatAddress(from)}’s ${subject} to ${receivers}`;
}

function wordMessages(sides: Pair<readonly ComparedMessage[]>, side: 0 | 1, fate: string): string {
  const messages = sides[side];
  if (messages.length === 0) return sides[1 - side]!.length === 1 ? 'it is not' : 'they are not';
  const [named] = groupBy(messages, ({ from, content }) => JSON.stringify([from, content])).values();
  const others = messages.length - named!.length;
  if (others === 0) return `${nameMessages(named!)} is ${fate}`;
  return `${nameMessages(named!)} and ${formatInteger(others)} more ${agree(messages.slice(named!.length), 'message', 'messages')} are ${fate}`;
}

const MAX_NAMED_LINKS = 3;

function wordNetwork({ sides }: DifferenceOf<'network'>, side: 0 | 1): string {
  const { cuts, losses } = sides[side];
  if (losses.length > 0) return `the network drops every ${formatWordList(losses.map(formatStandingLoss))}`;
  if (cuts.length === 0) return sides[1 - side]!.losses.length > 0 ? 'it does not' : 'they get through';
  const isCut = (from: number, to: number): boolean => cuts.some((cut) => cut[0] === from && cut[1] === to);
  const hub = cuts[0]!.find((address) => cuts.every(([from, to]) => (from === address || to === address) && isCut(to, from)));
  if (hub !== undefined)
    return `no messages pass between ${formatAddress(hub)} and ${cuts.length > 2 ? 'any of ' : ''}${formatNodeNames(cuts.flatMap(([from, to]) => (from === hub ? to : [])))}`;
  const links = cuts.flatMap(([from, to]) => {
    if (!isCut(to, from)) return `from ${formatAddress(from)} to ${formatAddress(to)}`;
    return from < to ? `between ${formatAddress(from)} and ${formatAddress(to)}` : [];
  });
  return `no messages pass ${links.length > MAX_NAMED_LINKS ? `over ${pluralize(links.length, 'link')}` : links.join(', or ')}`;
}
