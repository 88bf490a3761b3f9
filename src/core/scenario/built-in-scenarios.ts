// The list of built-in scenarios. Each is a file in built-in/.
import { ok, errorResult, type Result, currentNotation, sameJson } from '../../base/index.ts';
import { loadTextFiles, orderTextFiles } from '../../base/text-files.ts';
import { FIRST_VISIT_FILES, toBuiltInScenario, type BuiltInScenario, type ScenarioProse } from './first-visit-scenarios.ts';

export { DEFAULT_SCENARIO, type BuiltInScenario } from './first-visit-scenarios.ts';

/** The IDs in display order, with one array for each group. */
const ORDER = [
  [
    'five-chapters',
    'raft-five-chapters',
    'story',
    'raft-story',
    'intro',
    'raft-intro',
    'under-load',
    'raft-under-load',
    'failover',
    'calm',
    'nine-nodes',
  ],
  ['one-phase', 'late-proposer', 'livelock', 'two-proposers'],
  ['leader-dies', 'duelling', 'by-hand', 'paused', 'churn', 'short-timeout', 'lazy', 'basic'],
  [
    'lost-accept',
    'minority',
    'minority-leader',
    'one-way',
    'quorum-loss',
    'constrained-election',
    'chain',
    'catch-up',
    'lossy',
    'heavy-tail',
    'nearest-quorum',
    'three-regions',
  ],
  [
    'checkpoints-own',
    'own-checkpoints',
    'checkpoints-coordinated',
    'checkpoint-pause',
    'blocking-checkpoint',
    'checkpoint-idle',
    'idle-checkpoint',
    'recovery',
    'checkpoint-recovery',
    'narrow-link',
  ],
  ['members-pause', 'members-window', 'leader-leaves'],
  ['read-modes', 'five-reads', 'lease-drift', 'follower-lease', 'follower-read'],
  ['transfer', 'ballot-election', 'ballot-takeover', 'flexible-quorums', 'thrifty', 'thrifty-leader', 'witness'],
  [
    'slow-minority',
    'slow-disk',
    'blocking-fsync',
    'group-commit',
    'disk-spinning',
    'disk-ssd',
    'disk-nvme',
    'disk-battery',
    'disk-full',
    'torn-tail',
    'torn-write',
    'damaged-record',
    'lost-disk',
    'wiped-disk',
    'power-failure',
    'power-loss',
  ],
  ['client-retries', 'retried-request', 'race', 'busy'],
  ['batched-writes', 'epochs', 'leader-busy', 'card-full', 'past-capacity'],
  ['phantom-right', 'sync-bottleneck', 'slow-follower'],
  ['phantom', 'stale-checkpoint', 'own-value', 'disjoint-quorums', 'runs-twice', 'read-asks-nobody', 'lease-no-bound', 'early-answers'],
  [
    'raft-figure-7',
    'raft-figure-8',
    'raft-early-commit',
    'raft-forget-vote',
    'raft-always-truncate',
    'raft-trust-heartbeat',
    'raft-longest-log',
    'raft-joint',
    'raft-transfer',
  ],
].flat();

/** These scenarios appear in no list or search. Released links, challenges and programs still open them by ID. */
const UNLISTED_IDS: ReadonlySet<string> = new Set([
  // The stories with the default window.
  'story',
  'raft-story',
  // Duplicates of a listed scenario.
  'intro',
  'raft-intro',
  'leader-dies',
  'duelling',
  'client-retries',
  'narrow-link',
  'nine-nodes',
  'damaged-record',
  'raft-transfer',
  // Replaced by a scenario that shows its setting without unrelated load.
  'checkpoint-pause',
  'checkpoint-idle',
  'checkpoints-own',
  'thrifty',
  'churn',
  'follower-lease',
  'read-modes',
  'ballot-election',
  // Replaced by a scenario that opens before its point and plays it.
  'minority',
  'recovery',
  'torn-tail',
  'lost-disk',
  'slow-disk',
  'three-regions',
  'epochs',
  'power-failure',
  'raft-figure-8',
  // Replaced by the story about load, and by the lesson on fsync.
  'sync-bottleneck',
  'group-commit',
  'disk-spinning',
  'disk-ssd',
  'disk-nvme',
  'disk-battery',
  'early-answers',
  // Raft's first story offers it.
  'raft-under-load',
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
