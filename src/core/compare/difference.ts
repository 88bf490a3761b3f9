// The ways in which the two sides of a comparison can differ, and the parts of the board that show each.
import { USER_CLIENT_ID, type Address, type Micros, type NodeId, type Slot } from '../../base/index.ts';
import { formatOperation, isSameCommand, type CommandId, type Operation, type OperationResult } from '../../consensus/index.ts';
import type { Harm } from '../harm/harm.ts';
import type { StandingLoss } from '../sim/cluster/standing-loss.ts';
import type { MessageViewModel, NodeStatus, NodeViewModel } from '../view/frame.ts';
import type { BoardPart, Pair } from './comparison.ts';

export interface CommandState extends CommandId {
  readonly since: Micros;
  readonly retries: number;
  /** Null while the user waits. */
  readonly reply: { readonly result: OperationResult; readonly micros: Micros } | null;
}

export type ComparedMessage = Pick<MessageViewModel, 'id' | 'from' | 'to' | 'content'>;

export type RecordState = 'unsynced' | 'synced' | 'damaged';

interface Of<Kind extends string, Value> {
  readonly kind: Kind;
  readonly sides: Pair<Value>;
}
type OfNode<Kind extends string, Value> = Of<Kind, Value> & { readonly node: NodeId };
type OfCell<Kind extends string, Value> = OfNode<Kind, Value> & { readonly slot: Slot };

/**
 * A command of the user has another result, is further on one side, or has taken longer. A `delay` is a retry or a much higher latency. The
 * command is null on a side that has not sent it.
 */
export type CommandDifference = Of<'result' | 'progress' | 'delay' | 'latency', CommandState | null> & { readonly operation: Operation };

/** `sides` has the value of each side. Entries, ballots and values are written as the board writes them. */
export type Difference =
  /** The engine or the rule code has failed, so the side stays at its last state. */
  | Of<'halted', boolean>
  /** Only one side has done a harm of this kind. */
  | Of<'harm', Harm | null>
  | CommandDifference
  /** Only Paxos for one value lists more than one value. */
  | (Of<'chosen', readonly string[]> & { readonly slot: Slot })
  /** The messages that only this side loses in its step, or has in flight. */
  | Of<'lost' | 'in-flight', readonly ComparedMessage[]>
  | OfNode<'status', NodeStatus>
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
  | (OfCell<'entry-record', RecordState> & { readonly entry: string })
  /** Whether the node knows that the entry is chosen. */
  | (OfCell<'entry-known', boolean> & { readonly entry: string })
  | (OfCell<'entry-ballot', string> & { readonly entry: string })
  | OfNode<'promise', string | null>
  /** The value of the first key that differs in the node's state machine, or null if it is absent. */
  | (OfNode<'value', string | null> & { readonly key: string })
  /** The number of nodes. */
  | Of<'size', number>
  /** The slots with a chosen no-op. Set only if the logs are compared without them. */
  | Of<'no-ops', readonly Slot[]>
  /** The number of replies that the simulated clients have received. */
  | Of<'replies', number>;

export type DifferenceOf<Kind extends Difference['kind']> = Extract<Difference, { readonly kind: Kind }>;
export type NodeDifference = Extract<Difference, { readonly node: NodeId }>;

export const isCommandDifference = (difference: Difference): difference is CommandDifference => 'operation' in difference;

/**
 * A `major` difference gets the headline when it appears. A `minor` one is a detail, or passes quickly. A `past` one only records how the
 * sides got to their state. The kinds are in the order of their importance.
 */
const WEIGHTS: Readonly<Record<Difference['kind'], 'major' | 'minor' | 'past'>> = {
  halted: 'major',
  harm: 'major',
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
  'entry-record': 'minor',
  'entry-known': 'minor',
  value: 'minor',
  promise: 'minor',
  'entry-ballot': 'minor',
  'in-flight': 'minor',
  replies: 'minor',
  size: 'minor',
  'no-ops': 'minor',
  delay: 'past',
  latency: 'past',
};
const KINDS = Object.keys(WEIGHTS);

export const weightOf = ({ kind }: Difference): 'major' | 'minor' | 'past' => WEIGHTS[kind];

