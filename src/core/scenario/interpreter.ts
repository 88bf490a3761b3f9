// Executes the directives of a parsed scenario, and collects what they print.
import { formatInteger, nodeName, pluralize, assertNever, type EventNumber, type Micros } from '../../base/index.ts';
import { type AnyEventRecord, type AnyWorld, type RunHeader, type SimulationInput, type Violation } from '../sim/index.ts';
import { describeEvent, describeNodeRefusal } from '../narration/describe.ts';
import { formatCondition, type ScenarioCondition } from './condition.ts';
import type { ScenarioDirective, TraceLevel } from './directive.ts';
import { matchesMessagePattern, formatMessagePattern } from './message-pattern.ts';
import { describeEventLimit, MAX_EVENTS_PER_WAIT, ScenarioRunner, type RunnerStopReason } from './runner.ts';
import { formatWorldState, type ShowDirectiveTarget } from './show.ts';
import { printTimeInMillis, formatEventLine } from './format-event-line.ts';
import { printMicros } from '../syntax/token-reader.ts';
import { formatViolationLine } from '../checks/findings.ts';
import type { Scenario, ScenarioBlock } from './parse-scenario.ts';
import { initialNodeCount } from '../../consensus/index.ts';
import { DEFAULT_CONFIG } from '../sim/config/config.ts';

/** Thrown when a scenario cannot continue. The message is shown to the user. */
class ScenarioStuckError extends Error {
  override readonly name = 'Stuck';
}

/** Maximum number of output lines per scenario block (a group of consecutive non-empty lines). */
const MAX_LINES = 2_000;

/** How much a scenario prints: everything (for golden files), only `show` and `trace` directive output, or nothing. */
export type ScenarioVerbosity = 'everything' | 'asked' | 'nothing';

/** The state after `event` events. The time `at` lies between that event and the next one. */
export interface ScenarioPosition {
  readonly event: EventNumber;
  readonly at: Micros;
}

type MessageDirective = Extract<ScenarioDirective, { kind: 'message' }>;

/** Executes the directives of one scenario and collects their output. Mutable; do not share. */
export class ScenarioInterpreter {
  readonly runner: ScenarioRunner;
  /** One warning for each line whose input a node refused. Such a line does not end the scenario. */
  readonly warnings: string[] = [];
  /** The position of the `open here` line, once it is executed. */
  markedOpening: ScenarioPosition | null = null;
  private readonly verbosity: ScenarioVerbosity;
  private readonly lines: string[] = [];
  private level: TraceLevel;
  /** Event descriptions since the last `show events`. Null if the scenario does not use that directive. */
  private eventDescriptions: string[] | null;

  /** A rejected input ends the scenario, unless `verbosity` is `everything`. */
  constructor(header: RunHeader, verbosity: ScenarioVerbosity, recordsEvents: boolean, maxEvents?: number) {
    this.verbosity = verbosity;
    this.level = verbosity === 'everything' ? 'protocol' : 'none';
    this.eventDescriptions = recordsEvents ? [] : null;
    this.runner = new ScenarioRunner(header, verbosity === 'nothing' ? null : (record, world) => this.onEvent(record, world), maxEvents);
  }

  /** Sets whether subsequent events are recorded for `show events`. */
  setEventRecording(enabled: boolean): void {
    this.eventDescriptions = enabled ? [] : null;
  }

  /** Returns and clears the pending output lines. */
  takeOutput(): string[] {
    return this.lines.splice(0);
  }

