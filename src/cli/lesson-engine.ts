// Checks a lesson file on the engine that it needs. A fallback is reported on standard error.
import { ok, refuse, type Result } from '../base/result.ts';
import { chooseEngine } from '../runtime/engines/choose-engine.ts';
import { textForEarlierEngine } from '../runtime/engines/earlier-text.ts';
import type { Traces, Walker } from '../runtime/engines/engine.ts';
import { checkLesson } from '../features/lessons/model/check-lesson.ts';
import { mistakeOf } from '../features/lessons/model/lesson-scenarios.ts';
import type { Mistake, ReadLesson } from '../features/lessons/model/parse-lesson.ts';
import { lastStops } from '../features/lessons/model/script.ts';
import { namedEngine } from '../core/scenario/engine-line.ts';
import { parseScenario } from '../core/scenario/parse-scenario.ts';
import { legible } from '../core/trace/legible.ts';
import { ENGINE_VERSION } from '../core/trace/version.ts';
import type { Frame } from '../core/view/frame.ts';
import { must } from '../runtime/host/handler-context.ts';
import { isRefused } from '../runtime/host/refused.ts';
import { tracesOf } from '../runtime/traces/traces-of.ts';
import { say } from './output.ts';

export interface CheckedLesson {
  readonly mistakes: readonly Mistake[];
  /** A frame for each stop, computed on demand. Present only if the lesson runs on a legacy engine. */
  readonly frames?: Generator<Frame>;
}

export async function checkOnItsEngine(name: string, read: ReadLesson): Promise<CheckedLesson> {
  const { lesson, scenarios } = read;
  const mistakes = checkLesson(read);
  const namesOtherEngine = scenarios.some((text) => (namedEngine(text) ?? ENGINE_VERSION) !== ENGINE_VERSION);
  if (lesson === null || read.mistakes.length > 0 || mistakes.length === 0) return { mistakes };
  const choice = await chooseEngine(lastStops(lesson).map((stop) => scenarios[stop]!));
  if (!choice.ok) return { mistakes: namesOtherEngine ? [mistakeOf(choice.error)] : mistakes };
  const { engine, notice } = choice.value;
  if (engine === ENGINE_VERSION) return { mistakes };
  if (notice !== null) say(legible(`${name}: ${notice}`));
  const traces = await tracesOf({ text: '', engine });
  return { mistakes: checkLesson(read, (text) => openOn(traces, text)), frames: finalFrames(traces, scenarios) };
}

function openOn(traces: Traces, text: string): Result<Walker> {
  try {
    return ok(traces.walk({ name: 'The lesson', text: textForEarlierEngine(text, must(parseScenario(text))) }));
  } catch (error) {
    if (!isRefused(error)) throw error;
    return refuse(error.message);
  }
}

function* finalFrames(traces: Traces, scenarios: readonly string[]): Generator<Frame> {
  for (const text of scenarios) {
    const walker = must(openOn(traces, text));
    walker.to(walker.end, () => undefined);
    yield walker.frame();
  }
}
