import { PAXOS_COVERAGE_POINTS, PaxosCoverage } from './search/paxos-coverage.ts';
import { FaultInjector } from '../../core/search/fault-injector.ts';
import type { ProtocolSearch } from '../../core/search/protocol-search.ts';
import { lateHeartbeatScript } from './search/late-heartbeat.ts';
import { PAXOS_EXPLORER_ADAPTER } from './search/paxos-adapter.ts';
import { usesPaxosVariants, VariantInjector } from './search/variants.ts';
import type { MultiPaxos } from './simulation/multi-paxos.ts';

export const PAXOS_SEARCH: ProtocolSearch<MultiPaxos> = {
  coveragePoints: PAXOS_COVERAGE_POINTS,
  makeCoverageCounter: () => new PaxosCoverage(),
  planSeed(config) {
    const { seed, switches } = config;
    if (!usesPaxosVariants(config)) return { config: {}, faults: new FaultInjector(seed, { switches, rareScript: lateHeartbeatScript }) };
    const variants = new VariantInjector(config);
    return { config: variants.config, faults: variants };
  },
  explorer: PAXOS_EXPLORER_ADAPTER,
};
