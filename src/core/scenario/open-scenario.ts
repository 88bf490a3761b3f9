// Opens a scenario in either form. The first load uses `execute-scenario.ts` directly, which needs no JSON reader.
import type { Result } from '../../base/index.ts';
import { setUpScenario, type LinePrinter, type LoadedScenario } from './execute-scenario.ts';
import { readScenario } from './scenario-json.ts';

export type { LinePrinter, LoadedScenario };

/**
 * Runs a text or JSON scenario on the engine that it names, or else on the current one. Fails with the line number if the text is invalid,
 * waits for a condition that never holds, or has an input that cannot take effect. `seed` overrides the scenario's seed.
 */
export function loadAndSetUpScenario(text: string, seed?: number, print?: LinePrinter): Result<LoadedScenario> {
  const read = readScenario(text);
  return read.ok ? setUpScenario(read.value, seed, print) : read;
}
