// Public API of the `synod` package; see docs/reference/package.md. The published type declarations are generated from this file alone.
// They use no engine types, so they stay stable when the engine changes.
import { LiveWorld } from './live-world.ts';
import { loadAndCheckRules } from './test-rules.ts';
import { loadRuleSandbox as loadSandbox } from '../runtime/sandbox/load-sandbox.ts';

/**
 * Creates a cluster and runs a scenario in it.
 * @param scenario Scenario text or JSON, or `world:ID` for a built-in scenario. Defaults to five nodes and two clients.
 * @throws Error if a line is invalid or cannot be executed, or names another engine. The message gives the reason.
 */
export const makeWorld = (scenario = ''): World => new LiveWorld(scenario);

/** Await this once before calling `makeWorld` with a scenario that has rule code. */
export const loadRuleSandbox = (): Promise<void> => loadSandbox();

/**
 * Tries the functions of rule code on small inputs and on inputs from seeded runs, in the sandbox, as `synod test` does.
 * @returns A promise that is rejected if the source does not compile or defines no rule.
 */
export const testRules = (source: string): Promise<RuleReport> => loadAndCheckRules(source);

/** A simulated cluster. The same scenario and calls always produce the same run. */
export interface World {
  /** The engine version that executes the run. */
  readonly engine: number;
  /** Number of events executed so far. */
  readonly events: number;
  /** Virtual time in microseconds. */
  readonly at: number;
  /** One message for each scenario line so far that has no effect, such as a Multi-Paxos option in a Raft cluster. */
  readonly warnings: readonly string[];
  /** Executes the next event. Returns null if no events remain or a failed check has stopped the run. */
  step(): Event | null;
  /**
   * Executes lines of the scenario language, such as `crash n1`, `run 100ms`, `run until leader` or `drop next Accept any -> n3`.
   * @returns The output of any `show` and `trace` lines, or ''.
   * @throws Error if a line is invalid or cannot be executed. Lines already executed stay in effect.
   */
  do(lines: string): string;
  /** Evaluates a condition of the scenario language, such as `leader n2`, `chosen 3 everywhere` or `gap on n3`. */
  is(condition: string): boolean;
  /** Returns a snapshot of the cluster's current state as plain data. */
  read(): State;
  /** Returns the first safety violation in this run, or null if there is none. */
  check(): Violation | null;
  /** Serializes the run as a trace file that the web app and the CLI can open. */
  trace(): string;
}

/** An executed simulation event. */
export interface Event {
  /** Zero-based event number. */
  readonly event: number;
  /** Virtual time in microseconds. */
  readonly at: number;
  /** The node or client that acted, such as `n1`, `c1` or `you`, or null if there is none. */
  readonly actor: string | null;
  /** A sentence that describes the event and its reason. */
  readonly text: string;
  /** The rules of Synod's specification that the event follows, such as `A1` and `D2`. */
  readonly rules: readonly string[];
  /** Number of the event that caused this event, or null if there is none. */
  readonly cause: number | null;
}

export interface State {
  readonly events: number;
  readonly at: number;
  /** The leader with the highest ballot, or null if there is no leader. */
  readonly leader: string | null;
  readonly nodes: readonly NodeState[];
  /** Slots chosen according to the votes on disk, whether or not any node knows it. Excludes slots truncated from every log. */
  readonly chosen: readonly Chosen[];
  /** In-flight messages, oldest first. */
  readonly messages: readonly Message[];
}

export interface NodeState {
  /** Node name, such as `n1`. */
  readonly name: string;
  /** A `damaged` node is running but does not participate, because its disk is corrupt or full. */
  readonly status: 'up' | 'crashed' | 'paused' | 'damaged';
  readonly role: 'follower' | 'candidate' | 'leader';
  /** The highest promised ballot, such as `3.n2`, or null if there is none. */
  readonly promised: string | null;
  /** All slots up to this index are known to be chosen. */
  readonly commitIndex: number;
  /** All slots up to this index have been applied. */
  readonly appliedIndex: number;
  /** The node's nonempty slots in order, excluding truncated slots. */
  readonly log: readonly LogSlot[];
  /** Contents of the node's key-value store. Empty while the node is crashed. */
  readonly values: Readonly<Record<string, string>>;
}

export interface LogSlot {
  readonly slot: number;
  /** The furthest stage reached: vote `written`, vote synced (`voted`), entry known to be `chosen`, or entry `applied`. */
  readonly state: 'written' | 'voted' | 'chosen' | 'applied';
  /** Entry text, such as `x=4`. `∅` is a no-op. */
  readonly entry: string;
  /** Ballot of the node's vote for the entry, or null if it learned the entry from other nodes. */
  readonly ballot: string | null;
}

export interface Chosen {
  readonly slot: number;
  readonly entry: string;
}

export interface Message {
  readonly from: string;
  readonly to: string;
  /** Message type, such as `Prepare`, `Promise`, `Accept` or `Accepted`. */
  readonly type: string;
  /** Short description, such as `Accept 3 1.n1 x=4`. */
  readonly text: string;
  readonly sentAt: number;
  /** Scheduled arrival time, assuming the message is not lost. */
  readonly arrivesAt: number;
}

export interface Violation {
  /** Invariant ID, from `I1` to `I14`. */
  readonly invariant: string;
  /** Number of the event that violated the invariant. */
  readonly event: number;
  /** A sentence that describes the violation. */
  readonly text: string;
  /** Descriptions of the two observations that contradict each other and so violate the invariant. */
  readonly facts: readonly [string, string];
}

export interface RuleReport {
  /** `nothing-found` does not prove that the code is correct. */
  readonly verdict: 'nothing-found' | 'problem-found';
  /** The functions that the source defines. The others keep the built-in rule. */
  readonly functions: readonly string[];
  readonly warnings: readonly { readonly line: number; readonly message: string }[];
  /** For each function, the first call that threw, exceeded a limit or had an invalid result. */
  readonly failures: readonly RuleFailure[];
  /** One for each violated property, safety first. */
  readonly findings: readonly RuleFinding[];
  /** Number of calls that were tried. */
  readonly calls: number;
}

export interface RuleFailure {
  readonly kind: string;
  readonly message: string;
  readonly line: number | null;
  readonly input: Pick<RuleCall, 'name' | 'args'> | null;
}

export interface RuleFinding {
  /** Property ID, such as `accept-waits-for-fsync`. */
  readonly property: string;
  readonly kind: 'safety' | 'progress';
  readonly description: string;
  readonly call: RuleCall;
  /** For an unsafe quorum: a call in which other nodes form a quorum of the other phase. */
  readonly otherCall?: RuleCall;
}

export interface RuleCall {
  readonly name: string;
  readonly args: readonly unknown[];
  /** The returned value, or the reply and the node's state after the call. */
  readonly result: unknown;
  /** The executed lines, counted from 1. */
  readonly lines: readonly number[];
}