  /**
   * Executes one directive. `where` locates it in warnings.
   * @throws ScenarioStuckError
   */
  do(d: ScenarioDirective, where = ''): void {
    switch (d.kind) {
      case 'head':
        return d.name === 'engine' ? this.checkEngine(Number(d.text)) : undefined;
      case 'holds':
        return;
      case 'cluster':
        return this.printVerbose(`${pluralize(initialNodeCount({ ...DEFAULT_CONFIG, ...d.settings }), 'node')} up`);
      case 'trace':
        this.level = d.level;
        return;
      case 'input':
        for (let n = 0; n < (d.times ?? 1); n++) this.applyInput(d.input);
        return this.warnIfRefused(where);
      case 'message':
        return this.onMessage(d);
      case 'crash-after-write':
        this.checkStopReason(
          this.runner.runUntilRecord((r) => r.actor === d.node && r.written.length > 0),
          `${nodeName(d.node)} did not write`,
        );
        return this.applyInput({ kind: 'crash', node: d.node });
      case 'open-here':
        this.markedOpening = { event: this.runner.events, at: this.runner.clock };
        return;
      case 'run':
        return this.checkStopReason(this.runner.runFor(d.micros));
      case 'step':
        for (let n = 0; n < d.events; n++) this.checkStopReason(this.runner.step());
        return;
      case 'run-until':
        return this.checkStopReason(
          this.runner.runUntil(d.condition, d.within),
          `“${formatCondition(d.condition)}” did not come`,
          d.within,
        );
      case 'expect':
        if (this.runner.holds(d.condition)) return this.printVerbose(`so it is: ${formatCondition(d.condition)}`);
        throw new ScenarioStuckError(
          `“${formatCondition(d.condition)}” does not hold at ${printTimeInMillis(this.runner.clock)} ms.${this.hintForCondition(d.condition)}`,
        );
      case 'show':
        return this.show(d.show, d.nodes);
      default:
        return assertNever(d);
    }
  }

  private checkEngine(named: number): void {
    const { engine } = this.runner.header.config;
    if (named !== engine) throw new ScenarioStuckError(`found engine ${named}; the run has already started on engine ${engine}.`);
  }

  // Suggests the condition `chosen in fact` if the user wrote `chosen` for an entry that a quorum chose before any node learned of it.
  private hintForCondition(c: ScenarioCondition): string {
    if (c.kind !== 'chosen') return '';
    const inFact: ScenarioCondition = { kind: 'chosen-in-fact', slot: c.slot, content: c.content };
    const isChosenInFact = this.runner.holds(inFact);
    return isChosenInFact
      ? ` By the votes on the disks it is chosen; not every node knows it yet. “${formatCondition(inFact)}” holds.`
      : '';
  }

  private applyInput(input: SimulationInput): void {
    const rejection = this.runner.input(input);
    if (rejection !== null && this.verbosity !== 'everything') throw new ScenarioStuckError(rejection);
  }

  private warnIfRefused(where: string): void {
    const refusal = describeNodeRefusal(this.runner.last!, this.runner.world);
    if (refusal !== null) this.warnings.push(`${where}: ${refusal}`);
  }

  private onMessage(d: MessageDirective): void {
    const flights =
      d.which === 'next' ? [this.waitForNextMessage(d)] : this.runner.world.flights().filter((f) => matchesMessagePattern(d.pattern, f));
    const nth = typeof d.which === 'number' ? d.which : 1;
    if (flights.length < nth) {
      const found = flights.length === 0 ? 'No message' : `Only ${flights.length} of ${nth} messages`;
      throw new ScenarioStuckError(
        `${found} “${formatMessagePattern(d.pattern)}” is under way at ${printTimeInMillis(this.runner.clock)} ms.`,
      );
    }
    for (const { id: flight } of d.which === 'all' ? flights : flights.slice(nth - 1, nth))
      this.applyInput(d.act === 'delay' ? { kind: 'delay', flight, byMicros: d.byMicros } : { kind: d.act, flight });
  }

  private waitForNextMessage(d: MessageDirective): { readonly id: number } {
    const findSent = ({ sent }: AnyEventRecord) => sent.find((f) => f.from !== f.to && matchesMessagePattern(d.pattern, f));
    const stop = this.runner.runUntilRecord((record) => findSent(record) !== undefined);
    if (stop === null) return findSent(this.runner.last!)!;
    const subject = `No message “${formatMessagePattern(d.pattern)}” was sent`;
    this.checkStopReason(stop, subject);
    throw new ScenarioStuckError(`${subject}.`);
  }

