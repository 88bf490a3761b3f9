// Limits of an exploration. Messages can always arrive in any order, late or never; every other kind of action is limited to a number of
// occurrences.
import { refuse, ok, type Result } from '../../base/result.ts';
import type { Slot } from '../../base/units.ts';

/** The kinds of action that are counted along each execution path. */
export const FAULTS = ['candidacies', 'crashes', 'copies', 'commands', 'retries', 'timers', 'waits'] as const;
export type Fault = (typeof FAULTS)[number];

export interface Bounds extends Readonly<Record<Fault, number>> {
  /** A path ends when a slot above this one is used. */
  readonly slots: Slot;
  /** Maximum number of distinct states. Limits memory use. */
  readonly states: number;
}

/** The label and one-sentence description of each fault kind. */
export const FAULT_WORDS: Readonly<Record<Fault, { readonly label: string; readonly does: string }>> = {
  candidacies: { label: 'Time-outs', does: 'A node hears nothing from a leader in time, and starts an election.' },
  crashes: { label: 'Crashes', does: 'A node crashes, with or without what it wrote last. Whoever is down may come back at any time.' },
  commands: { label: 'New commands', does: 'A client sends a new command, to any node.' },
  retries: { label: 'Impatient clients', does: 'A client waits no longer, and sends the same request to the next node.' },
  copies: { label: 'Copies', does: 'The network delivers a message twice.' },
  waits: { label: 'Leases run on', does: 'Half the time of a lease passes on every clock.' },
  timers: { label: 'Other timers', does: 'A node sends a heartbeat, sends something again, asks for entries, or takes a checkpoint.' },
};

/** Each fault counter is stored in four bits. */
export const MOST_OF_A_FAULT = 15;
export const MOST_STATES = 20_000_000;
export const DEFAULT_STATES = 2_000_000;

export const NO_FAULTS: Readonly<Record<Fault, number>> = {
  candidacies: 0,
  crashes: 0,
  copies: 0,
  commands: 0,
  retries: 0,
  timers: 0,
  waits: 0,
};

/** Validates the bounds. The error message gives the allowed range. */
export function checkBounds(b: Bounds): Result<Bounds> {
  const fits = (n: number, least: number, most: number): boolean => Number.isSafeInteger(n) && n >= least && n <= most;
  for (const f of FAULTS)
    if (!fits(b[f], 0, MOST_OF_A_FAULT)) return refuse(`${FAULT_WORDS[f].label} is ${b[f]}; expected 0 to ${MOST_OF_A_FAULT}.`);
  if (!fits(b.slots, 1, 1_000_000_000)) return refuse(`The last slot is ${b.slots}; expected 1 or more.`);
  if (!fits(b.states, 1, MOST_STATES)) return refuse(`The number of states is ${b.states}; expected 1 to ${MOST_STATES}.`);
  return ok(b);
}

const BITS = 4;
/** Extracts one fault's count from the packed counters `used`. */
export const timesOf = (used: number, f: Fault): number => (used >> (FAULTS.indexOf(f) * BITS)) & MOST_OF_A_FAULT;
/** The value to add to the packed counters to increment one fault's count. */
export const oneMore = (f: Fault): number => 1 << (FAULTS.indexOf(f) * BITS);
