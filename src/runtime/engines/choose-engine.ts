// Picks the engine version for a scenario. Only this module decides when to use an older one (docs/reference/compatibility.md).
import { ok, errorResult, type Result } from '../../base/result.ts';
import { declaredEngineVersion } from '../../core/scenario/engine-line.ts';
import { executeScenario, type LinePrinter } from '../../core/scenario/open-scenario.ts';
import type { Scenario } from '../../core/scenario/parse-scenario.ts';
import { readScenario } from '../../core/scenario/scenario-json.ts';
import { isUnsafeConfig } from '../../core/sim/config.ts';
import type { Violation } from '../../core/sim/events.ts';
import { checkLinearizability } from '../../core/checks/linearizability/check.ts';
import { ClientHistory } from '../../core/checks/linearizability/client-history.ts';
import type { FlattenedRun } from '../../core/trace/exports/replay-events.ts';
import { withV3ConfigDefaults } from '../../core/trace/upgrade.ts';
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import { rewriteForLegacyEngine, findEngine3PatternError } from './legacy-scenario.ts';
import type { RunCursor } from './engine.ts';
import { FROZEN_ENGINE_VERSIONS, loadEngine } from './load.ts';

export interface EngineChoice {
  readonly engine: number;
  /** A message for the user if an older engine version was used as a fallback; otherwise null. */
  readonly notice: string | null;
  /** One prepared run per scenario text, in input order. */
  readonly runs: readonly PreparedScenarioRun[];
}

export interface PreparedScenarioRun {
  readonly title: string;
  /** The scenario source to pass to the chosen engine. */
  readonly text: string;
  readonly course: FlattenedRun;
}

export interface ChooseEngineOptions {
  /** Overrides the random seed declared in the scenario. */
  readonly seed?: number | undefined;
  /** Receives the output of the scenario's `show` and `trace` commands on the current engine, even if that run fails. */
  readonly print?: LinePrinter;
}

interface ParsedText {
  readonly text: string;
  readonly scenario: Scenario;
}

/** Legacy engines, newest first, which is the fallback order. */
const LEGACY_ENGINES = FROZEN_ENGINE_VERSIONS.filter((version) => version < ENGINE_VERSION).reverse();

/** Returns an error message if this build does not include the engine version; otherwise null. */
export function unknownEngineError(engine: number): string | null {
  const known = [...LEGACY_ENGINES.toReversed(), ENGINE_VERSION];
  if (known.includes(engine)) return null;
  const advice = engine > ENGINE_VERSION ? 'Update Synod, or remove' : 'Remove';
  return `Engine ${engine} is unknown; expected ${known.join(' or ')}. ${advice} the engine line to use the current engine.`;
}

/** Runs the scenario texts and returns an engine version on which all of them finish. A lesson has one text per run. */
export async function chooseEngine(texts: readonly string[], options: ChooseEngineOptions = {}): Promise<Result<EngineChoice>> {
  const [named, otherNamed] = new Set(texts.flatMap((text) => declaredEngineVersion(text) ?? []));
  if (otherNamed !== undefined) return errorResult(`Found engine ${named} and engine ${otherNamed}; expected one engine for all runs.`);
  const unknown = named === undefined ? null : unknownEngineError(named);
  if (unknown !== null) return errorResult(unknown);

  // Validate every scenario with the current parser, because older parsers accept some lines that they do not understand.
  const parsed: ParsedText[] = [];
  for (const text of texts) {
    const scenario = readScenario(text);
    if (!scenario.ok) return scenario;
    parsed.push({ text, scenario: scenario.value });
  }
  if (named !== undefined && named !== ENGINE_VERSION) return runOnLegacyEngine(named, parsed, options, null);

  const current = parsed.map(({ scenario }) => executeScenario(scenario, options.seed, options.print));
  const error = current.find(({ stuck }) => stuck !== null)?.stuck ?? null;
  if (error === null) {
    const runs = current.map(({ opened: { title, header, journal, startEvent } }, i) => ({
      title,
      text: texts[i]!,
      course: { header, journal, events: startEvent },
    }));
    return ok({ engine: ENGINE_VERSION, notice: null, runs });
  }
  const violation = current.find(({ opened }) => isUnexpectedViolation(opened, opened.violation))?.opened.violation;
  if (violation)
    return errorResult(`${error} Event ${violation.event} violates ${violation.invariant} with all rules on: ${violation.says}`);
  return named === undefined ? fallBack(parsed, options, error) : errorResult(error);
}

/**
 * Whether the run has a violation that no rule switch, unsafe setting or disk battery failure explains. Falling back to an older engine
 * must neither hide nor cause such a violation.
 */
export function isUnexpectedViolation(run: Pick<FlattenedRun, 'header' | 'journal'>, violation: Pick<Violation, 'event'> | null): boolean {
  if (violation === null) return false;
  let config = withV3ConfigDefaults(run.header.config);
  for (const { event, input } of run.journal) {
    if (isUnsafeConfig(config) || event > violation.event) break;
    if (input.kind === 'battery-failure' && config.battery) return false;
    if (input.kind === 'set') config = { ...config, [input.field]: input.value };
  }
  return !isUnsafeConfig(config);
}

async function fallBack(parsed: readonly ParsedText[], options: ChooseEngineOptions, error: string): Promise<Result<EngineChoice>> {
  for (const engine of LEGACY_ENGINES) {
    const notice = `Running on engine ${engine}, an earlier version of the simulator, because the scenario names no engine and cannot finish on engine ${ENGINE_VERSION}. ${error}`;
    try {
      const choice = await runOnLegacyEngine(engine, parsed, options, notice);
      if (choice.ok) return choice;
    } catch (loadError) {
      return errorResult(`${error} ${messageOf(loadError)}`);
    }
  }
  return errorResult(error);
}

/** Runs the scenarios on an older engine. `notice` is null if they declare that version. Rejects only if loading it fails. */
async function runOnLegacyEngine(
  engine: number,
  parsed: readonly ParsedText[],
  { seed }: ChooseEngineOptions,
  notice: string | null,
): Promise<Result<EngineChoice>> {
  const { traces } = await loadEngine(engine);
  const runs: PreparedScenarioRun[] = [];
  for (const item of parsed) {
    const unsupported = engine === 3 ? findEngine3PatternError(item.scenario) : null;
    if (unsupported !== null) return errorResult(unsupported);
    const text = rewriteForLegacyEngine(item.text, item.scenario, seed);
    try {
      const walker = traces.walk({ name: '', text });
      if (notice !== null && !isSafeOnFallbackEngine(walker)) return errorResult(`The run on engine ${engine} violates an invariant.`);
      runs.push({ title: walker.title, text, course: walker.course });
    } catch (error) {
      // Engine errors start with `<source name>: `. The name is empty here, so strip the leftover colon.
      return errorResult(`${messageOf(error).replace(/^: /, '')} The text names engine ${engine}.`);
    }
  }
  return ok({ engine, notice, runs });
}

/** Executes the run to its end. Returns false if it violates an invariant although no safety rule is disabled. */
export function isSafeOnFallbackEngine(walker: RunCursor): boolean {
  const history = new ClientHistory();
  while (walker.event < walker.end) history.observe(walker.on()!);
  // Linearizability is checked over the whole history, not at each event.
  const violation = walker.moment.violation ?? (checkLinearizability(history).window === null ? null : { event: walker.end });
  return !isUnexpectedViolation(walker.course, violation);
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
