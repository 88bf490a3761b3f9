import { FaultInjector } from '../../core/search/fault-injector.ts';
import type { ProtocolVerificationHooks } from '../../core/search/protocol-search.ts';
import { RAFT_EXPLORER_ADAPTER } from './search/raft-adapter.ts';
import { RAFT_COVERAGE_POINTS, RaftCoverage } from './search/raft-coverage.ts';
import { pickRaftFaultScripts } from './search/raft-fault-scripts.ts';
import type { Raft } from './simulation/raft.ts';
import { RAFT_LIVENESS } from './search/raft-liveness.ts';
import { RAFT_SEARCH_OPTIONS } from './search/raft-options.ts';

export const RAFT_BUG_SEARCH_ADAPTER: ProtocolVerificationHooks<Raft> = {
  coveragePoints: RAFT_COVERAGE_POINTS,
  options: RAFT_SEARCH_OPTIONS,
  makeCoverageCounter: () => new RaftCoverage(),
  planSeed({ seed, switches }) {
    const { config, scripts } = pickRaftFaultScripts(seed, switches);
    return { config, faults: new FaultInjector(seed, { switches, scripts }) };
  },
  liveness: RAFT_LIVENESS,
  explorer: RAFT_EXPLORER_ADAPTER,
};
