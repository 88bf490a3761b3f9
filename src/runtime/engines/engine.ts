// What an engine gives to the rest of Synod, and what it is given. The page’s worker, the exports and the command line reach every engine through
// this interface: today’s (src/runtime/host/engine.ts), and the frozen ones of earlier versions (`engine-N.frozen.js`), which are files with exactly these exports.
//
// Frozen files are never built again. So whatever stands here, and all that goes through it (the page’s protocol, frames, the store, event
// records), may only be extended: a field may be added where a frozen engine does not look, and what it gives may lack the newer fields. Nothing
// is renamed, removed, or given another meaning.
import type { EventNumber, Micros } from '../../base/units.ts';
import type { AnyRecord, Violation } from '../../core/sim/events.ts';
import type { AnyWorld } from '../../core/sim/world.ts';
import type { Library } from '../storage/library.ts';
import type { DescribedEvent } from '../../core/narration/described.ts';
import type { Course } from '../../core/trace/exports/executed.ts';
import type { Frame } from '../../core/view/frame.ts';

export interface Engine {
  /** The version of its behaviour. */
  readonly engine: number;
  /** The types of requests that its host knows (src/runtime/host/protocol.ts). */
  readonly requests: readonly string[];
  /** Its end of the page’s protocol. */
  readonly makeHost: (deps: EngineDeps) => Host;
  readonly traces: Traces;
}

export interface Host {
  readonly receive: (message: unknown) => void;
}

export interface EngineDeps {
  /** The runs that are kept; their stores are always today’s. */
  readonly openLibrary: (home: string) => Library;
  /** Takes what the host says to the page. */
  readonly post: (message: { readonly type: string }) => void;
  /** Real time in ms. */
  readonly now: () => number;
  /** Resolves after so many ms of real time; 0: as soon as messages that wait have been heard. */
  readonly sleep: (millis: number) => Promise<void>;
  /** A bug that is nobody’s answer. */
  readonly failed: (error: unknown) => void;
}

/**
 * What can be asked of a trace by its text alone. Long work is done in parts, so that whoever asked can pause, say how far it is, or stop. What
 * cannot be done is refused: an error whose name is `Refused` and whose message is a sentence for a person.
 */
export interface Traces {
  /** Executes every branch again and compares the digests. */
  readonly verify: (source: Source) => Work<Verified>;
  /** The run in words: its landmarks, or every event. */
  readonly show: (source: Source, options: { readonly events: boolean }) => Work<Shown>;
  /** The run as a text for another tool. */
  readonly write: (source: Source, options: WriteOptions) => Work<void>;
  /** Who judges traces by this challenge. */
  readonly grader: (challenge: Challenge) => (source: Source) => Work<Grade>;
  /** The run from its beginning, for whoever draws it. */
  readonly walk: (source: Source) => Walker;
}

/** A trace, or a scenario as the run that it opens with. */
export interface Source {
  /** What a refusal calls it. */
  readonly name: string;
  readonly text: string;
  /** By name or number, as a person says it, or by its id; null, or none: the current one. */
  readonly branch?: string | number | null;
}

export type Work<T> = Generator<Part, T>;

/** A piece of the text, perhaps an empty one, and how many events are behind it. */
export interface Part {
  readonly text: string;
  readonly done: EventNumber;
  readonly total: EventNumber;
}

export interface Verified {
  readonly equal: boolean;
  readonly says: string;
}

export interface Shown {
  /** No invariant is broken, and no digest differs. */
  readonly sound: boolean;
}

export interface WriteOptions {
  /** The id of one of `EXPORTS`. */
  readonly format: string;
  /** The stretch of one row of metrics. */
  readonly every?: Micros;
  /** Events from … to …; all where nothing is said. */
  readonly from?: EventNumber;
  readonly to?: EventNumber;
}

export interface Challenge {
  /** Where traces must start: the text of a scenario, or of a trace that ends there (engine 3 knows none). */
  readonly scenario: string;
  /** The ready world that it is, of which each engine has its own text; null: none. */
  readonly world: string | null;
  /** Conditions of the scenario language. */
  readonly goals: readonly string[];
  readonly by: Micros | null;
}

export interface Grade {
  /** As the trace says. */
  readonly author: string;
  readonly verdict: 'passed' | 'failed' | 'refused';
  /** Acts after the scenario's own. */
  readonly acts: number;
  /** When each goal was first reached. */
  readonly goals: readonly { readonly goal: string; readonly event: EventNumber | null; readonly at: Micros | null }[];
  readonly why: string;
}

/** Says what is being done, and how far it is. */
export type Say = (says: string, done: number, total: number) => void;

/** A run at one moment, which goes on and never back. */
export interface Walker {
  readonly title: string;
  /** The header and inputs of the run. The configuration has only the settings that this engine knows. */
  readonly course: Course;
  /** The current state: the first violation so far, and the digest. */
  readonly moment: { readonly violation: Violation | null; readonly world: Pick<AnyWorld, 'events' | 'digest' | 'nextAt'> };
  /** How many events are behind it, and the time of the last. */
  readonly event: EventNumber;
  readonly at: Micros;
  /** How many events the run has. */
  readonly end: EventNumber;
  /** Goes on to just after so many events. */
  readonly to: (event: EventNumber, say: Say) => void;
  /** Executes the next event; null where there is none. */
  readonly on: () => AnyRecord | null;
  /** The event just executed, in words; null before the first. */
  readonly said: () => DescribedEvent | null;
  readonly nextAt: () => Micros | null;
  readonly frame: () => Frame;
  /** Another at the same moment, which goes on by itself. */
  readonly fork: () => Walker;
}
