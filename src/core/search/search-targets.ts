// Per-protocol search support: coverage points and protocol-specific fault scripts.
import type { ProtocolName } from '../sim/config.ts';
import type { AnyEventRecord } from '../sim/events.ts';
import type { AnySwitch } from '../sim/switches.ts';
import type { AnyWorld } from '../sim/world.ts';
import { PaxosCoverage, PAXOS_COVERAGE_POINTS } from './coverage.ts';
import { RAFT_COVERAGE_POINTS, RaftCoverage } from '../../protocols/raft/search/raft-coverage.ts';
import { pickRaftFaultScripts, type FaultScriptSet } from '../../protocols/raft/search/raft-fault-scripts.ts';

/** Counts the coverage points reached in one run. */
export interface CoverageCounter {
  readonly counts: Readonly<Record<string, number>>;
  observe(record: AnyEventRecord, world: AnyWorld): void;
}

interface SearchTarget {
  readonly coveragePoints: readonly string[];
  makeCoverageCounter(): CoverageCounter;
  pickFaultScripts?(seed: number, switches: readonly AnySwitch[]): FaultScriptSet;
}

export const SEARCH_TARGETS: Readonly<Record<ProtocolName, SearchTarget>> = {
  'multi-paxos': { coveragePoints: PAXOS_COVERAGE_POINTS, makeCoverageCounter: () => new PaxosCoverage() },
  raft: { coveragePoints: RAFT_COVERAGE_POINTS, makeCoverageCounter: () => new RaftCoverage(), pickFaultScripts: pickRaftFaultScripts },
};
