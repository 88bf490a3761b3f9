// Executes a scenario's directives and returns an ordinary run (header, journal and starting event) that the user can continue. The caller
// replays the events up to the starting event.
import { ok, errorResult, type Result, type EventNumber, type Micros } from '../../base/index.ts';
import { type InputJournalEntry, type RunHeader, type Violation } from '../sim/index.ts';
import type { Scenario } from './parse-scenario.ts';
import {
  ScenarioInterpreter,
  hasShowEventsDirective,
  runScenarioBlock,
  scenarioToRunHeader,
  type ScenarioPosition,
} from './interpreter.ts';
import { findRunHeaderError } from '../sim/validate-input.ts';
import type { StoryId } from '../sim/story-id.ts';
import { hasStoryCluster, hasStoryInputs } from '../trace/story-start.ts';

export interface LoadedScenario extends Pick<Scenario, 'title' | 'description' | 'suggestions' | 'notation'> {
  readonly header: RunHeader;
  readonly journal: readonly InputJournalEntry[];
  /** Number of events, including inputs, that the scenario executes. Assignments and lessons start there. */
  readonly startEvent: EventNumber;
  /** Virtual time at which playback starts: at or after the scenario's last setup event, and never after the next event. */
  readonly startAt: Micros;
  /** Where the page opens the run: at the `open here` line, or else at the end of the scenario. */
  readonly opening: ScenarioPosition;
  /** The violation found while executing the scenario's setup, if any. The run then opens halted at the violation. */
  readonly violation: Violation | null;
}

/** Receives each output line produced by the scenario's `show` and `trace` directives. */
export type LinePrinter = (line: string) => void;

/** Like `executeScenario`, but fails if the scenario ends early. */
export function setUpScenario(scenario: Scenario, seed?: number, print?: LinePrinter): Result<LoadedScenario> {
  const { opened, stuck } = executeScenario(scenario, seed, print);
  return stuck === null ? ok(opened) : errorResult(stuck);
}

/** Runs a scenario as far as it goes. `stuck` is the reason why it ended early, or null. `refusals` describes the lines that had no effect. */
export function executeScenario(
  scenario: Scenario,
  seed = scenario.config.seed,
  print?: LinePrinter,
): { readonly opened: LoadedScenario; readonly stuck: string | null; readonly refusals: readonly string[] } {
  const header = scenarioToRunHeader({ ...scenario, config: { ...scenario.config, seed } });
  const interpreter = new ScenarioInterpreter(header, print === undefined ? 'nothing' : 'asked', hasShowEventsDirective(scenario));
  let stuck = findRunHeaderError({ config: header.config });
  for (const block of scenario.blocks) {
    stuck ??= runScenarioBlock(interpreter, block);
    for (const line of interpreter.takeOutput()) print?.(line);
  }
  const { journal, events, clock, violation } = interpreter.runner;
  const { title, description, suggestions, notation } = scenario;
  const storyId = resolveScenarioStory(scenario, interpreter);
  // A story tells its inputs from the beginning. Its released texts have no `open here` line.
  const impliedOpening = storyId !== undefined && journal.length > 0 ? { event: 0, at: 0 } : { event: events, at: clock };
  const opened = {
    title,
    description,
    suggestions,
    notation,
    header: { ...header, ...(storyId && { storyId }) },
    journal,
    startEvent: events,
    startAt: clock,
    opening: interpreter.markedOpening ?? impliedOpening,
    violation,
  };
  return { opened, stuck, refusals: interpreter.warnings };
}

/** Returns the story of a scenario that `interpreter` has executed. An edited copy whose captions could be false has none, and gets a warning. */
export function resolveScenarioStory({ storyId: id }: Scenario, interpreter: ScenarioInterpreter): StoryId | undefined {
  if (id === null) return undefined;
  const { header, journal } = interpreter.runner;
  if (hasStoryCluster(id, header) && hasStoryInputs(id, journal)) return id;
  interpreter.warnings.push(`“story ${id}” has no effect, because the cluster or the first actions differ from world:${id}.`);
  return undefined;
}
