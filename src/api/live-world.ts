// Implements the public `World` interface with a scenario interpreter that accepts more lines at any time.
import '../protocols/register/all.ts';
import { formatAddress, type Result } from '../base/index.ts';
import { makeRunAnnotations } from '../core/history/run-annotations.ts';
import { parseCondition } from '../core/scenario/condition.ts';
import { parseScenarioLines, type ScenarioBlock } from '../core/scenario/parse-scenario.ts';
import { hasShowEventsDirective, runScenarioBlock, ScenarioInterpreter, scenarioToRunHeader } from '../core/scenario/interpreter.ts';
import { readScenario } from '../core/scenario/scenario-json.ts';
import { builtInScenarioText } from '../core/scenario/built-in-scenarios.ts';
import { describeEvent } from '../core/narration/describe.ts';
import { writeTrace } from '../core/trace/trace-file.ts';
import type { Event, State, Violation, World } from './index.ts';
import { ENGINE_VERSION, isOldEngine } from '../core/sim/engines.ts';
import { findWarningsInBlocks } from '../core/scenario/warnings.ts';
import { makeLinearRun } from '../core/history/run.ts';
import { findRunHeaderError } from '../core/sim/validate-input.ts';
import { isRuleSandboxLoaded } from '../consensus/rule-sandbox.ts';
import type { StoryId } from '../core/sim/story-id.ts';
import { resolveScenarioStory } from '../core/scenario/execute-scenario.ts';
import { StateReader } from './read-state.ts';

export class LiveWorld implements World {
  private readonly title: string;
  private readonly storyId: StoryId | undefined;
  private readonly interpreter: ScenarioInterpreter;
  private readonly stateReader: StateReader;

  constructor(scenario: string) {
    const read = unwrap(
      readScenario(scenario.startsWith('world:') ? unwrap(builtInScenarioText(scenario.slice('world:'.length))) : scenario),
    );
    this.title = read.title;
    const engine = read.engine ?? read.config.engine;
    if (isOldEngine(engine))
      throw new Error(`The scenario names engine ${engine}, but the library runs only engine ${ENGINE_VERSION}. Remove the engine line.`);
    const unsupported = findRunHeaderError({ config: read.config });
    if (unsupported !== null) throw new Error(unsupported);
    if (read.config.rules !== undefined && !isRuleSandboxLoaded())
      throw new Error('The scenario has rule code. Call “await loadRuleSandbox()” before makeWorld.');
    this.interpreter = new ScenarioInterpreter(scenarioToRunHeader(read), 'asked', false, Infinity);
    this.stateReader = new StateReader(this.interpreter.runner);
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
    const { runner } = this.interpreter;
    if (runner.step() !== null) return null;
    const { event, at, actor, text, rules, cause } = describeEvent(runner.last!, runner.world);
    this.stateReader.invalidate(actor);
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
    return this.stateReader.read();
  }

  check(): Violation | null {
    const { violation } = this.interpreter.runner;
    return violation && { invariant: violation.invariant, event: violation.event, text: violation.says, facts: violation.facts };
  }

  trace(): string {
    const { header, journal, events: tip, world } = this.interpreter.runner;
    const run = makeLinearRun(makeRunAnnotations(this.title), { ...header, ...(this.storyId && { storyId: this.storyId }) }, journal, tip);
    return writeTrace(run, new Map([[0, tip === 0 ? [] : [{ event: tip, digest: world.digest() }]]]));
  }

  private runBlocks(blocks: readonly ScenarioBlock[]): string {
    const { interpreter } = this;
    this.stateReader.invalidate();
    const { config, header, nodes } = interpreter.runner.world;
    interpreter.warnings.push(...findWarningsInBlocks(blocks, { ...config, initialWindow: header.config.window, nodeCount: nodes.length }));
    interpreter.setEventRecording(hasShowEventsDirective({ blocks }));
    let failure: string | null = null;
    for (const block of blocks) failure ??= runScenarioBlock(interpreter, block);
    interpreter.setEventRecording(false);
    // A failed call also takes its output, so that the next call does not return it.
    const printed = interpreter.takeOutput().join('\n');
    if (failure !== null) throw new Error(failure);
    return printed;
  }
}

function unwrap<T>(read: Result<T>): T {
  if (!read.ok) throw new Error(read.error);
  return read.value;
}
