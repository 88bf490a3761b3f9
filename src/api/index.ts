// What `import … from 'synod'` gives: a world to step, read and check from a program. The types stand here, and nothing of the engine's own is in them,
// so that they stay as they are while the engine changes. docs/reference/package.md is the manual. The package's types are made of this file alone.
import { LiveWorld } from './live-world.ts';

/**
 * Makes a cluster and carries out the lines of a scenario in it.
 * @param scenario its text, its JSON, or `world:ID` for a ready world; without it: five nodes and two clients
 * @throws Error where a line is not understood or cannot be done; the message says which and why
 */
export const makeWorld = (scenario = ''): World => new LiveWorld(scenario);

/** A simulated cluster. The same scenario and the same calls always give the same run. */
export interface World {
  /** How many events have happened. */
  readonly events: number;
  /** Virtual time in microseconds. */
  readonly at: number;
  /** Executes the next event. Null: nothing is left to happen, or a check has failed and the run stands still. */
  step(): Event | null;
  /**
   * Carries out lines of the scenario language: `crash n1`, `run 100ms`, `run until leader`, `drop next Accept any -> n3`.
   * @returns what the `show` and `trace` lines among them print; otherwise ''
   * @throws Error where a line is not understood or cannot be done; those before it have been
   */
  do(lines: string): string;
  /** Whether a condition of the scenario language holds now: `leader n2`, `chosen 3 everywhere`, `gap on n3`. */
  is(condition: string): boolean;
  /** The cluster as it is now, as plain data that does not change any more. */
  read(): State;
  /** The first rule of safety that does not hold in this run. Null: every rule has held so far. */
  check(): Violation | null;
  /** The run as a file's text: the laboratory opens it, and so do the commands. */
  trace(): string;
}

/** Something that happened. */
export interface Event {
  /** Its number, from 0. */
  readonly event: number;
  /** Virtual time in microseconds. */
  readonly at: number;
  /** Whose it is: `n1`, `c1`, `you`; null: nobody's. */
  readonly actor: string | null;
  /** A sentence, with the reason. */
  readonly text: string;
  /** The rules of Synod's specification that it follows: `A1`, `D2`. */
  readonly rules: readonly string[];
  /** The number of the event that made it happen; null: none did. */
  readonly cause: number | null;
}

export interface State {
  readonly events: number;
  readonly at: number;
  /** The node that leads the highest ballot; null: nobody leads. */
  readonly leader: string | null;
  readonly nodes: readonly NodeState[];
  /** What is chosen, by the votes on the disks, whether a node knows it or not. Slots that every log has cut off are left out. */
  readonly chosen: readonly Chosen[];
  /** The messages under way, oldest first. */
  readonly messages: readonly Message[];
}

export interface NodeState {
  /** `n1` */
  readonly name: string;
  /** `damaged`: it runs, but its disk cannot be trusted or is full, and it takes no part. */
  readonly status: 'up' | 'crashed' | 'paused' | 'damaged';
  readonly role: 'follower' | 'candidate' | 'leader';
  /** The highest ballot that it has promised: `3.n2`; null: none. */
  readonly promised: string | null;
  /** Every slot up to here is known to be chosen. */
  readonly commitIndex: number;
  /** Every slot up to here has been applied. */
  readonly appliedIndex: number;
  /** The slots in which it has something, in order. Those that it has cut off are left out. */
  readonly log: readonly LogSlot[];
  /** What its key–value machine holds. Empty while it is down. */
  readonly values: Readonly<Record<string, string>>;
}

export interface LogSlot {
  readonly slot: number;
  /** The most that is so: its vote is written, or synced as well (`voted`); the entry is known to be chosen; it has been applied. */
  readonly state: 'written' | 'voted' | 'chosen' | 'applied';
  /** `x=4`; `∅` is a no-op. */
  readonly entry: string;
  /** The ballot of its vote for the entry; null: it has learned the entry from others. */
  readonly ballot: string | null;
}

export interface Chosen {
  readonly slot: number;
  readonly entry: string;
}

export interface Message {
  readonly from: string;
  readonly to: string;
  /** `Prepare`, `Promise`, `Accept`, `Accepted`, … */
  readonly type: string;
  /** What it says, in a few words: `Accept 3 1.n1 x=4`. */
  readonly text: string;
  readonly sentAt: number;
  /** When it arrives, if nothing happens to it. */
  readonly arrivesAt: number;
}

export interface Violation {
  /** `I1` to `I13` */
  readonly invariant: string;
  /** The event that broke it. */
  readonly event: number;
  /** What is wrong, in a sentence. */
  readonly text: string;
  /** The two facts that disagree. */
  readonly facts: readonly [string, string];
}
