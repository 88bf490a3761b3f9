// Tries the strategies that need no understanding of an assignment: only play, restart nodes, elect nodes, change a setting, and their
// combinations. They run in copies of the assignment's start.
import { nodeName, type Micros, type NodeId } from '../../../../base/index.ts';
import { describeInput, lowercaseFirst } from '../../../../core/narration/describe-input.ts';
import { listAllowedWords, LIVE_SETTINGS } from '../../../../core/scenario/allowed-actions.ts';
import type { HomeworkAssignment } from '../../../../core/scenario/assignment.ts';
import { printCondition, type ScenarioCondition } from '../../../../core/scenario/condition.ts';
import { CONFIG_FIELDS, type ConfigFieldName } from '../../../../core/sim/config/fields.ts';
import { modeOf, termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import type { AnyEventRecord, Violation, SimulationInput, AnyWorld, InvariantChecks } from '../../../../core/sim/types.ts';
import { GoalTracker } from '../../../../core/scenario/goal-tracker.ts';
import { formatSpelledEntry, nodesWithRole } from '../../../../consensus/index.ts';
import { isInputAllowed } from '../../../../core/sim/input-kinds.ts';

/** The state at the start of an assignment. `record` is the last event before the start, if there is such an event. */
export interface StartState {
  readonly world: AnyWorld;
  readonly checks: InvariantChecks;
  readonly record: AnyEventRecord | null;
  readonly violation: Violation | null;
}

interface Attempt {
  readonly world: AnyWorld;
  /** Consumes events that advance `world`, until later events cannot change the result. */
  readonly follow: (events: Iterable<AnyEventRecord>) => void;
  readonly listReached: () => boolean[];
}

/** Tracks the goals in a copy of the start. */
export function beginAttempt(start: StartState, goals: readonly ScenarioCondition[], by: Micros | null): Attempt {
  const world = start.world.clone();
  const checks = start.checks.clone();
  const tracked = goals.map((condition) => ({ text: '', condition }));
  const tracker = new GoalTracker(tracked, world.events, by);
  let { violation } = start;
  if (start.record !== null) tracker.observe(start.record, world, violation, checks);
  return {
    world,
    follow(events: Iterable<AnyEventRecord>): void {
      if (tracker.finished) return;
      for (const record of events) {
        const found = checks.observe(record, world);
        violation ??= found;
        tracker.observe(record, world, violation, checks);
        if (tracker.finished) return;
      }
    },
    listReached: () => tracker.state.map(({ event }) => event !== null),
  };
}

export interface BlindCheck {
  /** The first strategy that reaches every goal, or null. */
  readonly passedBy: string | null;
  /** For each goal, the first strategy that reaches it, or null. */
  readonly reachedBy: readonly (string | null)[];
}

interface BlindStrategy {
  /** Phrases in the imperative, such as "restart every crashed node". */
  readonly phrases: readonly string[];
  /** An input, or a duration to play. */
  readonly steps: readonly (SimulationInput | Micros)[];
}

const MAX_EVENTS_PER_PLAY = 20_000;
const NO_ACTION: BlindStrategy = { phrases: [], steps: [] };

/** The second to last recovery repairs every fault; `listStrategies` relies on that position. */
function listRecoveries({ nodes }: AnyWorld, pauseMicros: Micros): readonly BlindStrategy[] {
  const down = nodes.filter(({ status }) => status === 'crashed' || status === 'paused');
  const restartExcept = (except: NodeId): readonly SimulationInput[] =>
    down.filter(({ id }) => id !== except).map(({ id, status }) => ({ kind: status === 'paused' ? 'resume' : 'restart', node: id }));
  const recovery = (phrase: string, inputs: readonly SimulationInput[]) => ({ phrases: [phrase], steps: [...inputs, pauseMicros] });
  const restartAll = 'restart every crashed node';
  return [
    NO_ACTION,
    ...(down.length > 0 ? [recovery(restartAll, restartExcept(0))] : []),
    ...(down.length > 1 ? down.map(({ id }) => recovery(`${restartAll} except ${nodeName(id)}`, restartExcept(id))) : []),
    recovery(`${down.length > 0 ? `${restartAll}, ` : ''}heal the network`, [...restartExcept(0), { kind: 'heal' }]),
    recovery('restart all nodes at once', [{ kind: 'power-failure' }]),
  ];
}

const chain = (...parts: readonly BlindStrategy[]): BlindStrategy => ({
  phrases: parts.flatMap(({ phrases }) => phrases),
  steps: parts.flatMap(({ steps }) => steps),
});

/** Returns values that differ much from a setting's current value. */
function listSettingValues({ config }: AnyWorld, field: ConfigFieldName): readonly (number | string | boolean)[] {
  const spec = CONFIG_FIELDS[field];
  if (spec.type !== 'number') return spec.type === 'flag' ? [true, false] : spec.type === 'choice' ? spec.choices : [];
  if (spec.unit === 'ppm' || spec.unit === '%') return [1, 2, 3, 4, 5, 6, 7].map((tenths) => tenths * (spec.unit === '%' ? 10 : 100_000));
  const current = Number(config[field]) || Math.ceil(spec.max / 1_000);
  return [...new Set([current / 10, current * 10].map((value) => Math.min(Math.max(Math.round(value), spec.min), spec.max)))];
}

const listSettingChanges = (world: AnyWorld): readonly BlindStrategy[] =>
  [...LIVE_SETTINGS.values()].flatMap((field) =>
    listSettingValues(world, field)
      .filter((value) => value !== world.config[field])
      .map((value) => {
        const input: SimulationInput = { kind: 'set', field, value };
        return { phrases: [lowercaseFirst(describeInput(input, termsOf(world.config)))], steps: [input] };
      }),
  );

const listWrites = (goals: readonly ScenarioCondition[]): readonly string[] => [
  ...new Set(goals.flatMap((goal) => printCondition(goal).match(/\b\w+=\S+/g) ?? [])),
];

/** Lists not sending anything, and sending every write that the goals name. */
function listSends(goals: readonly ScenarioCondition[]): readonly BlindStrategy[] {
  const writes = listWrites(goals);
  const steps = writes.map((write): SimulationInput => {
    const [key = '', value = ''] = write.split('=');
    return { kind: 'command', operation: { op: 'put', key, value } };
  });
  return writes.length === 0 ? [NO_ACTION] : [NO_ACTION, { phrases: [`send ${writes.map(formatSpelledEntry).join(' and ')}`], steps }];
}

function listElections(world: AnyWorld): readonly BlindStrategy[] {
  const { electionTimeoutMicros } = world.config;
  const elect = (node: NodeId): BlindStrategy['steps'] => [{ kind: 'campaign', node }, 2 * electionTimeoutMicros];
  return [
    NO_ACTION,
    ...world.nodes.map(({ id }) => ({ phrases: [`start an election on ${nodeName(id)}`], steps: elect(id) })),
    { phrases: ['start an election on each node in turn'], steps: world.nodes.flatMap(({ id }) => elect(id)) },
  ];
}

/** Paxos for one value has no elections. Instead, each proposer proposes each value that the goals name. */
function listProposals({ config }: AnyWorld, goals: readonly ScenarioCondition[]): readonly BlindStrategy[] {
  const writes = listWrites(goals);
  const propose = (node: NodeId, value: string, name: string): BlindStrategy => ({
    phrases: [`let ${nodeName(node)} propose ${name}`],
    steps: [{ kind: 'propose', node, value }, 2 * config.electionTimeoutMicros],
  });
  const proposals = nodesWithRole(config, config.proposers > 0 ? 'proposer' : 'acceptor').flatMap((node) =>
    writes.length === 0
      ? propose(node, 'any', 'any value')
      : writes.map((write) => propose(node, write.slice(write.indexOf('=') + 1), formatSpelledEntry(write))),
  );
  return [NO_ACTION, ...proposals];
}

/** Simple strategies come first, so that a warning names the simplest strategy that works. */
function listStrategies(
  world: AnyWorld,
  goals: readonly ScenarioCondition[],
  allowed: readonly string[] | undefined,
): readonly BlindStrategy[] {
  const { electionTimeoutMicros } = world.config;
  const { hasProposers, hasClients } = modeOf(world.config);
  const elections = hasProposers ? listProposals(world, goals) : listElections(world);
  const recoveries = listRecoveries(world, Math.ceil(electionTimeoutMicros / 4));
  const play: BlindStrategy = { phrases: ['press Play'], steps: [5 * electionTimeoutMicros] };
  const sends = hasClients ? listSends(goals) : [NO_ACTION];
  const words = listAllowedWords(allowed, world.config.switches.length > 0);
  const fullRecovery = recoveries.at(-2)!;
  return [
    ...recoveries.flatMap((recovery) => elections.map((election) => chain(recovery, election))),
    ...elections.map((election) => chain(election, play, fullRecovery)),
    ...listSettingChanges(world).flatMap((change) => elections.flatMap((election) => sends.map((send) => chain(change, election, send)))),
  ]
    .filter(({ steps }) => steps.every((step) => typeof step === 'number' || isInputAllowed(words, step)))
    .map(({ phrases, steps }) => ({ phrases, steps: [...steps, (phrases.length === 0 ? 100 : 10) * electionTimeoutMicros] }))
    .sort((a, b) => a.phrases.length - b.phrases.length);
}

function* runStrategy(world: AnyWorld, { steps }: BlindStrategy, maxEventsPerPlay: number): Generator<AnyEventRecord> {
  let clock = world.now;
  for (const step of steps) {
    if (typeof step !== 'number') {
      yield world.apply(step, clock);
      continue;
    }
    const end = clock + step;
    const isDue = (): boolean => (world.nextAt() ?? Infinity) <= end;
    for (let n = 0; n < maxEventsPerPlay && isDue(); n++) yield world.step()!;
    clock = isDue() ? world.now : end;
  }
}

/** Tries only the strategies that the assignment allows. Yields after each, and stops at the first strategy that reaches every goal. */
export function* tryBlindStrategies(
  start: StartState,
  goals: readonly ScenarioCondition[],
  { by, allowed }: Pick<HomeworkAssignment, 'by' | 'allowed'>,
  maxEventsPerPlay: number = MAX_EVENTS_PER_PLAY,
): Generator<void, BlindCheck> {
  let reachedBy: BlindCheck['reachedBy'] = goals.map(() => null);
  for (const strategy of listStrategies(start.world, goals, allowed)) {
    const attempt = beginAttempt(start, goals, by);
    attempt.follow(runStrategy(attempt.world, strategy, maxEventsPerPlay));
    const reached = attempt.listReached();
    const name = strategy.phrases.length === 0 ? 'only press Play' : `${strategy.phrases.join(', ')}, and press Play`;
    reachedBy = reachedBy.map((earlier, i) => earlier ?? (reached[i] ? name : null));
    if (reached.every(Boolean)) return { passedBy: name, reachedBy };
    yield;
  }
  return { passedBy: null, reachedBy };
}
