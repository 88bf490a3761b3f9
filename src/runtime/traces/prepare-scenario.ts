// Executes a scenario file for a command, on the engine that it names or else on the current one.
import { errorResult, ok, type Result } from '../../base/index.ts';
import { executeScenario, type LinePrinter } from '../../core/scenario/execute-scenario.ts';
import { readScenario } from '../../core/scenario/scenario-json.ts';
import { findScenarioWarnings } from '../../core/scenario/warnings.ts';
import type { FlattenedRun } from '../../core/trace/exports/replay-events.ts';
import { loadCodeForText } from '../engines/load-old-runs.ts';

export interface PreparedScenario {
  readonly title: string;
  readonly text: string;
  readonly flattenedRun: FlattenedRun;
}

export interface PrepareScenarioOptions {
  /** Overrides the random seed declared in the scenario. */
  readonly seed?: number | undefined;
  /** Receives the output of the scenario's `show` and `trace` commands, even if the run fails. */
  readonly print?: LinePrinter;
  /** Receives a warning for each line that has no effect, even if the run fails. */
  readonly warn?: LinePrinter;
}

export async function prepareScenario(text: string, { seed, print, warn }: PrepareScenarioOptions = {}): Promise<Result<PreparedScenario>> {
  const scenario = readScenario(text);
  if (!scenario.ok) return scenario;
  await loadCodeForText(text);
  const { opened, stuck, refusals } = executeScenario(scenario.value, seed, print);
  if (warn) for (const warning of [...findScenarioWarnings(scenario.value), ...refusals]) warn(warning);
  const { title, header, journal, startEvent } = opened;
  return stuck === null ? ok({ title, text, flattenedRun: { header, journal, events: startEvent } }) : errorResult(stuck);
}
