import { assertNever } from '../../base/assert.ts';
import type { Violation, AnyRecord } from '../sim/events.ts';
import type { Input, RunHeader } from '../sim/inputs.ts';
import type { AnyWorld } from '../sim/world.ts';
import { describe } from '../narration/describe.ts';
import { ENGINE_VERSION } from '../trace/version.ts';
import { holds, printCondition, type Condition } from './condition.ts';
import type { Directive, TraceLevel } from './directive.ts';
import { fits, printPattern } from './pattern.ts';
import { MAX_WAIT_EVENTS, Runner, type Stop } from './runner.ts';
import { showWorld, type Show } from './show.ts';
import { printTime, terse } from './terse.ts';
import { printMicros } from './words.ts';

/** Thrown when a scenario cannot continue. The message is shown to the user. */
export class Stuck extends Error {
  override readonly name = 'Stuck';
}

/** Maximum number of output lines per block. */
const MAX_LINES = 2_000;

/** How much a scenario prints: everything (for golden files), only the output of its `show` and `trace` lines, or nothing. */
export type Says = 'everything' | 'asked' | 'nothing';

type MessageDirective = Extract<Directive, { kind: 'message' }>;

/** Executes the directives of one scenario and collects their output. Mutable; do not share. */
export class Script {
  readonly runner: Runner;
  private readonly says: Says;
  private lines: string[] = [];
  private level: TraceLevel;
  /** Event descriptions since the last `show events`. Null if the scenario does not use that directive. */
  private told: string[] | null;

  /** A rejected input ends the scenario, unless `verbosity` is `everything`. */
  constructor(header: RunHeader, says: Says, tellsEvents: boolean, maxEvents?: number) {
    this.says = says;
    this.level = says === 'everything' ? 'protocol' : 'none';
    this.told = tellsEvents ? [] : null;
    this.runner = new Runner(header, says === 'nothing' ? null : (record, world) => this.hear(record, world), maxEvents);
  }

  /** Sets whether subsequent events are recorded for `show events`. */
  tellEvents(tell: boolean): void {
    this.told = tell ? [] : null;
  }

  /** Returns and clears the pending output lines. */
  take(): string[] {
    const { lines } = this;
    this.lines = [];
    return lines;
  }

  /**
   * Executes one directive.
   * @throws ScenarioStuckError
   */
  do(d: Directive): void {
    switch (d.kind) {
      case 'head':
        if (d.name !== 'engine' || Number(d.text) === ENGINE_VERSION) return;
        throw new Stuck(`found engine ${d.text}; only engine ${ENGINE_VERSION} is available here.`);
      case 'holds':
        return;
      case 'cluster':
        return this.say(`${d.config.nodes} ${d.config.nodes === 1 ? 'node' : 'nodes'} up`);
      case 'trace':
        this.level = d.level;
        return;
      case 'input':
        for (let n = 0; n < (d.times ?? 1); n++) this.input(d.input);
        return;
      case 'message':
        return this.onMessage(d);
      case 'crash-after-write':
        this.ran(
          this.runner.runUntilRecord((r) => r.actor === d.node && r.written.length > 0),
          `n${d.node} did not write`,
        );
        return this.input({ kind: 'crash', node: d.node });
      case 'run':
        return this.ran(this.runner.runFor(d.micros), '');
      case 'step':
        for (let n = 0; n < d.events; n++) this.ran(this.runner.step(), '');
        return;
      case 'run-until':
        return this.ran(this.runner.runUntil(d.condition, d.within), `“${d.text}” did not come`, d.within);
      case 'expect':
        if (holds(d.condition, this.runner.last, this.runner.world, this.runner.violation)) return this.say(`so it is: ${d.text}`);
        throw new Stuck(`“${d.text}” does not hold at ${printTime(this.runner.clock)} ms.${this.hint(d.condition)}`);
      case 'show':
        return this.show(d.show, d.nodes);
      default:
        return assertNever(d);
    }
  }

  // Users often write `chosen` for an entry that the votes have chosen before any node knows it. Suggest `chosen in fact` in that case.
  private hint(c: Condition): string {
    if (c.kind !== 'chosen') return '';
    const inFact: Condition = { kind: 'chosen-in-fact', slot: c.slot, content: c.content };
    const isSo = holds(inFact, this.runner.last, this.runner.world, this.runner.violation);
    return isSo ? ` By the votes on the disks it is chosen; not every node knows it yet. “${printCondition(inFact)}” holds.` : '';
  }

