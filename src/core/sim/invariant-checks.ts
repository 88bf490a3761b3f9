import type { EventNumber, NodeId, Slot } from '../../base/units.ts';
import type { Ballot } from '../../protocols/common/ballot.ts';
import type { Entry } from '../../protocols/common/entry.ts';
import type { AnyEventRecord, Violation } from './events.ts';
import type { AnyWorld } from './world.ts';
import { protocolSimulationOf } from '../../protocols/simulation.ts';

/** The protocol-independent interface of the invariant checks. Mutable; clone it whenever the world is cloned. */
export interface InvariantChecks {
  /** Number of times that each check has run, by check ID. */
  readonly tried: Readonly<Record<string, number>>;
  /** Checks the event just executed in `world` and returns the first violation, if any. */
  observe(record: AnyEventRecord, world: AnyWorld): Violation | null;
  allFound(event: EventNumber): readonly Violation[];
  /** The entry chosen in a slot, with its ballot or term, even if no node knows it yet. */
  chosen(slot: Slot): { readonly entry: Entry; readonly event: EventNumber; readonly ballot?: Ballot; readonly term?: number } | undefined;
  lastChosen(): Slot;
  appliedBy(node: NodeId): Slot;
  clone(): InvariantChecks;
}

/** Chosen values recorded by the invariant checker, which remembers quorums whose votes have since been replaced. */
export type ChosenValueLookup = Partial<Pick<InvariantChecks, 'chosen'>>;

/** Creates the checks for the world's protocol. Call before the world's first event. */
export const makeInvariantChecks = (world: AnyWorld): InvariantChecks => protocolSimulationOf(world.config).makeChecks(world);