/** After any change of timing or of the leader, these differ almost everywhere, so their outlines would hide the others. */
const KINDS_WITHOUT_OUTLINE: ReadonlySet<Difference['kind']> = new Set(['in-flight', 'entry-ballot', 'latency']);

/** Only the kind decides, so a difference keeps its outline for as long as it lasts. */
export const hasOutline = ({ kind }: Difference): boolean => !KINDS_WITHOUT_OUTLINE.has(kind);

/** Sorts the most important difference first. Two chosen entries in one slot matter more than a slot that only one side has reached. */
export function sortDifferences(differences: readonly Difference[]): Difference[] {
  const rankOf = (difference: Difference): number =>
    KINDS.indexOf(difference.kind) + (difference.kind === 'chosen' && difference.sides.some(({ length }) => length === 0) ? 0.5 : 0);
  return differences.toSorted((a, b) => rankOf(a) - rankOf(b));
}

export const harmedSideOf = ({ sides }: DifferenceOf<'harm'>): 0 | 1 => (sides[0] === null ? 1 : 0);

export const harmOf = ({ sides }: DifferenceOf<'harm'>): Harm => sides[0] ?? sides[1]!;

/** Returns the differences of the user's write that a read has missed, and of that read. */
export function listHarmedCommands(difference: DifferenceOf<'harm'>, differences: readonly Difference[]): CommandDifference[] {
  const harm = harmOf(difference);
  if (harm.kind !== 'missed-write') return [];
  const side = harmedSideOf(difference);
  return [...(harm.earlier.operation.op === 'get' ? [] : [harm.earlier]), harm.read].flatMap((command) =>
    differences.filter(isCommandDifference).filter(({ sides }) => sides[side] !== null && isSameCommand(sides[side], command)),
  );
}

export function slotOf(difference: Difference): Slot | null {
  const subject = difference.kind === 'harm' ? harmOf(difference) : difference;
  return subject.kind === 'ran-twice' ? subject.second.slot : 'slot' in subject ? subject.slot : null;
}

/** Returns the parts to outline for a harm. A missed write and a divergence need none: their commands and states have outlines already. */
function listHarmParts(harm: Harm): BoardPart[] {
  switch (harm.kind) {
    case 'missed-write':
    case 'diverged':
      return [];
    case 'ran-twice':
      return [harm.first, harm.second].map(({ slot }) => ({ kind: 'cell', node: null, slot }));
    case 'two-chosen':
      return [{ kind: 'cell', node: null, slot: harm.slot }];
    case 'two-leaders':
      return harm.nodes.map((node) => ({ kind: 'node', node }));
  }
}

/** Returns the parts of one side's board that show a difference. */
export function listParts(difference: Difference, side: 0 | 1): BoardPart[] {
  switch (difference.kind) {
    case 'harm':
      return difference.sides[side] === null ? [] : listHarmParts(harmOf(difference));
    case 'result':
    case 'progress':
    case 'delay':
    case 'latency': {
      const state = difference.sides[side];
      const operation = formatOperation(difference.operation);
      return state === null ? [] : [{ kind: 'command', client: USER_CLIENT_ID, operation, since: state.since }];
    }
    case 'chosen':
      return [{ kind: 'cell', node: null, slot: difference.slot }];
    case 'entry':
    case 'entry-record':
    case 'entry-known':
    case 'entry-ballot':
      return [{ kind: 'cell', node: difference.node, slot: difference.slot }];
    case 'lost':
    case 'in-flight':
      return difference.sides[side].map(({ id }) => ({ kind: 'message', id }));
    case 'size':
      return Array.from({ length: difference.sides[side] - Math.min(...difference.sides) }, (_, i) => ({
        kind: 'node',
        node: difference.sides[side] - i,
      }));
    case 'no-ops':
      return difference.sides[side].map((slot) => ({ kind: 'cell', node: null, slot }));
    case 'status':
    case 'role':
    case 'checkpoint':
    case 'decision':
      return [{ kind: 'node', node: difference.node }];
    case 'promise':
      return [{ kind: 'promise', node: difference.node }];
    case 'value':
      return [{ kind: 'memory', node: difference.node }];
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
