// Repeats a run that is unsafe on purpose with every rule on. The nodes, the seed and the intervals between the actions stay the same,
// because an action's trigger may be the very fault: a crash after an early reply must also happen when there is no reply.
import type { EventNumber } from '../../../../base/index.ts';
import { Moment } from '../../../../core/history/moment.ts';
import { conditionHolds } from '../../../../core/scenario/condition.ts';
import { describeUnsafeQuorums } from '../../../../core/sim/config/quorums.ts';
import { isBrokenOnPurpose, repliesBeforeSync } from '../../../../core/sim/config/unsafe-config.ts';
import { configChangeOf } from '../../../../core/sim/input-kinds.ts';
import { modeOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { nodeStateReaderOf } from '../../../../core/sim/protocol/reader.ts';
import type { AnyWorld, SimulationInput, Violation, WorldConfig } from '../../../../core/sim/types.ts';
import type { FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import { countOpenUserCommands, deriveWhatIfActions, isOnlyValueChosen } from './derive-actions.ts';
import { actionToInputs, type ActionOutcome } from './replay-actions.ts';
import { replayRunTo, RunBuilder } from './run-builder.ts';
import type { WhatIfAction, WhatIfActions } from './what-if-actions.ts';

export interface RuleOnRun {
  readonly run: FlattenedRun;
  readonly actions: WhatIfActions;
  /** What became of each action. */
  readonly outcomes: readonly ActionOutcome[];
  /** A fault that no rule tolerates, such as a failed battery, can still cause a violation. */
  readonly violation: Violation | null;
}

/** A read waits for earlier commands during this many client timeouts. */
const AWAITED_RETRIES = 5;

const withEveryRule = (config: WorldConfig): WorldConfig => ({
  ...config,
  switches: [],
  ...(repliesBeforeSync(config) && { syncPolicy: 'group' }),
  ...(describeUnsafeQuorums(config) !== null && { quorum1: 0, quorum2: 0 }),
});

const turnsRuleOff = (input: SimulationInput, { config, nodes }: AnyWorld): boolean =>
  isBrokenOnPurpose({ ...config, ...configChangeOf(input, config, nodes.length) });

/** A run for one value has no clients, so it ends when its nodes learn the decision. */
const countNodesWithDecision = (world: AnyWorld): number =>
  world.nodes.filter(({ node }) => nodeStateReaderOf(world).chosen(node, 1) !== undefined).length;

/** Yields the number of events executed, for progress reporting. */
export function* repeatWithRuleOn(original: FlattenedRun): Generator<EventNumber, RuleOnRun> {
  const actions = yield* deriveWhatIfActions(original);
  const end = yield* replayRunTo(original, original.events);
  // A story's captions would tell of the fault.
  const { scripted: _scripted, storyId: _storyId, ...kept } = original.header;
  const header = { ...kept, config: withEveryRule(kept.config) };
  const builder = new RunBuilder(Moment.first(header));
  const outcomes: ActionOutcome[] = [];
  for (const action of actions) {
    yield* waitForAction(builder, action);
    outcomes.push(perform(builder, action));
  }
  const tailMicros = end.at - (actions.at(-1)?.at ?? 0);
  yield* builder.runFor(tailMicros, Infinity);
  // A safe cluster needs longer for the replies that end the original run.
  const { event } = builder.moment;
  yield* waitForReplies(builder, countOpenUserCommands(end.world));
  if (!modeOf(header.config).hasLog) {
    const isDecided = (): boolean => countNodesWithDecision(builder.moment.world) >= countNodesWithDecision(end.world);
    yield* builder.tryRunUntil(isDecided, header.config.electionTimeoutMicros);
  }
  if (builder.moment.event > event) yield* builder.runFor(header.config.heartbeatMicros, Infinity);
  return {
    run: { header, journal: builder.journal, events: builder.moment.event },
    actions,
    outcomes,
    violation: builder.moment.violation,
  };
}

function* waitForAction(builder: RunBuilder, action: WhatIfAction): Generator<EventNumber, void> {
  const { directive, trigger, waitedMicros } = action;
  const { electionTimeoutMicros } = builder.moment.world.config;
  if (directive.kind === 'input') {
    yield* builder.runFor(waitedMicros, action.eventsAtSameTime);
    // A later proposer can overturn only a value that is chosen.
    if (action.followsChoice) yield* builder.tryRunUntil(() => isOnlyValueChosen(builder.moment), electionTimeoutMicros);
    // A read shows a lost write only if it follows the write's reply, as it did in the original run.
    const { input } = directive;
    if (input.kind === 'command' && input.operation.op === 'get') yield* waitForReplies(builder, action.openUserCommands);
    return;
  }
  // A rule can make a message earlier or later, so the action follows its message.
  const isInFlight = (): boolean => typeof actionToInputs(directive, builder.moment.world, action.nodeCount) !== 'string';
  const isTriggered = (): boolean => {
    const { world, violation, checks } = builder.moment;
    return trigger !== null && conditionHolds(trigger, null, world, violation, checks);
  };
  if (trigger !== null && (yield* builder.tryRunUntil(isTriggered, waitedMicros + electionTimeoutMicros)))
    yield* builder.runFor(action.delayMicros, action.simultaneousEventsBefore, isTriggered);
  else yield* builder.runFor(waitedMicros, action.eventsAtSameTime);
  yield* builder.tryRunUntil(isInFlight, electionTimeoutMicros);
}

/** Waits until at most `openCommands` of the user's commands have no reply, unless that does not happen. */
function* waitForReplies(builder: RunBuilder, openCommands: number): Generator<EventNumber, void> {
  const { clientTimeoutMicros, electionTimeoutMicros } = builder.moment.world.config;
  const timeoutMicros = AWAITED_RETRIES * Math.max(clientTimeoutMicros, electionTimeoutMicros);
  yield* builder.tryRunUntil(() => countOpenUserCommands(builder.moment.world) <= openCommands, timeoutMicros);
}

function perform(builder: RunBuilder, { directive, nodeCount }: WhatIfAction): ActionOutcome {
  const { world } = builder.moment;
  if (directive.kind === 'input' && (directive.input.kind === 'go-on' || turnsRuleOff(directive.input, world))) return { kind: 'omitted' };
  const inputs = actionToInputs(directive, world, nodeCount);
  if (typeof inputs === 'string') return { kind: 'impossible', why: inputs };
  const start = builder.save();
  for (const input of inputs) {
    const why = builder.act(input);
    if (why === null) continue;
    builder.restore(start);
    return { kind: 'impossible', why };
  }
  return { kind: 'done', at: builder.at };
}
