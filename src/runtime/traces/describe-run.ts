// Describes a run as text: its metadata, its notable events (or all events, or its steps), scenario output and final node states.
import type { ShowTraceOptions, ShowTraceResult, TraceOperationInput, ChunkedTask } from './trace-operations.ts';
import { formatBookmarkQuestion } from '../../core/history/run-annotations.ts';
import { formatWorldState } from '../../core/scenario/show.ts';
import { printTimeInMillis } from '../../core/scenario/format-event-line.ts';
import type { AnyWorld, Violation } from '../../core/sim/index.ts';
import { describeEvent } from '../../core/narration/describe.ts';
import { sanitizeForTerminal } from '../../core/trace/sanitize-terminal.ts';
import { hasDigestMismatch, executeBranchOrThrow, openTraceOrScenario, type OpenedTraceOrScenario } from './open-source.ts';
import type { ExportChunk } from '../../core/trace/exports/exports.ts';
import { formatViolationLine } from '../../core/checks/findings.ts';
import { Moment } from '../../core/history/moment.ts';
import { sequentialStepSource, StepIndex } from '../../core/steps/step-index.ts';
import type { Step } from '../../core/view/board/step.ts';
import { initialNodeCount } from '../../consensus/index.ts';

export function* describeRunAsText(source: TraceOperationInput, options: ShowTraceOptions): ChunkedTask<ShowTraceResult> {
  const { events, steps = false, json = false } = options;
  const printed: string[] = [];
  const opened = openTraceOrScenario(source, (line) => printed.push(line));
  const { course, digests } = opened;
  let broken: Violation | null = null;
  let different: number | null = null;
  let last: AnyWorld | null = null;
  const toPart = (text: string): ExportChunk => ({
    text: json ? '' : sanitizeForTerminal(text),
    done: last?.events ?? 0,
    total: course.events,
  });
  yield toPart(sanitizeForTerminal(formatHeader(opened)));
  if (steps) yield* describeSteps(course, json);
  for (const { record, world, violation } of executeBranchOrThrow(course)) {
    last = world;
    broken ??= violation;
    if (different === null && hasDigestMismatch(digests, world)) different = world.events;
    const described = steps && !events ? null : describeEvent(record, world);
    const isShown = described !== null && (events || described.interest === 'landmark');
    yield toPart(isShown ? `${world.events} ${printTimeInMillis(record.at)} ${described.text}\n` : '');
  }
  for (const line of printed) yield toPart(`${line}\n`);
  if (last !== null) for (const line of formatWorldState('nodes', last, [])) yield toPart(`${line}\n`);
  if (broken !== null) yield toPart(`${formatViolationLine(broken)}\n`);
  if (different !== null)
    yield toPart(`The digest after event ${different} differs from the file, so the replay no longer matches the saved run.\n`);
  return { sound: broken === null && different === null };
}

function* describeSteps({ header, journal, events: total }: OpenedTraceOrScenario['course'], json: boolean): Generator<ExportChunk> {
  let previous: Step | null = null;
  for (const step of new StepIndex(sequentialStepSource(Moment.first(header), journal)).between(0, total)) {
    const heading = step.episode === previous?.episode ? '' : `# ${step.episode}\n`;
    const text = json
      ? `${previous === null ? '{"steps":[' : ','}\n${formatStepAsJson(step)}`
      : sanitizeForTerminal(heading + formatStep(step));
    yield { text, done: step.event, total };
    previous = step;
  }
  if (json) yield { text: '\n]}\n', done: total, total };
}

const formatStepAsJson = ({ event, index, at, episode, headline, sentences, claims }: Step): string =>
  JSON.stringify({ event, index, at, episode, headline, sentences, claims });

const formatStep = ({ event, at, headline, sentences }: Step): string =>
  `${event} ${printTimeInMillis(at)} ${headline}\n${sentences.map((sentence) => `  ${sentence}\n`).join('')}`;

/** Formats the run's title, size, notes, branches and bookmarks. */
function formatHeader({ title, course, file }: OpenedTraceOrScenario): string {
  const { config } = course.header;
  const inputs = course.journal.length;
  const summary = `${initialNodeCount(config)} nodes, seed ${config.seed}, ${course.events} events, ${inputs} input${inputs === 1 ? '' : 's'}`;
  const lines = [title, summary];
  if (file === null) return `${lines.join('\n')}\n`;
  const { author, notes, bookmarks, branches, current } = file.run;
  if (author !== '') lines.splice(1, 0, `by ${author}`);
  if (notes !== '') lines.push('', notes, '');
  for (const b of branches)
    lines.push(`branch ${b.name}: from event ${b.forkEvent} to ${b.tip}${b.id === current ? ', the current one' : ''}`);
  for (const b of bookmarks) {
    const entry = [`bookmark after event ${b.event}: ${b.title}`, b.explanation, b.text, formatBookmarkQuestion(b)]
      .filter(Boolean)
      .join('\n');
    lines.push(entry.replaceAll('\n', '\n  '));
  }
  return `${lines.join('\n')}\n`;
}
