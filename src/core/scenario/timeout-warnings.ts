// Finds the lines of a scenario that make its election timeout too short. Nothing is executed.
import { formatWordList, type NodeId } from '../../base/index.ts';
import { initialNodeCount } from '../../consensus/index.ts';
import { initialMembers, type WorldConfig } from '../sim/config/config.ts';
import type { AnySimNode, SimulationInput } from '../sim/types.ts';
import { MAX_TOTAL_NODES } from '../sim/config/node-limits.ts';
import { isElectionTimeoutTooShort, type ElectionConditions } from '../sim/config/election-time.ts';
import { findTimeoutAdvice, type TimeoutAdvice } from '../sim/config/timeout-advice.ts';
import type { ScenarioDirective } from './directive.ts';
import { CONFIG_OPTION_NAMES, printOptionValue } from './options.ts';
import type { ScenarioBlock } from './parse-scenario.ts';
import { configChangeOf, isSettingInput, type InputWith } from '../sim/input-kinds.ts';

/** A line is not reported if a later line corrects the timeout before any time passes. */
export function findTimeoutWarnings(steps: ScenarioBlock['steps'], start: WorldConfig): string[] {
  const warnings: string[] = [];
  let conditions: ElectionConditions = {
    config: start,
    nodes: initialMembers(initialNodeCount(start)).map((id) => ({ id, status: 'up' })),
    cuts: [],
  };
  let cause: string | null = null;
  for (const [index, { where, directive }] of steps.entries()) {
    const before = conditions;
    if (directive.kind === 'crash-after-write') conditions = conditionsAfter(conditions, { kind: 'crash', node: directive.node });
    if (directive.kind === 'input')
      for (let i = 0; i < (directive.times ?? 1); i++) conditions = conditionsAfter(conditions, directive.input);
    const mayMakeTimeoutTooShort = conditions !== before && !isElectionTimeoutTooShort(before);
    if (directive.kind === 'cluster' || mayMakeTimeoutTooShort) cause = where;
    if (cause === null || !(advancesTime(directive) || index === steps.length - 1)) continue;
    const advice = findTimeoutAdvice(conditions);
    if (advice !== null) warnings.push(`${cause}: ${formatAdvice(advice)}`);
    cause = null;
  }
  return warnings;
}

const advancesTime = ({ kind }: ScenarioDirective): boolean =>
  kind === 'run' || kind === 'run-until' || kind === 'step' || kind === 'crash-after-write';

/** Assumes that the input succeeds. */
function conditionsAfter(conditions: ElectionConditions, input: SimulationInput): ElectionConditions {
  const { config, nodes, cuts } = conditions;
  const ids = nodes.map(({ id }) => id);
  const withStatus = (changed: readonly NodeId[], status: AnySimNode['status']): ElectionConditions => ({
    ...conditions,
    nodes: nodes.map((node) => (changed.includes(node.id) ? { ...node, status } : node)),
  });
  const wasCut = (a: NodeId, b: NodeId): boolean => cuts.some(([from, to]) => from === a && to === b);
  const withCuts = (isCut: (from: NodeId, to: NodeId) => boolean): ElectionConditions => ({
    ...conditions,
    cuts: ids.flatMap((a) => ids.filter((b) => a !== b && isCut(a, b)).map((b) => [a, b] as const)),
  });
  switch (input.kind) {
    case 'crash':
      return withStatus([input.node], 'crashed');
    case 'pause':
      return withStatus([input.node], 'paused');
    case 'restart':
    case 'resume':
      return withStatus([input.node], 'up');
    case 'power-failure':
      return withStatus(ids, 'up');
    case 'partition':
      return withCuts((a, b) => !input.groups.some((group) => group.includes(a) && group.includes(b)));
    case 'isolate':
      return withCuts((a, b) => a === input.node || b === input.node || wasCut(a, b));
    case 'cut':
    case 'mend':
      return withCuts((a, b) => (a === input.from && b === input.to ? input.kind === 'cut' : wasCut(a, b)));
    case 'heal':
      return { ...conditions, cuts: [] };
    case 'add-node':
      return nodes.length < MAX_TOTAL_NODES ? { ...conditions, nodes: [...nodes, { id: nodes.length + 1, status: 'up' }] } : conditions;
    case 'reconfigure':
      return { ...conditions, members: input.members };
    default:
      // Every fault and repair of a node or link needs a case.
      input satisfies Exclude<SimulationInput, InputWith<{ category: 'fault' | 'repair'; subject: 'node' | 'link' }>>;
      if (!isSettingInput(input)) return conditions;
      return { ...conditions, config: { ...config, ...configChangeOf(input, config, ids.length) } };
  }
}

function formatAdvice({ summary, reason, longerTimeouts }: TimeoutAdvice): string {
  if (longerTimeouts === null) return `${summary} ${reason}`;
  const names = Object.keys(longerTimeouts) as (keyof typeof CONFIG_OPTION_NAMES)[];
  const lines = names.map((name) => `“set ${CONFIG_OPTION_NAMES[name]}=${printOptionValue(name, longerTimeouts[name]!)}”`);
  return `${summary} ${reason} For longer timeouts, add ${formatWordList(lines)}.`;
}
