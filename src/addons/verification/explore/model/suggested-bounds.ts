// Suggests the bounds and the cluster size with which a search finds the violation that a rule switch allows.
import type { WorldConfig } from '../../../../core/sim/config/config.ts';
import { hasFlexibleQuorums } from '../../../../core/sim/config/quorums.ts';
import type { AnyRuleSwitch } from '../../../../core/sim/protocol/protocol-registry.ts';
import { modelCheckerFaultsOf, ZERO_FAULT_COUNTS, type ModelCheckerFault } from '../../model/search/bounds.ts';

type FaultCounts = Readonly<Record<ModelCheckerFault, number>>;

/** The smallest cluster that tolerates a crash. */
const SMALL_CLUSTER_NODES = 3;

/**
 * The actions that each violation needs in a new cluster, with or without a leader. A test repeats each search. The other switches need a prepared situation, such
 * as a lease or a disk fault, or more steps than a search from the start can cover.
 */
export const ACTIONS_FOR_VIOLATION: Readonly<Partial<Record<AnyRuleSwitch, Partial<FaultCounts>>>> = {
  'promise-before-sync': { candidacies: 1, crashes: 1 },
  'vote-before-sync': { candidacies: 1, commands: 1, crashes: 1 },
  'own-value': { candidacies: 2, commands: 1 },
  'skip-phase-1': { candidacies: 2, commands: 2 },
  'small-quorum': { candidacies: 1, commands: 1 },
  'reuse-ballot': { candidacies: 2, crashes: 1 },
  'ignore-promise': { candidacies: 2, commands: 1 },
  'vote-keeps-promise': { candidacies: 2, commands: 1 },
  'reply-early': { candidacies: 1, commands: 1 },
  'apply-past-gap': { candidacies: 1, commands: 2 },
  'no-dedup': { candidacies: 1, commands: 1, retries: 1 },
  'vote-twice': { candidacies: 2 },
  'any-log': { candidacies: 2 },
  'forget-vote': { candidacies: 2, crashes: 1 },
  'no-consistency-check': { candidacies: 2, commands: 1 },
  'no-joint-consensus': { candidacies: 2, changes: 1 },
};

export interface SuggestedBounds {
  readonly ruleSwitch: AnyRuleSwitch;
  readonly faults: FaultCounts;
}

/** Returns the bounds for the first of the run's switches that has any. */
export function suggestBounds(config: WorldConfig): SuggestedBounds | null {
  const ruleSwitch = config.switches.find((name) => name in ACTIONS_FOR_VIOLATION);
  if (ruleSwitch === undefined) return null;
  const needed = modelCheckerFaultsOf(config).map((fault) => [fault, ACTIONS_FOR_VIOLATION[ruleSwitch]![fault] ?? 0] as const);
  return { ruleSwitch, faults: { ...ZERO_FAULT_COUNTS, ...Object.fromEntries(needed) } };
}

/** The slots that the default slot bound adds for a violation that involves two slots. */
export const extraSlotsForSwitches = ({ switches }: WorldConfig): number =>
  Number(switches.includes('apply-past-gap') || switches.includes('no-dedup'));

/** Returns the settings of a new cluster with far fewer states, or null if the cluster is small or its quorums depend on its size. */
export const toSmallCluster = (config: WorldConfig): WorldConfig | null =>
  config.nodes <= SMALL_CLUSTER_NODES || config.witnesses > 0 || hasFlexibleQuorums(config)
    ? null
    : { ...config, nodes: SMALL_CLUSTER_NODES, quorum1: 0, quorum2: 0, preferredLeader: 0, clients: 0 };
