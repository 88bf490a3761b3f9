// A scenario that is executed while it is written, so that a finished one is known to run.
import { assert, spellNode, type NodeId } from '../../../../base/index.ts';
import { runScenarioBlock, ScenarioInterpreter, scenarioToRunHeader } from '../../../../core/scenario/interpreter.ts';
import { parseScenario, parseScenarioLines } from '../../../../core/scenario/parse-scenario.ts';
import { inputToDirective, printDirective } from '../../../../core/scenario/print-directive.ts';
import type { AnyInFlightMessage } from '../../../../core/sim/index.ts';
import { printMicros } from '../../../../core/syntax/token-reader.ts';

/** The engine has refused a line, or an expectation does not hold. */
export class PlaybackError extends Error {
  override readonly name = 'PlaybackError';
}

/** Mutable. Its methods throw `PlaybackError`. */
export class LiveScenario {
  readonly lines: string[];
  private readonly interpreter: ScenarioInterpreter;
  private readonly nodeCount: number;

  constructor(clusterLine: string, nodeCount: number) {
    const scenario = parseScenario(clusterLine);
    if (!scenario.ok) throw new PlaybackError(scenario.error);
    this.lines = [clusterLine];
    this.interpreter = new ScenarioInterpreter(scenarioToRunHeader(scenario.value), 'nothing', false);
    this.nodeCount = nodeCount;
  }

  /** Executes the line, and returns the messages that it has put in flight. */
  write(line: string): AnyInFlightMessage[] {
    const { world } = this.interpreter.runner;
    const before = new Set(world.flights().map(({ id }) => id));
    const error = this.execute(line) ?? this.interpreter.warnings[0];
    if (error !== undefined) throw new PlaybackError(error);
    this.lines.push(line);
    return world.flights().filter(({ id, from, to }) => !before.has(id) && from !== to);
  }

  /** Also waits for the fsync that the line may start. */
  writeAndSync(line: string): AnyInFlightMessage[] {
    return [...this.write(line), ...this.write(`run ${printMicros(this.interpreter.runner.world.config.syncMicros)}`)];
  }

  knowsDecision(node: NodeId): boolean {
    return this.holds(`chosen 1 on ${spellNode(node)}`);
  }

  holds(condition: string): boolean {
    return this.execute(`expect ${condition}`) === null;
  }

  listFlights(): readonly AnyInFlightMessage[] {
    return this.interpreter.runner.world.flights();
  }

  /** Lets the message travel first, so that the board shows it on its way. */
  deliver(flight: AnyInFlightMessage): AnyInFlightMessage[] {
    const remainingMicros = flight.arrivesAt - this.interpreter.runner.clock;
    if (remainingMicros > 0) this.write(`run ${printMicros(remainingMicros)}`);
    return this.writeAndSync(this.printAction('deliver', flight));
  }

  /** A client's request needs no delivery by hand. */
  awaitArrival(flight: AnyInFlightMessage): void {
    this.writeAndSync(`run ${printMicros(flight.arrivesAt - this.interpreter.runner.clock)}`);
  }

  drop(flight: AnyInFlightMessage): void {
    this.write(this.printAction('drop', flight));
  }

  duplicate(flight: AnyInFlightMessage): AnyInFlightMessage {
    return this.write(this.printAction('duplicate', flight))[0]!;
  }

  private printAction(kind: 'deliver' | 'drop' | 'duplicate', { id }: AnyInFlightMessage): string {
    const directive = inputToDirective({ kind, flight: id }, this.interpreter.runner.world);
    assert(directive !== null, 'a message waits until it is delivered by hand');
    return printDirective(directive);
  }

  private execute(line: string): string | null {
    const blocks = parseScenarioLines(line, this.nodeCount);
    return blocks.ok ? runScenarioBlock(this.interpreter, blocks.value[0]!) : blocks.error;
  }
}
