// The ideas of Multi-Paxos that the scenario list offers under “Start here”. Each opens a run just before its decisive step.
import type { EventNumber } from '../../base/index.ts';
import { BUILT_IN_SCENARIOS, findBuiltInScenario, type BuiltInScenario } from './built-in-scenarios.ts';

interface IdeaName {
  /** `#world=ID` opens an idea that has a scenario. */
  readonly id: string;
  readonly label: string;
  /** Other names under which a reader would search for the idea. */
  readonly aliases: readonly string[];
}

/** Replaces the scenario's own opening, and the prose that describes it. */
interface IdeaOpening {
  readonly event: EventNumber;
  readonly description: string;
  readonly suggestions?: readonly string[];
}

interface ScenarioIdea extends IdeaName {
  readonly scenarioId: string;
  readonly opening?: IdeaOpening;
}

interface CommandIdea extends IdeaName {
  /** The command of the page that shows the idea. */
  readonly command: 'durabilityTable';
  readonly description: string;
}

export type StartIdea = ScenarioIdea | CommandIdea;

/** The stories, which the list has before the ideas. */
export const START_STORY_IDS: readonly string[] = ['five-chapters', 'raft-five-chapters'];

/** For a scenario that is titled like the idea, and opens at the right step. */
const ideaOfScenario = (id: string, aliases: readonly string[]): ScenarioIdea => ({
  id,
  label: findBuiltInScenario(id)!.title,
  aliases,
  scenarioId: id,
});

export const START_IDEAS: readonly StartIdea[] = [
  ideaOfScenario('phase-1-once', [
    'skip Phase 1',
    'skip Prepare',
    'one round trip',
    'stable leader',
    'steady state',
    'Multi-Paxos optimization',
  ]),
  {
    id: 'leader-failover',
    label: 'A leader fails over',
    aliases: ['failover', 'leader failure', 'leader crash', 'leader election', 'new leader', 'takeover'],
    scenarioId: 'failover',
    opening: {
      event: 116,
      description:
        'The leader n5 has crashed with three writes under way. n1 has missed its heartbeats, and has started an election. It needs promises from a majority to take over and finish those writes.',
    },
  },
  ideaOfScenario('gap-no-op', ['no-op', 'noop', 'gap', 'hole', 'hole in the log', 'empty slot']),
  {
    id: 'two-leaders',
    label: 'Split brain: two leaders at once',
    aliases: ['split brain', 'network partition', 'minority', 'stale leader', 'fencing'],
    scenarioId: 'split-brain',
    opening: {
      event: 67,
      description:
        'A partition has left the leader n1 with only n2, so it cannot complete x=1. The other three nodes no longer hear n1, and are about to elect n3 as a second leader.',
    },
  },
  {
    id: 'leader-churn',
    label: 'Leader churn delays writes',
    aliases: ['churn', 'dueling leaders', 'flapping', 'thrashing', 'unstable leader', 'repeated elections'],
    scenarioId: 'churn',
    opening: {
      event: 104,
      description:
        'The election timeout is now shorter than the heartbeat interval, so followers keep replacing a healthy leader. x=1 and y=2 took 37 ms each, but z=3 has had to wait for two elections.',
    },
  },
  {
    id: 'log-truncation',
    label: 'A checkpoint truncates the log',
    aliases: ['snapshot', 'checkpoint', 'compaction', 'log compaction', 'log truncation', 'garbage collection'],
    scenarioId: 'own-checkpoints',
    opening: {
      event: 70,
      description:
        'n1 has applied three writes, and is saving a checkpoint: a snapshot of its state. Once the checkpoint is on disk, n1 no longer needs slots 1–3 of its log.',
    },
  },
  ideaOfScenario('recovery-replay', ['WAL', 'WAL replay', 'write-ahead log', 'crash recovery', 'restart']),
  {
    id: 'early-reply',
    label: 'A phantom write is acknowledged',
    aliases: ['phantom write', 'lost write', 'early reply', 'acknowledged before chosen', 'data loss'],
    scenarioId: 'phantom-write',
    opening: {
      event: 15,
      description:
        'You have sent x=7. With a rule off, the leader n1 will reply before a majority has stored the write. n1 then crashes, and a later read misses x=7.',
    },
  },
  ideaOfScenario('diverged-replica', ['stale checkpoint', 'divergence', 'diverged replica', 'inconsistent state']),
  {
    id: 'fsync-bottleneck',
    label: 'fsync is the bottleneck',
    aliases: ['fsync bottleneck', 'disk bottleneck', 'group commit', 'overload'],
    scenarioId: 'under-load',
    opening: {
      event: 2421,
      description:
        'Every write needs its own fsync of 8 ms, and the load has just tripled to 180 writes per second. The disks cannot keep up until group commit lets one fsync cover many writes.',
    },
  },
  {
    id: 'durability',
    label: 'Durability against throughput',
    aliases: [
      'async',
      'asynchronous fsync',
      'background sync',
      'battery',
      'battery-backed cache',
      'lying disk',
      'disk lies',
      'trade-off',
      'power failure',
    ],
    command: 'durabilityTable',
    description: 'Four ways to sync the log, measured: the throughput of each, and the acknowledged writes that a power failure loses.',
  },
  {
    id: 'stale-follower-read',
    label: 'A follower read is stale',
    aliases: ['stale read', 'stale follower read', 'local read', 'read replica', 'read your writes', 'eventual consistency'],
    scenarioId: 'five-reads',
    opening: {
      event: 48,
      description:
        'The leader has acknowledged your x=2, but the follower n3 has not applied it yet. You have just asked n3 for x, and n3 will answer from its own state.',
      suggestions: [
        'Keep pressing Next. Four other read modes return x=2, and each has its price.',
        'Send n3 another stale read after the next heartbeat. It has then applied x=2.',
      ],
    },
  },
  {
    id: 'membership-pause',
    label: 'A membership change pauses writes',
    aliases: ['reconfiguration', 'membership', 'stop the world', 'replace a node', 'add a node'],
    scenarioId: 'members-queue',
    opening: {
      event: 100,
      description:
        'n4 is replacing n3. Until the change takes effect, the leader n1 proposes no commands, so your three writes wait in its queue. It fills the remaining slots of the old members with no-ops.',
    },
  },
];

/** An idea with its own opening is a variant of its scenario, under the idea's ID and label. */
export function scenarioOfIdea({ id, label, scenarioId, opening }: ScenarioIdea): BuiltInScenario {
  const scenario = findBuiltInScenario(scenarioId)!;
  if (opening === undefined) return scenario;
  const { event, description, suggestions = scenario.suggestions } = opening;
  return { ...scenario, id, title: label, description, suggestions, openingEvent: event };
}

/** The scenarios that an address can name: the built-in ones, and their variants. */
export const ADDRESSABLE_SCENARIOS: readonly BuiltInScenario[] = [
  ...new Set([...BUILT_IN_SCENARIOS, ...START_IDEAS.filter((idea) => 'scenarioId' in idea).map(scenarioOfIdea)]),
];
