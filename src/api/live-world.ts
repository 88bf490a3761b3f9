// Implements the public `World` interface with a scenario script that accepts more lines at any time.
import type { Result } from '../base/result.ts';
import { formatAddress } from '../base/units.ts';
import { makeRunAnnotations } from '../core/history/run-annotations.ts';
import { conditionHolds, parseCondition } from '../core/scenario/condition.ts';
import { parseScenarioLines, type ScenarioBlock } from '../core/scenario/parse-scenario.ts';
import { hasShowEventsDirective, scenarioToRunHeader, runScenarioBlock } from '../core/scenario/run-scenario.ts';
import { readScenario } from '../core/scenario/scenario-json.ts';
import { ScenarioInterpreter } from '../core/scenario/interpreter.ts';
import { builtInScenarioText } from '../core/scenario/worlds.ts';
import { describeEvent } from '../core/narration/describe.ts';
import { writeTrace } from '../core/trace/trace-file.ts';
import type { Event, State, Violation, World } from './index.ts';
import { buildApiClusterState } from './read-state.ts';

export class ScriptedSimulation implements World {
  private readonly title: string;
  private readonly script: ScenarioInterpreter;

  constructor(scenario: string) {
    const read = unwrap(
      readScenario(scenario.startsWith('world:') ? unwrap(builtInScenarioText(scenario.slice('world:'.length))) : scenario),
    );
    this.title = read.title;
    this.script = new ScenarioInterpreter(scenarioToRunHeader(read), 'asked', false, Infinity);
    this.runBlocks(read.blocks);
  }

  get events(): number {
    return this.script.runner.events;
  }

  get at(): number {
    return this.script.runner.clock;
  }

  step(): Event | null {
    const { runner } = this.script;
    if (runner.step() !== null) return null;
    const { event, at, actor, text, rules, cause } = describeEvent(runner.last!, runner.world);
    return { event, at, actor: actor === 0 ? null : formatAddress(actor), text, rules, cause };
  }

  do(lines: string): string {
    return this.runBlocks(unwrap(parseScenarioLines(lines, this.script.runner.world.nodes.length)));
  }

  is(condition: string): boolean {
    const { last, world, violation } = this.script.runner;
    return conditionHolds(unwrap(parseCondition(condition, world.nodes.length)), last, world, violation);
  }

  read(): State {
    return buildApiClusterState(this.script.runner);
  }

  check(): Violation | null {
    const { violation: found } = this.script.runner;
    return found === null ? null : { invariant: found.invariant, event: found.event, text: found.says, facts: found.facts };
  }

  trace(): string {
    const { header, journal, events: tip, world } = this.script.runner;
    const branches = [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip }];
    const run = { ...makeRunAnnotations(this.title), header, branches, journal: new Map([[0, journal]]), current: 0 };
    return writeTrace(run, new Map([[0, tip === 0 ? [] : [{ event: tip, digest: world.digest() }]]]));
  }

  private runBlocks(blocks: readonly ScenarioBlock[]): string {
    this.script.setEventRecording(hasShowEventsDirective({ blocks }));
    let failure: string | null = null;
    for (const block of blocks) failure ??= runScenarioBlock(this.script, block);
    this.script.setEventRecording(false);
    const printed = this.script.take().join('\n');
    if (failure !== null) throw new Error(failure);
    return printed;
  }
}

function unwrap<T>(read: Result<T>): T {
  if (!read.ok) throw new Error(read.error);
  return read.value;
}