  // Throws if the scenario runner stopped early. An invariant violation is not an error, so the scenario can inspect the result.
  private checkStopReason(stop: RunnerStopReason | null, subject = 'The run ended', within: number | null = null): void {
    if (stop === null || stop === 'violation') return;
    const time = `${printTimeInMillis(this.runner.clock)} ms`;
    if (stop === 'time') throw new ScenarioStuckError(`${subject} within ${printMicros(within!)}, up to ${time}.`);
    if (stop === 'nothing') throw new ScenarioStuckError(`${subject}: nothing is scheduled any more after ${time}.`);
    const { events, maxEvents } = this.runner;
    if (events >= maxEvents) throw new ScenarioStuckError(`${describeEventLimit(maxEvents)}, at ${time}.`);
    throw new ScenarioStuckError(`${subject} within ${formatInteger(MAX_EVENTS_PER_WAIT)} events, up to ${time}.`);
  }

  private show(show: ShowDirectiveTarget, nodes: readonly number[]): void {
    if (this.verbosity === 'nothing') return;
    if (show === 'events') this.print(this.eventDescriptions?.splice(0) ?? []);
    else if (show === 'checks') this.print(this.showChecks());
    else this.print(formatWorldState(show, this.runner.world, nodes, this.runner.checks));
  }

  private showChecks(): string[] {
    const { violation, checks } = this.runner;
    if (violation !== null) return printViolationLines(violation);
    const tried = Object.entries(checks.tried).filter(([, n]) => n > 0);
    return [`no violation; tried: ${tried.map(([id]) => id).join(' ')}`];
  }

  private onEvent(record: AnyEventRecord, world: AnyWorld): void {
    const line = formatEventLine(record, this.level, world.config);
    if (line !== null) this.print([line]);
    if (this.eventDescriptions !== null) this.recordEvent(record, world);
    const { violation } = this.runner;
    if (violation !== null && violation.event === record.number) this.printVerbose(...printViolationLines(violation));
  }

  private recordEvent(record: AnyEventRecord, world: AnyWorld): void {
    const d = describeEvent(record, world);
    if (this.level !== 'all' && d.interest === 'routine' && d.topics.includes('heartbeat')) return;
    this.eventDescriptions!.push(`${printTimeInMillis(d.at)} ${d.text}${d.rules.length === 0 ? '' : ` [${d.rules.join(' ')}]`}`);
  }

  private printVerbose(...lines: readonly string[]): void {
    if (this.verbosity === 'everything') this.print(lines);
  }

  private print(lines: readonly string[]): void {
    for (const line of lines) {
      if (this.lines.length < MAX_LINES) this.lines.push(line);
      else if (this.verbosity === 'everything')
        throw new ScenarioStuckError(`The block prints more than ${MAX_LINES} lines; expected “trace none” before a long run.`);
      else if (this.lines.length === MAX_LINES) this.lines.push(`… The block prints more than ${MAX_LINES} lines; the rest is left out.`);
    }
  }
}

const printViolationLines = (v: Violation): string[] => [`violation of ${v.invariant}: ${v.says}`, `  ${v.facts[0]}`, `  ${v.facts[1]}`];

export const scenarioToRunHeader = ({ config, disks, subject }: Scenario): RunHeader => ({
  config,
  ...(disks === undefined ? {} : { disks }),
  ...(subject && { subject }),
});

export const hasShowEventsDirective = ({ blocks }: Pick<Scenario, 'blocks'>): boolean =>
  blocks.some((b) => b.steps.some(({ directive: d }) => d.kind === 'show' && d.show === 'events'));

/** Executes one block of scenario directives. If it ends early, returns the error, with any violation. */
export function runScenarioBlock(interpreter: ScenarioInterpreter, block: ScenarioBlock): string | null {
  for (const { where, directive } of block.steps)
    try {
      interpreter.do(directive, where);
    } catch (error) {
      if (!(error instanceof ScenarioStuckError)) throw error;
      const { runner } = interpreter;
      const stop = runner.isStopped ? ['The run has stopped at a violation.', formatViolationLine(runner.violation!)] : [];
      return [`${where}: ${error.message}`, ...stop].join(' ');
    }
  return null;
}
