// Replays a run for export, one event at a time with invariant checks. The simulation state yielded with an event changes at the next
// event. A writer holds only in-flight state, so memory is bounded and the caller can stop between events.
import type { EventNumber } from '../../../base/index.ts';
import { collectBranchInputs, type Run } from '../../history/run.ts';
import { makeInvariantChecks, type InvariantChecks } from '../../sim/invariant-checks.ts';
import type { EventRecord, Violation, AnyEventRecord, InputJournalEntry, RunHeader, AnyProtocol } from '../../sim/types.ts';
import { makeAnyWorld, type World } from '../../sim/world.ts';
import { describeEvent } from '../../narration/describe.ts';
import type { DescribedEvent } from '../../narration/described-event.ts';
import { replayJournal } from '../../history/replay-journal.ts';
import { listEndedMessages, type EndedMessage } from '../../sim/event-facts.ts';

/** The event data that most exporters need. */
export interface ExportEvent {
  readonly record: AnyEventRecord;
  readonly endedMessages: readonly EndedMessage[];
  readonly getDescription: () => DescribedEvent;
}

/** An event with the simulation state after it. */
export interface ExecutedEvent<P extends AnyProtocol> extends ExportEvent {
  readonly record: EventRecord<P>;
  readonly world: World<P>;
  /** The violation detected at this event. Only the first violation of a run is reported. */
  readonly violation: Violation | null;
  readonly checks: InvariantChecks;
}

/** A single branch flattened for replay: the header, all inputs and the event count. */
export interface FlattenedRun {
  readonly header: RunHeader;
  readonly journal: readonly InputJournalEntry[];
  readonly events: EventNumber;
  /** Replaces the header's `scripted`, which is too large for a branch that forks within the scenario. */
  readonly scenarioInputCount?: number;
}

/** Flattens a branch: its ancestors' inputs before each fork, then its own. */
export function toFlattenedRun(run: Run, branch = run.current): FlattenedRun {
  const { header, branches } = run;
  const journal = collectBranchInputs(run, branch);
  const scenarioInputs = run.journal.get(branches[0]!.id)?.slice(0, header.scripted ?? 0) ?? [];
  const scenarioInputCount = scenarioInputs.filter((entry, i) => entry === journal[i]).length;
  return { header, journal, events: branches.find((b) => b.id === branch)!.tip, scenarioInputCount };
}

/**
 * Replays a run to its end, or until nothing is scheduled.
 * @throws AssertionFailure if the journal is inconsistent.
 */
export function* replayFlattenedRun(run: FlattenedRun): Generator<ExecutedEvent<AnyProtocol>> {
  const world = makeAnyWorld(run.header);
  const checks = makeInvariantChecks(world);
  const powerFailures = new Set(run.journal.flatMap(({ event, input }) => (input.kind === 'power-failure' ? event : [])));
  let flightsBefore = world.flights();
  let found = false;
  for (const record of replayJournal(world, run.journal, run.events)) {
    // The checks keep running after a violation, because they also track the chosen entries.
    const observed = checks.observe(record, world);
    const violation: Violation | null = found ? null : observed;
    found ||= violation !== null;
    const endedMessages = listEndedMessages(record, flightsBefore);
    if (powerFailures.has(world.events)) flightsBefore = world.flights();
    yield { record, endedMessages, getDescription: () => describeEvent(record, world), world, violation, checks };
  }
}

/** Produces the lines of one export, without line endings. Use one instance per run. `E` is the event data that it needs. */
export interface ExportWriter<E extends ExportEvent = ExportEvent> {
  readonly begin?: () => Iterable<string>;
  take(event: E): Iterable<string>;
  readonly end?: () => Iterable<string>;
  /** True once the output has reached the target tool's size limit. */
  readonly isFull?: () => boolean;
}
