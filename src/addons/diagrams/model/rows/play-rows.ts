// Puts rows of messages in time order, for the player and the rule switches of message sequences.
import { groupBy, majorityOf } from '../../../../base/index.ts';
import { NO_CAVEATS, type SequenceEvent, type SequenceMessage } from '../sequence.ts';
import {
  NO_BALLOT_INDEX,
  unusedName,
  type Envelope,
  type ExampleBallot,
  type ExampleStep,
  type FaultStep,
  type Reaction,
} from '../solve/example.ts';
import type { SwitchOffer } from '../solve/message-answer.ts';
import { playExample, type ExampleRun } from '../solve/play-example.ts';
import { toSolverProblem } from '../solve/problem.ts';
import { findSwitchOffers } from '../solve/switch-offers.ts';
import { chosenRanks, deliveriesOf, nodesOf, rankOfFreeValue, type Delivery, type History } from './message-history.ts';
import { listRowActors } from './row-actors.ts';
import { NO_RANK, type MessageRows, type Rank } from './message-rows.ts';

/** A smaller difference between the starts of two rows may come from their names. */
const MIN_INDENT = 3;

const isSameMessage = (a: Delivery, b: Delivery | undefined): boolean => a.kind === b?.kind && a.rank === b.rank;

/** Lower numbers come first, and earlier elements count more. `order` has the deliveries so far. */
type Priority = (delivery: Delivery, order: readonly Delivery[]) => readonly number[];

/** At equal priority, a message reaches all its receivers together, unless the rows are indented to show time. */
function mergeRows(deliveries: readonly Delivery[], priorityOf: Priority): Delivery[] {
  const queues = [...groupBy(deliveries, ({ node }) => node).values()].sort((a, b) => a[0]!.node - b[0]!.node);
  const showsTime = queues.some(([first]) => Math.abs(first!.column - queues[0]![0]!.column) >= MIN_INDENT);
  const order: Delivery[] = [];
  const sortKeyOf = (head: Delivery): readonly number[] => {
    const isWaiting = queues.some((queue) => queue.findIndex((other) => isSameMessage(head, other)) > 0);
    const continues = isSameMessage(head, order.at(-1));
    return [...priorityOf(head, order), showsTime ? head.column : 0, Number(!continues), Number(isWaiting), head.column];
  };
  while (order.length < deliveries.length) {
    const [next] = queues
      .filter((queue) => queue.length > 0)
      .map((queue) => ({ queue, key: sortKeyOf(queue[0]!) }))
      .sort((a, b) => a.key.map((part, i) => part - b.key[i]!).find((difference) => difference !== 0) ?? 0);
    order.push(next!.queue.shift()!);
  }
  return order;
}

/** A restart without an earlier crash stands for both. */
function listFaults({ kind, node }: Delivery, earlier: readonly Delivery[]): (FaultStep & { readonly kind: 'crash' | 'restart' })[] {
  const actor = node - 1;
  const isDown = earlier.findLast((other) => other.node === node)?.kind === 'crash';
  return [...(isDown ? [] : [{ kind: 'crash', actor } as const]), ...(kind === 'restart' ? [{ kind, actor }] : [])];
}

export function playRows(messages: MessageRows, history: History): ExampleRun {
  const { actors, ballots } = listRowActors(messages);
  const findChosen = (value: string | null, earlier: readonly Delivery[]): Rank | undefined =>
    chosenRanks(messages, earlier).findLast((rank) => history.values[rank] === value);
  const isBlocked = ({ kind, rank, value }: Delivery, earlier: readonly Delivery[]): boolean =>
    kind === 'decided'
      ? findChosen(value, earlier) === undefined
      : kind === 'accept' && !history.quorums.get(rank)!.every((promise) => earlier.includes(promise));
  // A server promises its own ballot before it sends a Prepare.
  const precedesOwnPromise = (delivery: Delivery, earlier: readonly Delivery[]): boolean => {
    const own = history.order.find((d) => d.outcome === 'promised' && d.rank === delivery.rank && d.node === ballots[d.rank]!.proposer + 1);
    return own !== undefined && own !== delivery && !earlier.includes(own);
  };
  const order = mergeRows(history.order, (d, earlier) => [Number(isBlocked(d, earlier)), Number(precedesOwnPromise(d, earlier))]);
  const steps = order.flatMap((delivery, i): ExampleStep[] => {
    const { kind, rank, node, value } = delivery;
    const earlier = order.slice(0, i);
    if (kind === 'crash' || kind === 'restart') return listFaults(delivery, earlier);
    if (kind === 'decided') {
      const envelope: Envelope = {
        type: 'Decided',
        ballot: NO_BALLOT_INDEX,
        from: ballots[findChosen(value, earlier)!]!.proposer,
        to: node - 1,
      };
      return [
        { kind: 'send', envelope },
        { kind: 'deliver', envelope },
      ];
    }
    const envelope: Envelope = {
      type: kind === 'prepare' ? 'Prepare' : 'Accept',
      ballot: rank,
      from: ballots[rank]!.proposer,
      to: node - 1,
    };
    const copies = order.filter((other) => isSameMessage(delivery, other));
    const receivers = copies[0] === delivery ? nodesOf(copies) : [];
    const sends = receivers.map((receiver): ExampleStep => ({ kind: 'send', envelope: { ...envelope, to: receiver - 1 } }));
    return [...sends, { kind: 'deliver', envelope, reaction: reactionTo(delivery, history) }];
  });
  return playExample({
    actors,
    ballots: ballots.map((ballot, rank) => ({ ...ballot, ...valuesOf(messages, history, rank) })),
    steps,
    ruleSwitch: null,
  });
}

