// Finds the lines of a scenario that make its election timeout too short. Nothing is executed.
import { formatWordList } from '../../base/index.ts';
import type { WorldConfig } from '../sim/config.ts';
import { isElectionTimeoutTooShort } from '../sim/election-time.ts';
import { findTimeoutAdvice, type TimeoutAdvice } from '../sim/timeout-advice.ts';
import type { ScenarioDirective } from './directive.ts';
import { CONFIG_OPTION_NAMES, printOptionValue } from './options.ts';
import type { ScenarioBlock } from './parse-scenario.ts';

/** A line is not reported if a later line corrects the timeout before any time passes. */
export function findTimeoutWarnings(steps: ScenarioBlock['steps'], start: WorldConfig): string[] {
  const warnings: string[] = [];
  let config = start;
  let cause: string | null = null;
  for (const [index, { where, directive }] of steps.entries()) {
    const before = config;
    config = configAfter(config, directive);
    if (directive.kind === 'cluster' || (config !== before && !isElectionTimeoutTooShort(before))) cause = where;
    if (cause === null || !(advancesTime(directive) || index === steps.length - 1)) continue;
    const advice = findTimeoutAdvice(config);
    if (advice !== null) warnings.push(`${cause}: ${formatAdvice(advice)}`);
    cause = null;
  }
  return warnings;
}

const advancesTime = ({ kind }: ScenarioDirective): boolean =>
  kind === 'run' || kind === 'run-until' || kind === 'step' || kind === 'crash-after-write';

function configAfter(config: WorldConfig, directive: ScenarioDirective): WorldConfig {
  if (directive.kind !== 'input') return config;
  const { input } = directive;
  if (input.kind === 'set') return { ...config, [input.field]: input.value };
  if (input.kind !== 'set-node-sync') return config;
  const latencyAt = (index: number): number | null => (index + 1 === input.node ? input.micros : (config.nodeSyncMicros[index] ?? null));
  return { ...config, nodeSyncMicros: Array.from({ length: config.nodes }, (_, index) => latencyAt(index)) };
}

function formatAdvice({ summary, reason, longerTimeouts }: TimeoutAdvice): string {
  if (longerTimeouts === null) return `${summary} ${reason}`;
  const names = Object.keys(longerTimeouts) as (keyof typeof CONFIG_OPTION_NAMES)[];
  const lines = names.map((name) => `“set ${CONFIG_OPTION_NAMES[name]}=${printOptionValue(name, longerTimeouts[name]!)}”`);
  return `${summary} ${reason} For longer timeouts, add ${formatWordList(lines)}.`;
}
