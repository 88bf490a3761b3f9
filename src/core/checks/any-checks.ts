// The checks of whichever protocol a world runs.
import type { EventNumber, NodeId, Slot } from '../../base/units.ts';
import type { Ballot } from '../../protocols/paxos/algorithm/ballot.ts';
import type { Entry } from '../../protocols/common/entry.ts';
import type { AnyRecord, Violation } from '../sim/events.ts';
import type { Raft } from '../../protocols/raft/simulation/raft.ts';
import { isPaxos, type AnyWorld, type World } from '../sim/world.ts';
import { Checks } from '../../protocols/paxos/checks/checks.ts';
import { RaftChecks } from '../../protocols/raft/checks/checks.ts';

/** One owner; `clone()` goes with the world's. */
export interface AnyChecks {
  /** How often each check has been tried, by its id. */
  readonly tried: Readonly<Record<string, number>>;
  /** Sees one event just executed in `world`; returns the first check that fails. */
  observe(record: AnyRecord, world: AnyWorld): Violation | null;
  allFound(event: EventNumber): readonly Violation[];
  /** What is chosen in a slot, whoever knows it; with its ballot or its term. */
  chosen(slot: Slot): { readonly entry: Entry; readonly event: EventNumber; readonly ballot?: Ballot; readonly term?: number } | undefined;
  lastChosen(): Slot;
  appliedBy(node: NodeId): Slot;
  clone(): AnyChecks;
}

/** Made before the world's first event. */
export const makeChecks = (world: AnyWorld): AnyChecks => (isPaxos(world) ? new Checks(world) : new RaftChecks(world as World<Raft>));
