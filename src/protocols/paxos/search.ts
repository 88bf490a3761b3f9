import { PAXOS_COVERAGE_POINTS, PaxosCoverage } from './search/paxos-coverage.ts';
import { FaultInjector } from '../../core/search/fault-injector.ts';
import type { ProtocolVerificationHooks } from '../../core/search/protocol-search.ts';
import { lateHeartbeatFaultScript, latePromiseFaultScript } from './search/late-messages.ts';
import { PAXOS_EXPLORER_ADAPTER } from './search/paxos-adapter.ts';
import { usesPaxosVariants, PaxosVariantFuzzer } from './search/variants.ts';
import type { MultiPaxos } from './simulation/multi-paxos.ts';
import { PAXOS_LIVENESS } from './search/paxos-liveness.ts';
import { PAXOS_SEARCH_OPTIONS } from './search/paxos-options.ts';

export const PAXOS_BUG_SEARCH_ADAPTER: ProtocolVerificationHooks<MultiPaxos> = {
  coveragePoints: PAXOS_COVERAGE_POINTS,
  options: PAXOS_SEARCH_OPTIONS,
  makeCoverageCounter: () => new PaxosCoverage(),
  planSeed(config) {
    const { seed, switches } = config;
    const rareScript = switches.includes('count-old-promise') ? latePromiseFaultScript : lateHeartbeatFaultScript;
    if (!usesPaxosVariants(config)) return { config: {}, faults: new FaultInjector(seed, { switches, rareScript }) };
    const variants = new PaxosVariantFuzzer(config);
    return { config: variants.config, faults: variants };
  },
  liveness: PAXOS_LIVENESS,
  explorer: PAXOS_EXPLORER_ADAPTER,
};