/** Every reply arrives, except a Promise that would change its proposer's value. */
function reactionTo({ kind, rank, promised, voted, outcome }: Delivery, { quorums }: History): Reaction {
  const isRejected = outcome === 'rejected';
  const deliversReply = kind === 'accept' || isRejected || voted <= (quorums.get(rank)?.[0]!.voted ?? voted);
  return { isRejected, promised: Math.max(promised, rank), voted: outcome === 'voted' ? rank : voted, deliversReply };
}

function valuesOf(messages: MessageRows, { values, quorums }: History, rank: Rank): Pick<ExampleBallot, 'value' | 'wanted'> {
  const stated = values[rank] ?? null;
  const origin = stated === null ? undefined : rankOfFreeValue(stated);
  const value = origin === undefined ? stated : unusedName('new', values, origin + 1);
  return { value, wanted: quorums.get(rank)?.[0]!.voted === NO_RANK ? value : (messages.wantedValues[rank] ?? null) };
}

/** Tries the switches on one order of the rows, in which each Accept and each decision comes as late as it can. */
export function findSwitchOffersForRows(messages: MessageRows): SwitchOffer[] {
  const { actors, ballots } = listRowActors(messages);
  const order = mergeRows(deliveriesOf(messages), ({ kind, rank }, earlier) => {
    const prepared = nodesOf(earlier.filter((other) => other.kind === 'prepare' && other.rank === rank));
    const isFirstAccept = kind === 'accept' && !earlier.some((other) => other.kind === kind && other.rank === rank);
    return [
      Number(kind === 'decided'),
      Number(isFirstAccept && prepared.length < majorityOf(messages.rows.length)),
      isFirstAccept ? rank : NO_RANK,
    ];
  });
  const events = order.flatMap((delivery, i): SequenceEvent[] => {
    const { kind, rank: ballot, node, value, text } = delivery;
    const source = { line: i + 1, text };
    if (kind === 'crash' || kind === 'restart') return listFaults(delivery, order.slice(0, i)).map((fault) => ({ ...source, ...fault }));
    if (kind === 'decided') return [{ ...source, kind: 'chosen', value }];
    const event = { ...source, kind: 'message', delivery: 'immediate', from: ballots[ballot]!.proposer, to: node - 1 } as const;
    const request = {
      ...event,
      message: kind === 'prepare' ? ({ type: 'Prepare', ballot } as const) : ({ type: 'Accept', ballot, value } as const),
    };
    const reply = statedReplyTo(delivery, messages);
    return reply === null ? [request] : [request, { ...event, from: event.to, to: event.from, message: reply }];
  });
  return findSwitchOffers(toSolverProblem({ actors, ballots, events, ignoredLines: [], ...NO_CAVEATS, assumptions: [] }), 'none');
}

function statedReplyTo({ kind, rank: ballot, mark, reportedVote }: Delivery, { ballots }: MessageRows): SequenceMessage | null {
  if (mark === undefined) return null;
  if (mark === 'rejected') return { type: 'Reject', ballot, request: kind === 'prepare' ? 'Prepare' : 'Accept', promised: null };
  if (kind === 'accept') return { type: 'Accepted', ballot, value: null };
  if (reportedVote === undefined) return { type: 'Promise', ballot, vote: null };
  if (reportedVote === null) return { type: 'Promise', ballot, vote: 'none' };
  return {
    type: 'Promise',
    ballot,
    vote: { ballot: reportedVote.ballot === null ? null : ballots.indexOf(reportedVote.ballot), value: reportedVote.value },
  };
}