  private input(input: Input): void {
    const refused = this.runner.input(input);
    if (refused !== null && this.says !== 'everything') throw new Stuck(refused);
  }

  private onMessage(d: MessageDirective): void {
    const flights = d.which === 'next' ? [this.next(d)] : this.runner.world.flights().filter((f) => fits(d.pattern, f));
    const nth = typeof d.which === 'number' ? d.which : 1;
    if (flights.length < nth) {
      const found = flights.length === 0 ? 'No message' : `Only ${flights.length} of ${nth} messages`;
      throw new Stuck(`${found} “${printPattern(d.pattern)}” is under way at ${printTime(this.runner.clock)} ms.`);
    }
    for (const { id: flight } of d.which === 'all' ? flights : flights.slice(nth - 1, nth))
      this.input(d.act === 'delay' ? { kind: 'delay', flight, byMicros: d.byMicros } : { kind: d.act, flight });
  }

  private next(d: MessageDirective): { readonly id: number } {
    const sent = this.runner.runUntilSent(d.pattern);
    if (typeof sent !== 'string') return sent;
    this.ran(sent, `No message “${printPattern(d.pattern)}” was sent`);
    throw new Stuck(`No message “${printPattern(d.pattern)}” was sent.`);
  }

  // Throws if the runner stopped early. A violation is not an error: the scenario continues so that it can inspect the result.
  private ran(stop: Stop | null, what: string, within: number | null = null): void {
    if (stop === null || stop === 'violation') return;
    const time = `${printTime(this.runner.clock)} ms`;
    if (stop === 'time') throw new Stuck(`${what} within ${printMicros(within!)}, up to ${time}.`);
    if (stop === 'nothing') throw new Stuck(`${what === '' ? 'The run ended' : what}: nothing is scheduled any more after ${time}.`);
    const { events, maxEvents } = this.runner;
    const bound = events >= maxEvents ? `the ${maxEvents} events that a scenario may have` : `${MAX_WAIT_EVENTS} events`;
    throw new Stuck(`${what === '' ? 'The run ended' : what} within ${bound}, up to ${time}.`);
  }

  private show(show: Show, nodes: readonly number[]): void {
    if (this.says === 'nothing') return;
    if (show === 'events') {
      this.print(this.told ?? []);
      if (this.told !== null) this.told = [];
    } else if (show === 'checks') this.print(this.showChecks());
    else this.print(showWorld(show, this.runner.world, nodes));
  }

  private showChecks(): string[] {
    const { violation, checks } = this.runner;
    if (violation !== null) return printViolation(violation);
    const tried = Object.entries(checks.tried).filter(([, n]) => n > 0);
    return [`no violation; tried: ${tried.map(([id]) => id).join(' ')}`];
  }

  private hear(record: AnyRecord, world: AnyWorld): void {
    const line = terse(record, this.level, world.config.protocol);
    if (line !== null) this.print([line]);
    if (this.told !== null) this.tell(record, world);
    const { violation } = this.runner;
    if (violation !== null && violation.event === record.number) this.say(...printViolation(violation));
  }

  private tell(record: AnyRecord, world: AnyWorld): void {
    const d = describe(record, world);
    if (this.level !== 'all' && d.interest === 'routine' && d.topics.includes('heartbeat')) return;
    this.told!.push(`${printTime(d.at)} ${d.text}${d.rules.length === 0 ? '' : ` [${d.rules.join(' ')}]`}`);
  }

  private say(...lines: readonly string[]): void {
    if (this.says === 'everything') this.print(lines);
  }

  private print(lines: readonly string[]): void {
    for (const line of lines) {
      if (this.lines.length < MAX_LINES) this.lines.push(line);
      else if (this.says === 'everything')
        throw new Stuck(`The block prints more than ${MAX_LINES} lines; expected “trace none” before a long run.`);
      else if (this.lines.length === MAX_LINES) this.lines.push(`… The block prints more than ${MAX_LINES} lines; the rest is left out.`);
    }
  }
}

/** Prints the violated invariant and the two conflicting facts. */
export const printViolation = (v: Violation): string[] => [`violation of ${v.invariant}: ${v.says}`, `  ${v.facts[0]}`, `  ${v.facts[1]}`];
