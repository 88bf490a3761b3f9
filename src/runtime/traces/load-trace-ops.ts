import type { TraceOperationInput, TraceOperations, RunCursor, ChunkedTask, TraceExportOptions } from '../engines/engine.ts';
import { detectTraceEngine } from '../engines/trace-engine.ts';
import { resolveEngineVersion, loadEngine } from '../engines/load.ts';
import { upgradeLegacyFrame } from '../host/legacy-messages.ts';
import { currentTraceOperations } from './current-traces.ts';
import type { ExportEvent } from '../../core/trace/exports/replay-events.ts';
import { exportFromEvents, isRecordOnlyExportFormat } from '../../core/trace/exports/exports.ts';
import { completeFrozenConfig } from '../../core/trace/upgrade.ts';
import { wrapAssertionFailures } from './open-source.ts';
import { describeEngineFaults } from '../../core/trace/describe-engine-faults.ts';
import { formatViolationCause } from './describe-run.ts';
import { UserFacingError } from '../host/rejected-error.ts';
import { isFrozenEngine } from '../../core/sim/engines.ts';
import { loadSandboxIfNeeded } from '../sandbox/load-sandbox.ts';

/**
 * Exports a legacy run to another tool's format. The legacy engine supplies the events and the current code formats them, so format fixes
 * apply to every run. Formats that need more than events are written by the legacy engine.
 */
const makeLegacyExporter = (legacy: TraceOperations): TraceOperations['write'] =>
  function* write(source: TraceOperationInput, options: TraceExportOptions): ChunkedTask<void> {
    const { format, to = Infinity, ...more } = options;
    if (!isRecordOnlyExportFormat(format)) return yield* legacy.write(source, options);
    const walker = legacy.walk(source);
    const { header } = walker.course;
    const events = Math.min(walker.end, to);
    yield* wrapAssertionFailures(
      exportFromEvents({ ...header, config: completeFrozenConfig(header.config) }, describedEvents(walker, events), events, format, more),
    );
  };

/** Adds the cause of a violation with all rules on, which a frozen engine cannot know. */
const makeLegacyDescriber = (legacy: TraceOperations, engine: number): TraceOperations['show'] =>
  function* show(source, options) {
    if (options.steps === true)
      throw new UserFacingError(
        `${source.name} is a run of engine ${engine}, which has no steps. \`synod move\` replays it on the current engine.`,
      );
    const shown = yield* legacy.show(source, options);
    if (shown.sound) return shown;
    const walker = legacy.walk(source);
    const progress = { done: walker.end, total: walker.end };
    while (walker.event < walker.end && walker.moment.violation === null && walker.on() !== null) yield { text: '', ...progress };
    const { violationCause } = describeEngineFaults(engine, walker.course, walker.moment.violation);
    if (violationCause !== null) yield { text: `${formatViolationCause(violationCause)}\n`, ...progress };
    return shown;
  };

function* describedEvents(walker: RunCursor, events: number): Generator<ExportEvent> {
  while (walker.event < events) {
    const record = walker.on();
    if (record === null) return;
    yield { record, getDescription: () => walker.said()! };
  }
}

/**
 * Returns the trace operations of the engine version that `text` needs. A trace names its engine; for a scenario, pass the `engine` from
 * `chooseEngine`.
 */
export async function loadTraceOperations({
  text,
  engine = detectTraceEngine(text),
}: Pick<TraceOperationInput, 'text'> & { readonly engine?: number }): Promise<TraceOperations> {
  await loadSandboxIfNeeded(text);
  const version = resolveEngineVersion(engine);
  if (!isFrozenEngine(version)) return currentTraceOperations;
  const { traces: legacy } = await loadEngine(version);
  return {
    ...legacy,
    show: makeLegacyDescriber(legacy, version),
    write: makeLegacyExporter(legacy),
    walk: (source) => withUpgradedFrames(legacy.walk(source)),
  };
}

function withUpgradedFrames(walker: RunCursor): RunCursor {
  const [frame, fork] = [walker.frame.bind(walker), walker.fork.bind(walker)];
  return Object.assign(walker, { frame: () => upgradeLegacyFrame(frame()), fork: () => withUpgradedFrames(fork()) });
}
