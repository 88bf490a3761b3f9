// `synod explore`: model-checks every ordering of events from a point in a scenario. Prints the result as text or JSON, and can write each
// history as a branch of a trace.
import { capitalize, pluralize, errorResult, type Terms } from '../base/index.ts';
import { formatRunTitle, makeRunAnnotations } from '../core/history/run-annotations.ts';
import { makeLinearRun, type Run } from '../core/history/run.ts';
import { drainGenerator } from '../core/history/searching.ts';
import { isTraceText } from '../runtime/engines/trace-engine.ts';
import {
  DEFAULT_STATE_LIMIT,
  faultLabelOf,
  MODEL_CHECKER_FAULTS,
  ZERO_FAULT_COUNTS,
  type ExplorationBoundName,
  type ExplorationBounds,
} from '../addons/verification/model/search/bounds.ts';
import type { ExplorationResult } from '../addons/verification/explore/model/explore.ts';
import type { ExplorerFinding, ExplorerOutcome } from '../addons/verification/explore/model/findings.ts';
import {
  describeNoViolation,
  describeSearchEnd,
  describeSlotWithoutEntry,
  describeUnconfirmedOutcome,
  describeUnexplored,
  describeUnreachedCondition,
  isExhaustive,
  LIMITATION_TEXTS,
  listBoundsToRaise,
  type SearchCoverage,
  nameSlot,
  describeSlotWithEntries,
} from '../addons/verification/explore/model/verdict.ts';
import {
  describeOldEngineRefusal,
  prepareExploration,
  type PreparedExploration,
} from '../addons/verification/explore/model/start-exploration.ts';
import { describeExplorerAction } from '../addons/verification/explore/model/actions.ts';
import type { FlattenedRun } from '../core/trace/exports/replay-events.ts';
import { writeTrace } from '../core/trace/trace-file.ts';
import { UserFacingError, unwrapOrReject } from '../runtime/host/rejected-error.ts';
import { openTraceOrScenario, type OpenedTraceOrScenario } from '../runtime/traces/open-source.ts';
import { termsOf } from '../core/sim/protocol/protocol-catalog.ts';
import { BOUND_OPTIONS, EXIT_CODES, type ExitCode, type CommandOptions } from './commands.ts';
import { runTask, withProgress, type ProgressReporter } from './progress-reporter.ts';
import { printStderr, printStdout, writeOutput, printJson } from './output.ts';
import { prepareRunSource, readTraceSource } from './files.ts';
import { isOldEngine } from '../core/sim/engines.ts';
import { rejectProtectedOutput } from './work-protection.ts';
import { withoutStory } from '../core/sim/story-id.ts';

type ResultWithCoverage = ExplorationResult & SearchCoverage;

export async function exploreCommand(o: CommandOptions<'explore'>): Promise<ExitCode> {
  const { title, course } = await openForExploration(o.files[0]!);
  rejectProtectedOutput(o.out);
  rejectProtectedOutput(o.scenario);
  const event = o.event ?? course.events;
  if (event > course.events) throw new UserFacingError(`--event is ${event}; expected at most ${course.events}, where the scenario ends.`);
  const work = async (reporter: ProgressReporter) => {
    const search = startSearch(o, { ...course, events: event });
    for (const warning of search.warnings) printStderr(`warning: ${warning}`);
    const explored = runTask(search.work, ({ states }) => reporter.report(states, search.bounds.states));
    const result = { ...explored, chosenBounds: Object.keys(givenBounds(o)) as ExplorationBoundName[] };
    if (o.out !== null) await writeOutput(o.out, [writeTrace(toRunWithBranches(title, course, event, result), new Map())]);
    if (o.scenario !== null) await writeScenario(o.scenario, search, result);
    return { search, result };
  };
  const { search, result } = await withProgress('explore', o.progress, work, { unit: 'states' });
  if (o.json) printJson(toJsonReport(search, result));
  else if (o.out !== '-' && o.scenario !== '-') printStdout(formatReport(title, search, result, o.events));
  return result.end === 'violation' ? EXIT_CODES.problemFound : EXIT_CODES.success;
}

async function writeScenario(file: string, search: PreparedExploration, { shown }: ExplorationResult): Promise<void> {
  const violation = shown.find(({ what }) => what.kind === 'violation');
  const written = violation === undefined ? errorResult('The search found no violation.') : search.toScenario(violation.replayed);
  if (written.ok) await writeOutput(file, [written.value]);
  else printStderr(`warning: No scenario was written. ${written.error}`);
}

async function openForExploration(name: string): Promise<OpenedTraceOrScenario> {
  const source = await prepareRunSource(readTraceSource(name));
  const opened = openTraceOrScenario(source);
  const { engine } = opened.course.header.config;
  if (isOldEngine(engine)) {
    const advice = isTraceText(source.text) ? 'Convert the trace with `synod move`.' : 'Remove the engine line.';
    throw new UserFacingError(`${name}: ${describeOldEngineRefusal(engine)} ${advice}`);
  }
  return opened;
}

/** The bounds are in command-line order, as the JSON output lists them. */
function givenBounds(o: CommandOptions<'explore'>): Partial<ExplorationBounds> {
  const keys = o.givenKeys.filter((key): key is keyof typeof BOUND_OPTIONS => key in BOUND_OPTIONS);
  return Object.fromEntries(keys.map((key) => [key === 'timeouts' ? 'candidacies' : key, o[key]]));
}

