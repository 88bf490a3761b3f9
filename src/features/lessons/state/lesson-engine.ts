// Selects a single engine version for all stops of a user's lesson. Falling back per stop could change the engine in the middle of a run.
import type { Lesson } from '../model/lesson.ts';
import { lastStops } from '../model/script.ts';
import { namedEngine } from '../../../core/scenario/engine-line.ts';
import { ENGINE_VERSION } from '../../../core/trace/version.ts';
import type { Replies } from '../../../runtime/host/protocol.ts';
import { useChoices } from '../../../ui/state/choices.ts';
import { engine } from '../../../ui/state/engine.ts';
import { openStanding, type Opened } from '../../../ui/state/files.ts';
import { readOwn, scenarioOf } from './read-own.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';

type Choice = Pick<Replies['choose-engine'], 'engine' | 'notice'>;

const CURRENT: Choice = { engine: ENGINE_VERSION, notice: null };

/** Cached engine choices. Each edit creates a new `Lesson` object, so an entry is never stale. */
const choices = new WeakMap<Lesson, Choice>();

/** Falls back to the current engine if the lesson completes on no engine, so that the stops before the error still open. */
export async function engineOfLesson(id: string): Promise<Choice> {
  const lesson = readOwn(id)?.lesson ?? null;
  if (lesson === null) return CURRENT;
  const scenarios = lastStops(lesson).map((stop) => scenarioOf(lesson, stop));
  const [named] = scenarios.flatMap((text) => namedEngine(text) ?? []);
  if (named !== undefined) return { engine: named, notice: null };
  const choice = choices.get(lesson) ?? (await engine.request('choose-engine', { scenarios }).catch(() => CURRENT));
  choices.set(lesson, choice);
  return choice;
}

/** Opens the lesson's run at a stop. With `confirm`, asks the user before replacing the open run. */
export async function openLessonRun(lesson: Lesson, stop: number, ask = true): Promise<Opened> {
  const scenario = scenarioOf(lesson, stop);
  const { engine: version, notice } = await engineOfLesson(lesson.id);
  const announced = useChoices.getState().lesson === lesson.id && useRunState.getState().earlierEngine === version;
  const opened = await openStanding(lesson.title, onEngine(scenario, version), { ask, forLesson: true });
  if (opened.ok && notice !== null && !announced) showNotice(notice);
  return opened;
}

/** Returns the event count at each stop if the lesson runs on a legacy engine, which only the worker can load. */
export async function eventsOnEarlierEngine(lesson: Lesson): Promise<readonly number[] | undefined> {
  const { engine: version } = await engineOfLesson(lesson.id);
  if (version === ENGINE_VERSION) return undefined;
  const scenarios = lesson.stops.map((_, stop) => onEngine(scenarioOf(lesson, stop), version));
  return (await engine.request('choose-engine', { scenarios })).events;
}

/** Appends an `engine` line unless one exists. Appending keeps the line numbers in errors matching the lesson file. */
const onEngine = (scenario: string, version: number): string =>
  namedEngine(scenario) === null ? `${scenario}\n\nengine ${version}\n` : scenario;
