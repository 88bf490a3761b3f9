// Implements the public `World` interface with a scenario interpreter that accepts more lines at any time.
import '../protocols/register/all.ts';
import { formatAddress, type Result, type Slot } from '../base/index.ts';
import { makeRunAnnotations } from '../core/history/run-annotations.ts';
import { parseCondition } from '../core/scenario/condition.ts';
import { parseScenarioLines, scenarioOnEngine, type ScenarioBlock } from '../core/scenario/parse-scenario.ts';
import { hasShowEventsDirective, runScenarioBlock, ScenarioInterpreter, scenarioToRunHeader } from '../core/scenario/interpreter.ts';
import { readScenario } from '../core/scenario/scenario-json.ts';
import { builtInScenarioText } from '../core/scenario/built-in-scenarios.ts';
import { describeEvent } from '../core/narration/describe.ts';
import { writeTrace } from '../core/trace/trace-file.ts';
import type { Event, State, Violation, World, LogSlot, NodeState } from './index.ts';
import type { ScenarioRunner } from '../core/scenario/runner.ts';
import { BUILT_IN_ENGINES, describeRetiredSwitch, printMessage } from '../core/sim/index.ts';
import type { LogCellViewModel, LogViewModel } from '../core/view/frame.ts';
import { MAX_VISIBLE_SLOTS, buildLogFrame } from '../core/view/project-log.ts';
import { buildLeaderFrame, buildNodeFrame } from '../core/view/project-node.ts';
import { frameBuilderOf } from '../core/view/protocol-view.ts';
import { describeEngineFaults, describeMissedViolation } from '../core/trace/describe-engine-faults.ts';
import { EngineFallback, positionOf, type CallResult, type RunPosition, type WorldCall } from './engine-fallback.ts';
import { findWarningsInBlocks } from '../core/scenario/warnings.ts';
import { makeLinearRun } from '../core/history/run.ts';
import { isOnlyWarning } from '../core/sim/invariant-checks.ts';
import { findRunHeaderError } from '../core/sim/validate-input.ts';
import { isRuleSandboxLoaded } from '../consensus/rule-sandbox.ts';
import type { StoryId } from '../core/sim/story-id.ts';
import { resolveScenarioStory } from '../core/scenario/execute-scenario.ts';

/** Converts a running simulation to the public `State` type, using the same view models as the web app. */
function buildApiClusterState(runner: ScenarioRunner): State {
  const { world } = runner;
  const logs = [...logChunks(runner)];
  const leader = buildLeaderFrame(world);
  return {
    events: world.events,
    at: runner.clock,
    leader: leader === null ? null : formatAddress(leader.node),
    nodes: world.nodes.map((n, i): NodeState => {
      const { status, role, promised, commitIndex, appliedIndex } = buildNodeFrame(world, n, []);
      const log = logs.flatMap(({ first, rows }) => slotsOf(first, rows[i]!.cells));
      const values = status === 'crashed' ? [] : n.node.machine.contents().map(([key, value]) => [key, value] as const);
      const fields = { status, role, promised: promised?.text ?? null, commitIndex, appliedIndex };
      return { name: formatAddress(n.id), ...fields, log, values: Object.fromEntries(values) };
    }),
    chosen: logs.flatMap(({ first, truth }) => slotsOf(first, truth).map(({ slot, entry }) => ({ slot, entry }))),
    messages: world.flights().map(({ from, to, message, sentAt, arrivesAt }) => ({
      from: formatAddress(from),
      to: formatAddress(to),
      type: message.type,
      text: printMessage(message),
      sentAt,
      arrivesAt,
    })),
  };
}

/** Yields the log in chunks of up to `MAX_VISIBLE_SLOTS`, starting at the first slot that some node still has. */
function* logChunks({ world, checks }: ScenarioRunner): Generator<LogViewModel> {
  const { last } = frameBuilderOf(world).extent(world);
  const minFloor = Math.min(...world.nodes.map((n) => n.node.log.floor));
  for (let first = minFloor + 1; first <= last; first += MAX_VISIBLE_SLOTS)
    yield buildLogFrame(world, { firstSlot: first, slots: Math.min(MAX_VISIBLE_SLOTS, last - first + 1) }, checks);
}

function slotsOf(first: Slot, cells: readonly LogCellViewModel[]): LogSlot[] {
  return cells.flatMap(({ state, text, ballot }, i) =>
    state === 'empty' || state === 'gap' || state === 'folded'
      ? []
      : [{ slot: first + i, state, entry: text, ballot: ballot?.text ?? null }],
  );
}

export class LiveWorld implements World {
  private readonly title: string;
  private readonly storyId: StoryId | undefined;
  private interpreter: ScenarioInterpreter;
  /** The earlier engines, newest first. Empty if the scenario names its engine. */
  private fallbacks: readonly EngineFallback[];

