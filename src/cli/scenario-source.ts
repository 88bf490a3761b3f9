// Reads a command's input file and selects its engine version. Falling back to a legacy engine is reported on stderr.
import { chooseEngine, type ChooseEngineOptions, type EngineChoice } from '../runtime/engines/choose-engine.ts';
import { detectTraceEngine, isTraceText } from '../runtime/engines/trace-engine.ts';
import type { TraceOperationInput } from '../runtime/engines/engine.ts';
import { sanitizeForTerminal } from '../core/trace/sanitize-terminal.ts';
import { looksLikeVectorClockLog } from '../core/trace/external-log.ts';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import { readTraceSource } from './files.ts';
import { printStderr } from './output.ts';

/** Throws if no engine can run the scenario. */
export async function engineForScenario({ name, text }: TraceOperationInput, options?: ChooseEngineOptions): Promise<EngineChoice> {
  const choice = await chooseEngine([text], options);
  if (!choice.ok) throw new UserFacingError(`${name}: ${choice.error}`);
  if (choice.value.notice !== null) printStderr(sanitizeForTerminal(`${name}: ${choice.value.notice}`));
  return choice.value;
}

/** Reads a trace or a scenario. The result can be passed to `loadTraceOperations` and to the functions that it returns. */
export async function readTraceAndEngineVersion(
  name: string,
  branch: string | null = null,
): Promise<TraceOperationInput & { readonly engine: number }> {
  const source = readTraceSource(name, branch);
  if (isTraceText(source.text) || looksLikeVectorClockLog(source.text)) return { ...source, engine: detectTraceEngine(source.text) };
  const { engine, runs } = await engineForScenario(source);
  return { ...source, text: runs[0]!.text, engine };
}
