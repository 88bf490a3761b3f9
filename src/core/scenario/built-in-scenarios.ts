// The list of built-in scenarios. Each is a file in built-in/.
import { ok, errorResult, type Result, currentNotation, sameJson } from '../../base/index.ts';
import { loadTextFiles, orderTextFiles } from '../../base/text-files.ts';
import { FIRST_VISIT_FILES, toBuiltInScenario, type BuiltInScenario, type ScenarioProse } from './first-visit-scenarios.ts';

export { DEFAULT_SCENARIO, type BuiltInScenario } from './first-visit-scenarios.ts';

const DURABILITY_IDS = ['durability-each', 'durability-group', 'durability-background', 'durability-battery', 'durability-lying-disk'];

/** The IDs in display order, with one array for each group. */
const ORDER = [
  ['five-chapters', 'raft-five-chapters', 'story', 'raft-story', 'intro', 'raft-intro'],
  ['one-phase', 'late-proposer', 'livelock', 'two-proposers'],
  [
    'calm',
    'phase-1-once',
    'failover',
    'gap-no-op',
    'four-cases',
    'leader-dies',
    'by-hand',
    'paused',
    'churn',
    'short-timeout',
    'lazy',
    'basic-writes',
    'basic',
  ],
  [
    'lost-accept',
    'minority',
    'minority-leader',
    'split-brain',
    'one-way',
    'quorum-loss',
    'constrained-election',
    'chain',
    'catch-up',
    'lossy',
    'heavy-tail',
    'nearest-quorum',
  ],
  [
    'own-checkpoints',
    'checkpoints-coordinated',
    'blocking-checkpoint',
    'idle-checkpoint',
    'slow-follower',
    'recovery-replay',
    'log-replay',
    'checkpoint-recovery',
  ],
  ['members-queue', 'members-pause', 'members-window', 'leader-leaves'],
  ['five-reads', 'lease-drift', 'follower-read'],
  ['transfer', 'ballot-takeover', 'flexible-quorums', 'thrifty-leader', 'witness'],
  ['slow-minority', 'blocking-fsync', 'disk-full', 'torn-write', 'wiped-disk', 'power-loss'],
  DURABILITY_IDS,
  ['retried-request', 'race', 'busy'],
  ['under-load', 'raft-under-load', 'batched-writes', 'leader-busy', 'card-full', 'past-capacity'],
  ['phantom-write', 'diverged-replica', 'overwritten-slot', 'two-quorums', 'repeated-command', 'deposed-leader-read', 'expired-lease'],
  ['phantom', 'phantom-right', 'stale-checkpoint', 'own-value', 'disjoint-quorums', 'runs-twice', 'read-asks-nobody', 'lease-no-bound'],
  [
    'raft-figure-7',
    'raft-overwritten-commit',
    'raft-two-leaders',
    'raft-deleted-entry',
    'raft-diverged-replica',
    'raft-outdated-leader',
    'raft-joint',
  ],
  ['raft-early-commit', 'raft-forget-vote', 'raft-always-truncate', 'raft-trust-heartbeat', 'raft-longest-log'],
].flat();

/** These scenarios appear in no list or search, but open by ID. */
const UNLISTED_IDS: ReadonlySet<string> = new Set([
  // Each starts the story with the same ID.
  'story',
  'raft-story',
  'intro',
  'raft-intro',
  // Raft's first story offers it.
  'raft-under-load',
  // The table "Durability against throughput" opens them.
  ...DURABILITY_IDS,
  // Variations of a listed scenario. `leader-dies` is the default of the full set of panels.
  'leader-dies',
  'minority',
  'minority-leader',
  // Earlier examples, which links and assignments can name.
  'checkpoint-recovery',
  'members-pause',
  'short-timeout',
  'basic',
  'phantom-right',
  // Earlier versions of the scenarios with a rule off. They end before their harm.
  'phantom',
  'stale-checkpoint',
  'own-value',
  'disjoint-quorums',
  'runs-twice',
  'read-asks-nobody',
  'lease-no-bound',
  'raft-early-commit',
  'raft-forget-vote',
  'raft-always-truncate',
  'raft-trust-heartbeat',
  'raft-longest-log',
]);

const OTHER_FILES = loadTextFiles(import.meta.url, './built-in/*.txt', () =>
  import.meta.glob<string>('./built-in/*.txt', { query: '?raw', import: 'default', eager: true }),
);

const FILES = new Map([...FIRST_VISIT_FILES, ...OTHER_FILES]);

/** Includes the unlisted scenarios. */
export const BUILT_IN_SCENARIOS: readonly BuiltInScenario[] = orderTextFiles(FILES, ORDER).map(([id, text]) => toBuiltInScenario(id, text));

/** The scenarios that the gallery and the palette offer. */
export const LISTED_SCENARIOS: readonly BuiltInScenario[] = BUILT_IN_SCENARIOS.filter(({ id }) => !UNLISTED_IDS.has(id));

/** Returns a scenario's prose in the current vocabulary, for display. Runs and files keep the default one. */
export function describeBuiltInScenario(scenario: BuiltInScenario): ScenarioProse {
  const file = FILES.get(scenario.id);
  return file === undefined ? scenario : toBuiltInScenario(scenario.id, file, currentNotation());
}

/** Returns prose that a run has stored in the current vocabulary, if it is that of a built-in scenario. Other prose stays as written. */
export function rewordBuiltInProse(stored: ScenarioProse): ScenarioProse {
  const scenario = BUILT_IN_SCENARIOS.find((s) => s.description === stored.description && sameJson(s.suggestions, stored.suggestions));
  if (scenario === undefined) return stored;
  return { ...describeBuiltInScenario(scenario), ...(stored.title !== scenario.title && { title: stored.title }) };
}

export const findBuiltInScenario = (id: string): BuiltInScenario | undefined => BUILT_IN_SCENARIOS.find((scenario) => scenario.id === id);

export function builtInScenarioText(id: string): Result<string> {
  const scenario = findBuiltInScenario(id);
  return scenario === undefined
    ? errorResult(
        `world:${id} is not a built-in scenario; expected one of ${LISTED_SCENARIOS.map((listed) => `world:${listed.id}`).join(', ')}.`,
      )
    : ok(scenario.text);
}