  constructor(scenario: string) {
    const read = unwrap(
      readScenario(scenario.startsWith('world:') ? unwrap(builtInScenarioText(scenario.slice('world:'.length))) : scenario),
    );
    this.title = read.title;
    const start = (engine: number): ScenarioInterpreter =>
      new ScenarioInterpreter(scenarioToRunHeader(scenarioOnEngine(read, engine)), 'asked', false, Infinity);
    const unsupported = findRunHeaderError({ config: read.config });
    if (unsupported !== null) throw new Error(unsupported);
    if (read.config.rules !== undefined && !isRuleSandboxLoaded())
      throw new Error('The scenario has rule code. Call “await loadRuleSandbox()” before makeWorld.');
    this.interpreter = start(read.config.engine);
    this.fallbacks = (read.engine === null ? BUILT_IN_ENGINES.filter((engine) => engine < read.config.engine).reverse() : [])
      .filter((engine) => findRunHeaderError({ config: { ...read.config, engine } }) === null)
      .map((engine) => new EngineFallback(start(engine)));
    const note = read.engine === null ? describeRetiredSwitch(read.config.switches) : null;
    if (note !== null) this.interpreter.warnings.push(note);
    this.runBlocks(read.blocks);
    this.storyId = resolveScenarioStory(read, this.interpreter);
  }

  get engine(): number {
    return this.interpreter.runner.header.config.engine;
  }

  get events(): number {
    return this.interpreter.runner.events;
  }

  get at(): number {
    return this.interpreter.runner.clock;
  }

  get warnings(): readonly string[] {
    return [...this.interpreter.warnings];
  }

  step(): Event | null {
    for (const fallback of this.fallbacks) fallback.record(stepCall);
    const { runner } = this.interpreter;
    if (runner.step() !== null) return null;
    const { event, at, actor, text, rules, cause } = describeEvent(runner.last!, runner.world);
    return { event, at, actor: actor === 0 ? null : formatAddress(actor), text, rules, cause };
  }

  do(lines: string): string {
    return this.runBlocks(unwrap(parseScenarioLines(lines, this.interpreter.runner.world.nodes.length)));
  }

  is(condition: string): boolean {
    const { runner } = this.interpreter;
    return runner.holds(unwrap(parseCondition(condition, runner.world.nodes.length)));
  }

  read(): State {
    return buildApiClusterState(this.interpreter.runner);
  }

  check(): Violation | null {
    const { runner } = this.interpreter;
    const { missed } = runner.checks;
    const found = runner.violation ?? (missed && !isOnlyWarning(missed) ? missed : null);
    if (found === null) return null;
    const { violationCause } = describeEngineFaults(this.engine, runner, found, runner.world.knownFaults);
    const cause = runner.violation === null ? describeMissedViolation(this.engine) : violationCause;
    return { invariant: found.invariant, event: found.event, text: found.says, facts: found.facts, ...(cause === null ? {} : { cause }) };
  }

  trace(): string {
    const { header, journal, events: tip, world } = this.interpreter.runner;
    const run = makeLinearRun(makeRunAnnotations(this.title), { ...header, ...(this.storyId && { storyId: this.storyId }) }, journal, tip);
    return writeTrace(run, new Map([[0, tip === 0 ? [] : [{ event: tip, digest: world.digest() }]]]));
  }

  private runBlocks(blocks: readonly ScenarioBlock[]): string {
    const call = (interpreter: ScenarioInterpreter): CallResult => executeBlocks(interpreter, blocks);
    const start = positionOf(this.interpreter);
    const first = call(this.interpreter);
    const { printed, failure } = first.failure === null ? first : (this.fallBack(call, start) ?? first);
    if (failure !== null) throw new Error(failure);
    for (const fallback of this.fallbacks) fallback.record(call);
    return printed;
  }

  /** Switches to the newest earlier engine on which the call finishes. Returns null if there is none. */
  private fallBack(call: WorldCall<CallResult>, start: RunPosition): CallResult | null {
    for (const [index, fallback] of this.fallbacks.entries()) {
      const retried = fallback.retry(call, this.interpreter, start);
      if (retried === null) continue;
      this.interpreter = fallback.interpreter;
      this.fallbacks = this.fallbacks.slice(index + 1);
      return retried;
    }
    return null;
  }
}

const stepCall = ({ runner }: ScenarioInterpreter): void => void runner.step();

function executeBlocks(interpreter: ScenarioInterpreter, blocks: readonly ScenarioBlock[]): CallResult {
  const { config, header, nodes } = interpreter.runner.world;
  interpreter.warnings.push(...findWarningsInBlocks(blocks, { ...config, initialWindow: header.config.window, nodeCount: nodes.length }));
  interpreter.setEventRecording(hasShowEventsDirective({ blocks }));
  let failure: string | null = null;
  for (const block of blocks) failure ??= runScenarioBlock(interpreter, block);
  interpreter.setEventRecording(false);
  return { printed: interpreter.takeOutput().join('\n'), failure };
}

function unwrap<T>(read: Result<T>): T {
  if (!read.ok) throw new Error(read.error);
  return read.value;
}
