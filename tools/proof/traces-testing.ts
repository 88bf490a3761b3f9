// Short traces of the Multi-Paxos model, and the finite structure in which the interpreter runs them.
import { ModelState, type Step, type Structure, type Value } from './interpreter.ts';
import { readMultiPaxosModel } from './model.ts';

export const MODEL = readMultiPaxosModel();

export const NODES = [1, 2, 3, 4];
export const BALLOTS = [1, 2, 3, 4];
export const SLOTS = [1, 2, 3];

/** The members of each configuration. The other entries are commands. */
export const MEMBERS: Readonly<Record<string, readonly number[]>> = { initial: [1, 2, 3], n4: [4], n234: [2, 3, 4], n1234: NODES };
export const ENTRIES = ['x', 'y', 'n4', 'n234', 'n1234'];

export interface Settings {
  readonly alpha: number;
  /** The quorum sizes of configurations with three members. The others use majorities (rule F3). */
  readonly quorum1: number;
  readonly quorum2: number;
}

export const DEFAULT_SETTINGS: Settings = { alpha: 1, quorum1: 2, quorum2: 2 };

export interface Vote {
  readonly ballot: number;
  readonly slot: number;
  readonly entry: string;
}

export type TraceAction =
  | {
      readonly type: 'promise';
      readonly node: number;
      readonly ballot: number;
      readonly firstSlot: number;
      readonly reports: readonly Vote[];
    }
  | ({ readonly type: 'propose'; readonly heard: readonly number[] } & Vote)
  | ({ readonly type: 'vote'; readonly node: number } & Vote)
  | { readonly type: 'choose'; readonly slot: number; readonly entry: string };

export const promise = (node: number, ballot: number, reports: readonly Vote[] = [], firstSlot = 1): TraceAction => ({
  type: 'promise',
  node,
  ballot,
  firstSlot,
  reports,
});
export const propose = (proposal: Vote, heard: readonly number[]): TraceAction => ({ type: 'propose', ...proposal, heard });
export const vote = (node: number, proposal: Vote): TraceAction => ({ type: 'vote', node, ...proposal });
export const choose = ({ slot, entry }: Vote): TraceAction => ({ type: 'choose', slot, entry });
export const proposal = (ballot: number, slot: number, entry: string): Vote => ({ ballot, slot, entry });

/** The nodes promise a ballot, and report no votes. */
export const elect = (ballot: number, nodes: readonly number[]): TraceAction[] => nodes.map((node) => promise(node, ballot));

/** The nodes vote for a proposal, and its entry is chosen. */
const accept = (value: Vote, nodes: readonly number[]): TraceAction[] => [...nodes.map((node) => vote(node, value)), choose(value)];

/** A leader that has heard from the nodes proposes, and the same nodes choose its entry. */
export const commit = (value: Vote, nodes: readonly number[]): TraceAction[] => [propose(value, nodes), ...accept(value, nodes)];

/** A set of nodes is a bit mask. */
const isMember = (node: Value, set: Value): boolean => (Number(set) & (1 << (Number(node) - 1))) !== 0;

function isQuorum(set: Value, configuration: Value, configuredSize: number): boolean {
  const members = MEMBERS[configuration];
  if (members === undefined) return false;
  const size = members.length === 3 ? configuredSize : Math.floor(members.length / 2) + 1;
  return members.filter((node) => isMember(node, set)).length >= size;
}

function createStructure({ alpha, quorum1, quorum2 }: Settings): Structure {
  const nodeSets = Array.from({ length: 2 ** NODES.length }, (_, set) => set);
  return {
    sorts: { Node: NODES, NodeSet: nodeSets, Ballot: BALLOTS, Slot: SLOTS, Entry: ['initial', ...ENTRIES] },
    fixed: {
      member: isMember,
      'ballot<': (a, b) => a < b,
      'slot<': (s, t) => s < t,
      'in-prefix': (t, s) => Number(t) <= Number(s) - alpha,
      'is-configuration': (entry) => entry in MEMBERS,
      'initial-configuration': 'initial',
      'phase1-quorum': (set, configuration) => isQuorum(set, configuration, quorum1),
      'phase2-quorum': (set, configuration) => isQuorum(set, configuration, quorum2),
    },
  };
}

export const initialState = (settings: Settings): ModelState => new ModelState(MODEL, createStructure(settings));

export function toStep(action: TraceAction): Step {
  switch (action.type) {
    case 'promise': {
      const covers = (slot: Value): boolean => Number(slot) >= action.firstSlot;
      const reports = (slot: Value, ballot: Value, entry: Value): boolean =>
        action.reports.some((report) => report.slot === slot && report.ballot === ballot && report.entry === entry);
      return { action: 'promise', args: { n: action.node, b: action.ballot, covers, reports } };
    }
    case 'propose': {
      const heard = (node: Value): boolean => action.heard.includes(Number(node));
      return { action: 'propose', args: { b: action.ballot, s: action.slot, e: action.entry, heard } };
    }
    case 'vote':
      return { action: 'vote', args: { n: action.node, b: action.ballot, s: action.slot, e: action.entry } };
    case 'choose':
      return { action: 'choose', args: { s: action.slot, e: action.entry } };
  }
}

