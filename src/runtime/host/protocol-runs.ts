// The part of the protocol about where a run comes from: the start, the runs that this browser keeps, and those that are opened.
import type { EventNumber, Micros } from '../../base/units.ts';
import type { Config } from '../../core/sim/config.ts';
import type { Notice } from './protocol.ts';

export type RunRequest =
  /** The first message: resume a run that is kept, or begin with `fallback` where none is. `powerFailure`: restart every node from its stored disk. */
  | ({ readonly type: 'start'; readonly fallback: Fallback; readonly powerFailure: boolean } & StartFrom)
  /** Begins a new run; the one before is kept. */
  | { readonly type: 'open-scenario'; readonly title: string; readonly scenario: string }
  /** `at`: shown first at that virtual time; otherwise at the start. */
  | { readonly type: 'open-config'; readonly title: string; readonly config: Config; readonly at?: Micros }
  | { readonly type: 'open-trace'; readonly name: string; readonly text: string }
  /** Executes the run that is open by today’s engine, as a run of its own beside it. */
  | { readonly type: 'move-run' }
  /** Finds one engine on which all the scenarios finish. Opens nothing. */
  | { readonly type: 'choose-engine'; readonly scenarios: readonly string[] }
  /** Ends the opening of a file that is under way. */
  | { readonly type: 'stop-opening' }
  /** The runs that are kept, the one used last first. */
  | { readonly type: 'runs' }
  | { readonly type: 'open-run'; readonly run: string }
  | { readonly type: 'rename-run'; readonly run: string; readonly title: string }
  | { readonly type: 'remove-run'; readonly run: string }
  /** Any of them as a trace file's text. */
  | { readonly type: 'save-run'; readonly run: string };

/** What each reply carries. */
export interface RunReplies {
  start: null;
  'open-scenario': null;
  'open-config': null;
  /** A sentence where the trace could be followed only in part, or null. */
  'open-trace': { readonly note: string | null };
  /** What is another thing there, in a sentence or two. */
  'move-run': { readonly says: string };
  /** `notice` announces a fallback. `events` has the length of each scenario's run. */
  'choose-engine': { readonly engine: number; readonly notice: Notice | null; readonly events: readonly number[] };
  'stop-opening': null;
  runs: readonly KeptRun[];
  'open-run': null;
  'rename-run': null;
  'remove-run': null;
  'save-run': { readonly name: string; readonly text: string };
}

/** Which run the page wants, and what it knows of other tabs. */
export interface StartFrom {
  /** The path of the page's folder: whose runs are meant. */
  readonly home?: string;
  /** A kept run by its id; otherwise the one used last. */
  readonly wanted?: string | null;
  /** None of them: a new one begins with the fallback. */
  readonly fresh?: boolean;
  /** Tokens of tabs that are gone. */
  readonly left?: readonly string[];
  /** Goes on here, where another tab has the run. */
  readonly take?: boolean;
  /** Another tab has just taken the run: here it is only looked at. */
  readonly look?: boolean;
  /** What the page showed when it was left: the run goes on from there. */
  readonly shown?: Shown | null;
}

export interface Shown {
  readonly session: string;
  readonly branch: number;
  readonly at: Micros;
}

/** A run that this browser keeps. */
export interface KeptRun {
  readonly id: string;
  readonly title: string;
  /** ms since 1970. */
  readonly begun: number;
  readonly used: number;
  readonly events: EventNumber;
  readonly at: Micros;
  /** What it takes in the browser's storage, about. */
  readonly bytes: number;
  /** A person has done or written something in it. */
  readonly touched: boolean;
  /** The run is not an unchanged built-in world, so it is never evicted. */
  readonly custom?: boolean;
}

/** What begins where nothing is stored: the trace where there is one, and the scenario where there is none or it cannot be opened. */
export interface Fallback {
  readonly title: string;
  readonly scenario: string;
  /** `event`: the moment that is shown first; null: its end. */
  readonly trace?: { readonly name: string; readonly text: string; readonly event: EventNumber | null };
}

/** Events executed, of all. */
export interface OpeningProgress {
  readonly done: EventNumber;
  readonly total: EventNumber;
}
