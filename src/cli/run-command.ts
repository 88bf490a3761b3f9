// `synod run` executes a scenario and writes its trace. `synod scenario` converts a scenario between text and JSON.
import { printRunNotation } from './run-notation.ts';
import { formatDigest } from '../base/index.ts';
import { loadOldRuns } from '../runtime/engines/load-old-runs.ts';
import { formatRunTitle, makeRunAnnotations } from '../core/history/run-annotations.ts';
import { readScenario, writeScenarioJson, writeScenarioText } from '../core/scenario/scenario-json.ts';
import { describeEventLimit } from '../core/scenario/runner.ts';
import type { AnyWorld, Violation, InputJournalEntry } from '../core/sim/types.ts';
import { writeTrace, type TraceDigest } from '../core/trace/trace-file.ts';
import { unwrapOrReject } from '../runtime/host/rejected-error.ts';
import { executeBranchOrThrow } from '../runtime/traces/open-source.ts';
import { prepareScenario, type PreparedScenario } from '../runtime/traces/prepare-scenario.ts';
import { formatViolationLine } from '../core/checks/findings.ts';
import { EXIT_CODES, type ExitCode, type CommandOptions } from './commands.ts';
import { readTraceSource, runScenarioFile, warningPrinterFor } from './files.ts';
import { printStderr, writeOutput } from './output.ts';
import { runEngineTask, withProgress, type ProgressReporter } from './progress-reporter.ts';
import { ENGINE_VERSION, isOldEngine } from '../core/sim/engines.ts';
import { makeLinearRun } from '../core/history/run.ts';

/** Number of events between digests in a trace. */
const DIGEST_INTERVAL = 500;
const MAX_EVENTS = 10_000_000;

/** Executes a scenario, continues to `--until`, and writes the trace. */
export async function runCommand({ files, seed, until, out, progress }: CommandOptions<'run'>): Promise<ExitCode> {
  const printed: string[] = [];
  const options = { seed: seed ?? undefined, print: (line: string) => printed.push(line) };
  const scenario = await runScenarioFile(readTraceSource(files[0]!, null, ['scenario']), options).catch((error: unknown) => {
    printed.forEach(printStderr);
    throw error;
  });
  const { title, last, violation, engine, isCutShort } = await withProgress('run', progress, async (reporter) => {
    const traced = await recordScenarioTrace(scenario, until, reporter);
    await writeOutput(out, [traced.trace]);
    return traced;
  });
  printed.forEach(printStderr);
  printStderr(`${formatRunTitle(title)}: ${last?.event ?? 0} events, digest ${last === undefined ? 'none' : formatDigest(last.digest)}`);
  if (isCutShort) printStderr(`${describeEventLimit(MAX_EVENTS)}, so the trace ends before the time of --until.`);
  if (isOldEngine(engine))
    printStderr(
      `The events of engine ${engine} differ on engine ${ENGINE_VERSION}, so the trace opens read-only. \`synod move\` continues it as a new run.`,
    );
  if (violation !== null) printStderr(formatViolationLine(violation));
  return violation === null ? EXIT_CODES.success : EXIT_CODES.problemFound;
}

interface ScenarioTrace {
  readonly title: string;
  readonly trace: string;
  /** The run's digest after its last event, or undefined if the run has no events. */
  readonly last: TraceDigest | undefined;
  readonly violation: Violation | null;
  /** The engine of the trace. */
  readonly engine: number;
  /** Whether the event limit ended the run before `until`. */
  readonly isCutShort: boolean;
}

/** Executes the whole scenario, then continues to virtual time `until`. */
export async function recordScenarioTrace(
  { title, text, flattenedRun: { header, journal, events } }: PreparedScenario,
  until: number | null,
  reporter: ProgressReporter,
): Promise<ScenarioTrace> {
  const isOld = isOldEngine(header.config.engine);
  const digests: TraceDigest[] = [];
  let violation: Violation | null = null;
  let world: AnyWorld | null = null;
  let tip = 0;
  let isCutShort = false;
  for (const e of executeBranchOrThrow({ header, journal, events: Infinity })) {
    world = e.world;
    reporter.report(world.events, Infinity, e.record.at, until);
    violation ??= e.violation;
    tip = world.events;
    if (tip % DIGEST_INTERVAL === 0) digests.push({ event: tip, digest: world.digest() });
    // No violation ends an old run before its scenario does.
    if (violation !== null && !continuesPastViolation(journal) && !(isOld && tip < events)) break;
    if (tip >= events && (world.nextAt() ?? Infinity) > (until ?? 0)) break;
    isCutShort = tip >= MAX_EVENTS;
    if (isCutShort) break;
  }
  if (world !== null && digests.at(-1)?.event !== tip) digests.push({ event: tip, digest: world.digest() });
  const appliedInputs = journal.filter((e) => e.event < tip);
  const about = makeRunAnnotations(title, printRunNotation(text));
  const recorded = makeLinearRun(about, { ...header, scripted: appliedInputs.length }, appliedInputs, tip);
  const run = (isOld ? runEngineTask((await loadOldRuns()).upgradeRun(recorded), reporter) : null) ?? recorded;
  const { engine } = run.header.config;
  return { title, trace: writeTrace(run, new Map([[0, digests]])), last: digests.at(-1), violation, engine, isCutShort };
}

const continuesPastViolation = (journal: readonly InputJournalEntry[]): boolean => journal.some((j) => j.input.kind === 'go-on');

/** Writes the scenario as text or JSON, including its engine version. */
export async function scenarioCommand({ files, json, out }: CommandOptions<'scenario'>): Promise<ExitCode> {
  const prefix = `${files[0]!}: `;
  const source = readTraceSource(files[0]!, null, ['scenario']);
  const read = unwrapOrReject(readScenario(source.text), prefix);
  // The scenario runs only for its warnings. It can be converted even if it does not finish.
  await prepareScenario(source.text, { warn: warningPrinterFor(source.name) });
  const scenario = { ...read, engine: read.config.engine };
  const text = json ? writeScenarioJson(scenario) : unwrapOrReject(writeScenarioText(scenario), prefix);
  await writeOutput(out, [text]);
  return EXIT_CODES.success;
}
