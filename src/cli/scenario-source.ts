// Reads a command's file and finds the engine for it. A fallback is reported on standard error.
import { chooseEngine, type ChoiceOptions, type EngineChoice } from '../runtime/engines/choose-engine.ts';
import { engineOf, isTrace } from '../runtime/engines/engine-of.ts';
import type { Source } from '../runtime/engines/engine.ts';
import { legible } from '../core/trace/legible.ts';
import { looksLikeOtherLog } from '../core/trace/other-log.ts';
import { Refused } from '../runtime/host/refused.ts';
import { sourceOf } from './files.ts';
import { say } from './output.ts';

/** Throws if no engine can run the scenario. */
export async function engineForScenario({ name, text }: Source, options?: ChoiceOptions): Promise<EngineChoice> {
  const choice = await chooseEngine([text], options);
  if (!choice.ok) throw new Refused(`${name}: ${choice.error}`);
  if (choice.value.notice !== null) say(legible(`${name}: ${choice.value.notice}`));
  return choice.value;
}

/** Reads a trace or a scenario. The result can be passed to `tracesOf` and to the functions that it returns. */
export async function sourceWithEngine(name: string, branch: string | null = null): Promise<Source & { readonly engine: number }> {
  const source = sourceOf(name, branch);
  if (isTrace(source.text) || looksLikeOtherLog(source.text)) return { ...source, engine: engineOf(source.text) };
  const { engine, runs } = await engineForScenario(source);
  return { ...source, text: runs[0]!.text, engine };
}
