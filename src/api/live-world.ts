// Implements the public `World` interface with a scenario script that accepts more lines at any time.
import type { Result } from '../base/result.ts';
import { nameOf } from '../base/units.ts';
import { onlyTitle } from '../core/history/about.ts';
import { holds, parseCondition } from '../core/scenario/condition.ts';
import { parseLines, type Block } from '../core/scenario/parse-scenario.ts';
import { asksForEvents, headerOf, runBlock } from '../core/scenario/run-scenario.ts';
import { readScenario } from '../core/scenario/scenario-json.ts';
import { Script } from '../core/scenario/script.ts';
import { worldText } from '../core/scenario/worlds.ts';
import { describe } from '../core/narration/describe.ts';
import { writeTrace } from '../core/trace/trace-file.ts';
import type { Event, State, Violation, World } from './index.ts';
import { readState } from './read-state.ts';

export class LiveWorld implements World {
  private readonly title: string;
  private readonly script: Script;

  constructor(scenario: string) {
    const read = must(readScenario(scenario.startsWith('world:') ? must(worldText(scenario.slice('world:'.length))) : scenario));
    this.title = read.title;
    this.script = new Script(headerOf(read), 'asked', false, Infinity);
    this.carryOut(read.blocks);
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
    const { event, at, actor, text, rules, cause } = describe(runner.last!, runner.world);
    return { event, at, actor: actor === 0 ? null : nameOf(actor), text, rules, cause };
  }

  do(lines: string): string {
    return this.carryOut(must(parseLines(lines, this.script.runner.world.nodes.length)));
  }

  is(condition: string): boolean {
    const { last, world, violation } = this.script.runner;
    return holds(must(parseCondition(condition, world.nodes.length)), last, world, violation);
  }

  read(): State {
    return readState(this.script.runner);
  }

  check(): Violation | null {
    const { violation: found } = this.script.runner;
    return found === null ? null : { invariant: found.invariant, event: found.event, text: found.says, facts: found.facts };
  }

  trace(): string {
    const { header, journal, events: tip, world } = this.script.runner;
    const branches = [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip }];
    const run = { ...onlyTitle(this.title), header, branches, journal: new Map([[0, journal]]), current: 0 };
    return writeTrace(run, new Map([[0, tip === 0 ? [] : [{ event: tip, digest: world.digest() }]]]));
  }

  private carryOut(blocks: readonly Block[]): string {
    this.script.tellEvents(asksForEvents({ blocks }));
    let stuck: string | null = null;
    for (const block of blocks) stuck ??= runBlock(this.script, block);
    this.script.tellEvents(false);
    const printed = this.script.take().join('\n');
    if (stuck !== null) throw new Error(stuck);
    return printed;
  }
}

function must<T>(read: Result<T>): T {
  if (!read.ok) throw new Error(read.error);
  return read.value;
}
