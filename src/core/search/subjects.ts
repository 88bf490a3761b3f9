// Per-protocol search support: coverage points and protocol-specific fault scripts.
import type { ProtocolName } from '../sim/config.ts';
import type { AnyRecord } from '../sim/events.ts';
import type { AnySwitch } from '../sim/switches.ts';
import type { AnyWorld } from '../sim/world.ts';
import { Coverage, MARKS } from './coverage.ts';
import { RAFT_MARKS, RaftCoverage } from '../../protocols/raft/search/raft-coverage.ts';
import { drawRaftPlots, type Plots } from '../../protocols/raft/search/raft-plots.ts';

/** Counts the coverage points reached in one run. */
export interface MarkCounter {
  readonly counts: Readonly<Record<string, number>>;
  observe(record: AnyRecord, world: AnyWorld): void;
}

interface Subject {
  readonly marks: readonly string[];
  countMarks(): MarkCounter;
  drawPlots?(seed: number, switches: readonly AnySwitch[]): Plots;
}

export const SUBJECTS: Readonly<Record<ProtocolName, Subject>> = {
  'multi-paxos': { marks: MARKS, countMarks: () => new Coverage() },
  raft: { marks: RAFT_MARKS, countMarks: () => new RaftCoverage(), drawPlots: drawRaftPlots },
};
