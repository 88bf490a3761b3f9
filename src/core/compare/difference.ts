// The ways in which the two sides of a comparison can differ, and the parts of the board that show each.
import { USER_CLIENT_ID, type Address, type Micros, type NodeId, type Slot } from '../../base/index.ts';
import { formatOperation, type Operation, type OperationResult } from '../../consensus/index.ts';
import type { StandingLoss } from '../sim/cluster/standing-loss.ts';
import type { MessageViewModel, NodeStatus, NodeViewModel } from '../view/frame.ts';
import type { BoardPart, Pair } from './comparison.ts';

export interface CommandState {
  readonly since: Micros;
  readonly retries: number;
  /** Null while the user waits. */
  readonly reply: { readonly result: OperationResult; readonly micros: Micros } | null;
}

export type ComparedMessage = Pick<MessageViewModel, 'id' | 'from' | 'to' | 'content'>;

/** `chosen` means that the node knows it. */
export type EntryState = 'unsynced' | 'synced' | 'chosen' | 'damaged';

interface Of<Kind extends string, Value> {
  readonly kind: Kind;
  readonly sides: Pair<Value>;
}
type OfNode<Kind extends string, Value> = Of<Kind, Value> & { readonly node: NodeId };
type OfCell<Kind extends string, Value> = OfNode<Kind, Value> & { readonly slot: Slot };

/** `sides` has the value of each side. Entries, ballots and values are written as the board writes them. */
export type Difference =
  /** The engine or the rule code has failed, so the side stays at its last state. */
  | Of<'halted', boolean>
  /** A command of the user, which is null on a side that has not sent it. It has a different result, or only one side has its reply. */
  | (Of<'result' | 'progress' | 'latency', CommandState | null> & { readonly operation: Operation })
  /** Only Paxos for one value lists more than one value. */
  | (Of<'chosen', readonly string[]> & { readonly slot: Slot })
  /** The messages that only this side has lost since the previous stop, or has in flight. */
  | Of<'lost' | 'in-flight', readonly ComparedMessage[]>
  | OfNode<'status', NodeStatus | 'absent'>
  /** The faults that only this side has. */
  | Of<'network', { readonly cuts: readonly (readonly [Address, Address])[]; readonly losses: readonly StandingLoss[] }>
  | Of<'leader', NodeId | null>
  | Of<'members', readonly NodeId[]>
  | OfNode<'role', NodeViewModel['role']>
  | OfCell<'entry', string | null>
  /** The last slot that the node's checkpoint covers, or 0. */
  | OfNode<'checkpoint', Slot>
  /** In Paxos for one value, the value that the node knows to be chosen. */
  | OfNode<'decision', string | null>
  /** Both sides have `entry` in the cell. */
  | (OfCell<'entry-state', EntryState> & { readonly entry: string })
  | (OfCell<'entry-ballot', string> & { readonly entry: string })
  | OfNode<'promise', string | null>
  /** The value of the first key that differs in the node's state machine, or null if it is absent. */
  | (OfNode<'value', string | null> & { readonly key: string })
  /** The number of replies that the simulated clients have received. */
  | Of<'replies', number>;

export type DifferenceOf<Kind extends Difference['kind']> = Difference & { readonly kind: Kind };

/**
 * A `major` difference gets the headline when it appears, and always has an outline. A `minor` one is a detail, or passes quickly. A `past`
 * one only records how the sides got to their state. The kinds are in the order of their importance.
 */
const WEIGHTS: Readonly<Record<Difference['kind'], 'major' | 'minor' | 'past'>> = {
  halted: 'major',
  result: 'major',
  chosen: 'major',
  progress: 'major',
  status: 'major',
  network: 'major',
  lost: 'major',
  leader: 'major',
  members: 'major',
  entry: 'major',
  role: 'major',
  checkpoint: 'major',
  decision: 'major',
  'entry-state': 'minor',
  value: 'minor',
  promise: 'minor',
  'entry-ballot': 'minor',
  'in-flight': 'minor',
  replies: 'minor',
  latency: 'past',
};
const KINDS = Object.keys(WEIGHTS);

export const weightOf = ({ kind }: Difference): 'major' | 'minor' | 'past' => WEIGHTS[kind];

/** Sorts the most important difference first. Two chosen entries in one slot matter more than a slot that only one side has reached. */
export function sortDifferences(differences: readonly Difference[]): Difference[] {
  const rankOf = (difference: Difference): number =>
    KINDS.indexOf(difference.kind) + (difference.kind === 'chosen' && difference.sides.some(({ length }) => length === 0) ? 0.5 : 0);
  return differences.toSorted((a, b) => rankOf(a) - rankOf(b));
}

export const slotOf = (difference: Difference): Slot | null => ('slot' in difference ? difference.slot : null);

/** Returns the parts of one side's board that show a difference. */
export function listParts(difference: Difference, side: 0 | 1): BoardPart[] {
  switch (difference.kind) {
    case 'result':
    case 'progress':
    case 'latency': {
      const state = difference.sides[side];
      const operation = formatOperation(difference.operation);
      return state === null ? [] : [{ kind: 'command', client: USER_CLIENT_ID, operation, since: state.since }];
    }
    case 'chosen':
      return [{ kind: 'cell', node: null, slot: difference.slot }];
    case 'entry':
    case 'entry-state':
    case 'entry-ballot':
      return [{ kind: 'cell', node: difference.node, slot: difference.slot }];
    case 'lost':
    case 'in-flight':
      return difference.sides[side].map(({ id }) => ({ kind: 'message', id }));
    case 'status':
      return difference.sides[side] === 'absent' ? [] : [{ kind: 'node', node: difference.node }];
    case 'role':
    case 'checkpoint':
    case 'decision':
    case 'promise':
    case 'value':
      return [{ kind: 'node', node: difference.node }];
    case 'leader': {
      const leader = difference.sides[side];
      return leader === null ? [] : [{ kind: 'node', node: leader }];
    }
    case 'members':
      return difference.sides[side].flatMap((node) => (difference.sides[1 - side]!.includes(node) ? [] : { kind: 'node', node }));
    case 'halted':
    case 'network':
    case 'replies':
      return [];
  }
}