function startSearch(o: CommandOptions<'explore'>, { header, journal, events: event }: FlattenedRun): PreparedExploration {
  const bounds = { ...ZERO_FAULT_COUNTS, states: DEFAULT_STATE_LIMIT, slots: null, ...givenBounds(o) };
  return unwrapOrReject(drainGenerator(prepareExploration({ header, journal, event, bounds, condition: o.can })));
}

function formatReport(title: string, search: PreparedExploration, result: ResultWithCoverage, steps: boolean): string {
  const { firstSlot, condition } = search;
  const t = termsOf(search);
  const lines = [
    `${formatRunTitle(title)}: ${pluralize(search.nodes, 'node')}`,
    `Messages arrive in any order, late or never${describeFaultBounds(result)}.`,
    '',
    `${describeSearchEnd(result)} ${pluralize(result.states, 'state')}, ${pluralize(result.tried, 'step')} tried.`,
  ];
  for (let slot = firstSlot; slot <= result.bounds.slots; slot++) {
    const entries = result.shown.filter((s) => s.what.kind === 'chosen' && s.what.slot === slot);
    const position = nameSlot(result, t, slot);
    lines.push('', entries.length > 0 ? describeSlotWithEntries(result, position) : `${describeSlotWithoutEntry(result, position, slot)}.`);
    for (const s of entries) lines.push(...formatFinding(s, steps));
  }
  const violation = result.shown.find((s) => s.what.kind === 'violation');
  if (violation !== undefined) lines.push('', 'An invariant can be violated', ...formatFinding(violation, steps));
  else lines.push('', `${describeNoViolation(result)}.`);
  const answer = result.shown.find((s) => s.what.kind === 'condition');
  if (answer !== undefined) lines.push('', `“${condition}” can happen`, ...formatFinding(answer, steps));
  else if (condition !== null) lines.push('', `${describeUnreachedCondition(result, condition)}.`);
  for (const outcome of result.unconfirmed) lines.push('', describeUnconfirmedOutcome(outcome, t));
  return [...lines, ...(violation === undefined ? formatGaps(result, t) : [])].join('\n');
}

function formatGaps(coverage: SearchCoverage, t: Terms): string[] {
  const optionOf = (bound: ExplorationBoundName): string => (bound === 'candidacies' ? '--timeouts' : `--${bound}`);
  const gaps = [
    ...listBoundsToRaise(coverage, t).map(({ name, text, raised }) =>
      raised === null ? text : `${text} Try ${optionOf(name)} ${raised}.`,
    ),
    ...coverage.limitations.map((name) => LIMITATION_TEXTS[name]),
    describeUnexplored(coverage),
  ];
  return ['', 'Limits of the search', ...gaps.map((gap) => `  ${gap}`)];
}

function describeFaultBounds({ bounds, oneValue }: SearchCoverage): string {
  const more = MODEL_CHECKER_FAULTS.filter((f) => bounds[f] > 0).map(
    (f) => `${faultLabelOf(f, { oneValue }).label.toLowerCase()} up to ${bounds[f]}`,
  );
  return more.length === 0 ? '' : `; ${more.join(', ')}`;
}

function formatFinding({ what, acts }: ExplorerFinding, steps: boolean): string[] {
  const name =
    what.kind === 'chosen' ? what.entry : what.kind === 'violation' ? `${what.violation.invariant}: ${what.violation.says}` : 'yes';
  const heading = `  ${name}   after ${pluralize(acts.length, 'step')}`;
  return steps ? [heading, ...acts.map((a, i) => `    ${String(i + 1).padStart(2)}  ${describeExplorerAction(a)}`)] : [heading];
}

const outcomeToJson = (outcome: ExplorerOutcome): object =>
  outcome.kind === 'violation' ? { kind: outcome.kind, invariant: outcome.violation.invariant, says: outcome.violation.says } : outcome;

const toJsonReport = ({ condition }: PreparedExploration, result: ResultWithCoverage): object => ({
  ...result,
  exhaustive: isExhaustive(result),
  condition,
  shown: result.shown.map(({ what, acts }) => ({ ...outcomeToJson(what), steps: acts.map(describeExplorerAction) })),
  unconfirmed: result.unconfirmed.length,
  unconfirmedOutcomes: result.unconfirmed.map(outcomeToJson),
});

// Builds a run with one branch, forking at `event`, for each event sequence that the model checker found.
function toRunWithBranches(title: string, { header, journal }: FlattenedRun, event: number, { shown }: ExplorationResult): Run {
  const prefix = journal.filter((e) => e.event < event);
  const start = makeLinearRun(makeRunAnnotations(title), { ...withoutStory(header), scripted: prefix.length }, prefix, event);
  const branches = shown.map(({ what, replayed }, i) => ({
    id: i + 1,
    name: branchNameOf(what, termsOf(header.config)),
    parent: 0,
    forkEvent: event,
    tip: replayed.events,
  }));
  const journals = shown.map(({ replayed }, i) => [i + 1, replayed.journal] as const);
  return { ...start, branches: [...start.branches, ...branches], journal: new Map([...start.journal, ...journals]) };
}

function branchNameOf(what: ExplorerOutcome, t: Terms): string {
  if (what.kind === 'chosen') return `${capitalize(t.slot.singular)} ${what.slot}: ${what.entry}`;
  return what.kind === 'violation' ? `${what.violation.invariant} is violated` : 'Condition reached';
}