/** Takes every action of a trace, legal or not. Returns the last state, and the names of all violated preconditions. */
export function runTrace(trace: readonly TraceAction[], settings = DEFAULT_SETTINGS): { state: ModelState; violated: string[] } {
  const violated: string[] = [];
  let state = initialState(settings);
  for (const step of trace.map(toStep)) {
    violated.push(...state.findViolatedPreconditions(step));
    state = state.after(step);
  }
  return { state, violated };
}

const X1 = proposal(1, 1, 'x');
const Y1 = proposal(1, 1, 'y');
const Y2 = proposal(2, 1, 'y');
const X_IS_CHOSEN = [...elect(1, [1, 2]), ...commit(X1, [1, 2])];
const Y_IS_CHOSEN_FIRST = [...elect(1, [1, 2]), propose(X1, [1, 2]), ...elect(2, [2, 3]), ...commit(Y2, [2, 3])];

/** For each precondition, a trace that violates only this one, and chooses both x and y in one slot. */
export const COUNTEREXAMPLES: Readonly<Record<string, readonly TraceAction[]>> = {
  'promise-not-lower': [...Y_IS_CHOSEN_FIRST, promise(2, 1, [Y2]), ...accept(X1, [1, 2])],
  'report-last-vote': [...X_IS_CHOSEN, ...elect(2, [2, 3]), ...commit(Y2, [2, 3])],
  'one-proposal': [...X_IS_CHOSEN, ...commit(Y1, [1, 2])],
  // The initial members choose x in slot 2 before they choose, in slot 1, that n4 alone governs slot 2.
  'known-prefix': [
    ...elect(1, [1, 2]),
    ...commit(proposal(1, 2, 'x'), [1, 2]),
    ...commit(proposal(1, 1, 'n4'), [1, 2]),
    ...elect(2, [4]),
    ...commit(proposal(2, 2, 'y'), [4]),
  ],
  'promise-quorum': [...X_IS_CHOSEN, ...elect(2, [3]), propose(Y2, [3]), ...accept(Y2, [2, 3])],
  'highest-vote': [...X_IS_CHOSEN, promise(2, 2, [X1]), promise(3, 2), ...commit(Y2, [2, 3])],
  proposed: [...X_IS_CHOSEN, ...accept(Y2, [2, 3])],
  'vote-not-lower': [...Y_IS_CHOSEN_FIRST, ...accept(X1, [1, 2])],
  'vote-quorum': [...Y_IS_CHOSEN_FIRST, ...accept(X1, [1])],
};

export interface LegalTrace {
  readonly title: string;
  readonly settings?: Settings;
  readonly trace: readonly TraceAction[];
  /** The chosen entries at the end, from slot 1 on. */
  readonly log: readonly string[];
}

export const LEGAL_TRACES: readonly LegalTrace[] = [
  { title: 'a majority chooses an entry', trace: X_IS_CHOSEN, log: ['x'] },
  {
    title: 'the old members choose within the window, and a new member chooses after it',
    settings: { ...DEFAULT_SETTINGS, alpha: 2 },
    trace: [
      ...elect(1, [1, 2]),
      ...commit(proposal(1, 2, 'x'), [1, 2]),
      ...commit(proposal(1, 1, 'n4'), [1, 2]),
      ...elect(1, [4]),
      ...commit(proposal(1, 3, 'y'), [4]),
    ],
    log: ['n4', 'x', 'y'],
  },
  {
    title: 'the last of two changes governs',
    trace: [
      ...elect(1, [1, 2, 3, 4]),
      ...commit(proposal(1, 1, 'n4'), [1, 2]),
      ...commit(proposal(1, 2, 'n234'), [4]),
      ...commit(proposal(1, 3, 'x'), [2, 3]),
    ],
    log: ['n4', 'n234', 'x'],
  },
  {
    title: 'promises omit a chosen slot',
    trace: [...X_IS_CHOSEN, promise(1, 2, [], 2), promise(2, 2, [], 2), ...commit(proposal(2, 2, 'y'), [1, 2])],
    log: ['x', 'y'],
  },
  {
    title: 'a promise is repeated after a vote in its ballot',
    trace: [...elect(1, [1, 2]), propose(X1, [1, 2]), vote(1, X1), promise(1, 1, [X1]), ...commit(X1, [1, 2])],
    log: ['x'],
  },
  {
    title: 'a leader adopts a vote that only a non-member reports',
    trace: [
      ...elect(1, [1, 2]),
      propose(X1, [1, 2]),
      vote(4, X1),
      ...elect(2, [1, 2, 3]),
      promise(4, 2, [X1]),
      propose(proposal(2, 1, 'x'), NODES),
      ...accept(proposal(2, 1, 'x'), [2, 3]),
    ],
    log: ['x'],
  },
  {
    title: 'one vote is a Phase 2 quorum if Phase 1 needs all members',
    settings: { alpha: 1, quorum1: 3, quorum2: 1 },
    trace: [...elect(1, [1, 2, 3]), propose(X1, [1, 2, 3]), ...accept(X1, [3])],
    log: ['x'],
  },
];
