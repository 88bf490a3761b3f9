// Runs a scenario for the golden tests. Returns the source with each block's output below it, so that a file can be compared with its own
// result.
import type { Violation } from '../sim/events.ts';
import type { RunHeader, InputJournalEntry } from '../sim/inputs.ts';
import type { EventNumber } from '../../base/units.ts';
import { ok, type Result } from '../../base/result.ts';
import { readScenario } from './scenario-json.ts';
import type { Scenario } from './parse-scenario.ts';
import { hasShowEventsDirective, runScenarioBlock, ScenarioInterpreter, scenarioToRunHeader } from './interpreter.ts';
import { appendAll } from '../../base/arrays.ts';

interface ScenarioRun {
  /** The scenario source text, with the output of each block of directives inserted below that block. */
  readonly output: string;
  readonly header: RunHeader;
  readonly journal: readonly InputJournalEntry[];
  readonly events: EventNumber;
  readonly violation: Violation | null;
  /** Error message with the line number if the scenario ended early, otherwise null. */
  readonly stuck: string | null;
}

/** Fails only if the text does not parse. If the scenario ends early, the result's `stuck` field holds the error message. */
export function runScenario(text: string): Result<ScenarioRun> {
  const parsed = readScenario(text);
  return parsed.ok ? ok(run(parsed.value)) : parsed;
}

function run(scenario: Scenario): ScenarioRun {
  const interpreter = new ScenarioInterpreter(scenarioToRunHeader(scenario), 'everything', hasShowEventsDirective(scenario));
  const output: string[] = [];
  let stuck: string | null = null;
  for (const block of scenario.blocks) {
    if (output.length > 0) output.push('');
    appendAll(output, block.source);
    if (stuck !== null || block.steps.length === 0) continue;
    stuck = runScenarioBlock(interpreter, block);
    const lines = [...interpreter.takeOutput(), ...(stuck === null ? [] : [`stuck: ${stuck}`])];
    if (lines.length > 0 || block.expected !== null) appendAll(output, ['----', ...lines]);
  }
  const { header, journal, events, violation } = interpreter.runner;
  return { output: `${output.join('\n')}\n`, header, journal, events, violation, stuck };
}
