// Decides which settings of the open run a measurement can use.
import { DEFAULT_CONFIG, type ConfigFieldName, type WorldConfig } from '../../../../core/sim/config/config.ts';
import { suggestLongerTimeouts } from '../../../../core/sim/config/deployments.ts';
import { isDirectedByHand } from '../../../../core/sim/config/directed-run.ts';
import { toCurrentEngine } from '../../../../core/sim/config/switches.ts';
import { modeOf } from '../../../../core/sim/protocol/protocol-catalog.ts';

/** The settings that keep the nodes of a directed run, such as a played diagram, from acting by themselves. */
const DIRECTING_FIELDS = [
  'election',
  'checkQuorum',
  'electionTimeoutMicros',
  'heartbeatMicros',
  'resendMicros',
  'catchUpMicros',
  'clientTimeoutMicros',
] as const satisfies readonly ConfigFieldName[];

/** Returns the run's settings for a cluster that works without the user: it has clients, delivers its messages and elects its leader. */
export function toMeasurableConfig(run: WorldConfig): WorldConfig {
  const config = { ...toCurrentEngine(run), byHand: false, clients: run.clients === 0 ? DEFAULT_CONFIG.clients : run.clients };
  if (!isDirectedByHand(run)) return config;
  const undirected = { ...config, ...Object.fromEntries(DIRECTING_FIELDS.map((field) => [field, DEFAULT_CONFIG[field]])) };
  return { ...undirected, ...suggestLongerTimeouts(undirected) };
}

/** Explains why a sweep of `field` cannot measure this cluster, or returns null. A link can ask for any cluster. */
export function explainUnmeasurable(base: WorldConfig, field: ConfigFieldName): string | null {
  // The predicted values and the sweep's link assume the built-in rules.
  if (base.rules !== undefined) return 'A run with rule code cannot be measured. Open a run with the built-in rules.';
  if (!modeOf(base).hasClients) return 'Paxos for one value has no clients, so it cannot be measured.';
  if (base.byHand) return 'With manual delivery, no message arrives, so there is nothing to measure.';
  return base.clients === 0 && field !== 'clients' ? 'Without clients, there is nothing to measure.' : null;
}
