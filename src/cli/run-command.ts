// `synod run` executes a scenario and writes its trace. `synod scenario` converts a scenario between text and JSON.
import { printDigest } from '../base/digest.ts';
import { ok, refuse, type Result } from '../base/result.ts';
import { chooseEngine, unknownEngineError, violatesWithAllRulesOn, type EngineChoice } from '../runtime/engines/choose-engine.ts';
import type { Source, Walker } from '../runtime/engines/engine.ts';
import { loadEngine } from '../runtime/engines/load.ts';
import { onlyTitle } from '../core/history/about.ts';
import { namedEngine } from '../core/scenario/engine-line.ts';
import type { Scenario } from '../core/scenario/parse-scenario.ts';
import { readScenario, writeScenarioJson, writeScenarioText } from '../core/scenario/scenario-json.ts';
import { DEFAULT_CONFIG } from '../core/sim/config.ts';
import type { AnyRecord, Violation } from '../core/sim/events.ts';
import type { JournalEntry } from '../core/sim/inputs.ts';
import { legible } from '../core/trace/legible.ts';
import { ENGINE_VERSION, writeTrace, type DigestAt } from '../core/trace/trace-file.ts';
import { Refused } from '../runtime/host/refused.ts';
import { executing, possible } from '../runtime/traces/opened.ts';
import { sayViolation } from '../runtime/traces/show.ts';
import { EXIT, type Exit, type Options } from './command-line.ts';
import { sourceOf } from './files.ts';
import { say, writeTexts } from './output.ts';
import { paced, type Pace } from './pace.ts';
import { engineForScenario } from './scenario-source.ts';

/** Number of events between digests in a trace. */
const DIGEST_EVERY = 500;
const MAX_EVENTS = 10_000_000;

interface Traced {
  readonly title: string;
  /** The text of the trace file. */
  readonly trace: string;
  /** The digest after the last event, if there is an event. */
  readonly last: DigestAt | undefined;
  readonly violation: Violation | null;
}

type Step = Walker['moment'] & { readonly record: AnyRecord };

/** Executes a scenario, continues to `--until`, and writes the trace. */
export async function runCommand({ files, seed, until, out, progress }: Options): Promise<Exit> {
  const printed: string[] = [];
  const options = { seed: seed ?? undefined, print: (line: string) => printed.push(legible(line)) };
  const choice = await engineForScenario(sourceOf(files[0]!), options).catch((error: unknown) => {
    printed.forEach(say);
    throw error;
  });
  const { title, last, violation } = await paced('run', progress, async (pace) => {
    const made = await traceScenario(choice, until, pace);
    await writeTexts(out, [made.trace], pace);
    return made;
  });
  if (choice.engine === ENGINE_VERSION) printed.forEach(say);
  say(`${title}: ${last?.event ?? 0} events, digest ${last === undefined ? 'none' : printDigest(last.digest)}`);
  if (violation !== null) say(sayViolation(violation));
  return violation === null ? EXIT.done : EXIT.found;
}

/** Executes the scenario on the chosen engine to its last line, then continues to `until`. */
export async function traceScenario({ engine, notice, runs }: EngineChoice, until: number | null, pace: Pace): Promise<Traced> {
  const { title, text, course } = runs[0]!;
  const { header, journal } = course;
  const steps: Iterable<Step> =
    engine === ENGINE_VERSION
      ? executing({ header, journal, events: Infinity })
      : possible(stepsOf((await loadEngine(engine)).traces.walk({ name: title, text })));
  const digests: DigestAt[] = [];
  let violation: Violation | null = null;
  let world: Step['world'] | null = null;
  let tip = 0;
  for (const e of steps) {
    world = e.world;
    pace.at(world.events, Infinity, e.record.at, until);
    violation ??= e.violation;
    tip = world.events;
    if (tip % DIGEST_EVERY === 0) digests.push({ event: tip, digest: world.digest() });
    if (
      (violation !== null && !goesOn(journal, violation)) ||
      tip >= MAX_EVENTS ||
      (tip >= course.events && (world.nextAt() ?? Infinity) > (until ?? 0))
    )
      break;
    if (pace.due()) await pace.rest();
  }
  // `until` can reach past the part of the run that `chooseEngine` has checked.
  if (notice !== null && violatesWithAllRulesOn(course, violation))
    throw new Refused(`Engine ${engine} cannot be the fallback: it violates an invariant with all rules on. ${sayViolation(violation!)}`);
  if (world !== null && digests.at(-1)?.event !== tip) digests.push({ event: tip, digest: world.digest() });
  const branches = [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip }];
  const done = journal.filter((e) => e.event < tip);
  const run = { ...onlyTitle(title), header: { ...header, scripted: done.length }, branches, journal: new Map([[0, done]]), current: 0 };
  return { title, trace: writeTrace(run, new Map([[0, digests]]), engine), last: digests.at(-1), violation };
}

function* stepsOf(walker: Walker): Generator<Step> {
  for (let record = walker.on(); record !== null; record = walker.on())
    yield { record, world: walker.moment.world, violation: walker.moment.violation };
}

const goesOn = (journal: readonly JournalEntry[], { event }: Violation): boolean =>
  journal.some((j) => j.input.kind === 'go-on' && j.event > event);

/** Writes the scenario as text or JSON, with its engine. */
export async function scenarioCommand({ files, json, out, progress }: Options): Promise<Exit> {
  const read = await readWithEngine(sourceOf(files[0]!));
  const written = read.ok && !json ? writeScenarioText(read.value) : read;
  if (!written.ok) throw new Refused(`${files[0]!}: ${written.error}`);
  const text = typeof written.value === 'string' ? written.value : writeScenarioJson(written.value);
  await paced('scenario', progress, (pace) => writeTexts(out, [text], pace));
  return EXIT.done;
}

/** Runs the scenario to find its engine. A valid scenario that finishes on no engine can still be converted. */
async function readWithEngine({ name, text }: Source): Promise<Result<Scenario>> {
  const defaultEngine = namedEngine(text) ?? ENGINE_VERSION;
  const unknown = unknownEngineError(defaultEngine);
  if (unknown !== null) return refuse(unknown);
  const read = readScenario(text);
  if (!read.ok) return read;
  const choice = await chooseEngine([text]);
  if (!choice.ok) return ok({ ...read.value, engine: defaultEngine });
  const { engine, notice, runs } = choice.value;
  if (notice !== null) say(legible(`${name}: ${notice}`));
  // Defaults are not written, so the output has no setting that the engine does not know.
  return ok({ ...read.value, engine, config: { ...DEFAULT_CONFIG, ...runs[0]!.course.header.config } });
}
