// `synod export --format slides`: a PDF of a run's lecture, or of all parts of a lecture file.
import { currentNotation } from '../base/index.ts';
import { writeTrace } from '../core/trace/trace-writer.ts';
import type { VectorImage } from '../core/view/drawing/shapes.ts';
import { planLectureDeck, planRunDeck, type DeckOptions } from '../features/export/job/plan-deck.ts';
import { countDeckSlides, drawDeck, showsAnswers, type Deck } from '../features/export/job/slide-deck.ts';
import { isTraceText } from '../runtime/engines/trace-engine.ts';
import { prepareSharedTrace, toSharedSource } from '../runtime/host/runs/shared-extent.ts';
import type { TraceOperationInput } from '../runtime/traces/trace-operations.ts';
import { UsageError } from './arguments.ts';
import { EXIT_CODES, type CommandOptions, type ExitCode } from './commands.ts';
import { prepareRunSource, readLectureInput, readTraceSource } from './files.ts';
import { printStderr, writeOutput } from './output.ts';
import { createImagesPdf } from './pdf.ts';
import { withProgress, type ProgressReporter } from './progress-reporter.ts';
import { rejectAssignmentWork } from './student-copy.ts';
import { timelineFromScenario } from '../runtime/host/runs/open-scenario.ts';

/** These options choose a branch or a moment, or decorate a figure. */
const UNSUPPORTED_OPTIONS = {
  branch: '--branch',
  event: '--event',
  stepIndex: '--step-index',
  substep: '--substep',
  title: '--title',
  caption: '--caption',
  logSlots: '--log-slots',
} as const;

export async function exportSlides(options: CommandOptions<'export'>): Promise<ExitCode> {
  const { givenKeys, out, progress } = options;
  for (const [key, name] of Object.entries(UNSUPPORTED_OPTIONS))
    if (givenKeys.some((given) => given === key))
      throw new UsageError(`${name} cannot be used with slides, which show the steps of the lecture.`);
  if (options.answers && options.question) throw new UsageError('--answers cannot be used with --question, which leaves the answers out.');
  const write = async (reporter: ProgressReporter): Promise<Deck> => {
    const deck = await planDeck(options);
    if (showsAnswers(deck) && !options.answers)
      throw new UsageError(
        'The lecture has questions. Add --answers to include their answers, or --question to stop at the first question.',
      );
    await writeOutput(out, [await createImagesPdf(deck.title, drawPages(deck, reporter), showsAnswers(deck))]);
    return deck;
  };
  printStderr((await withProgress('export', progress, write, { unit: 'slides' })).description);
  return EXIT_CODES.success;
}

async function planDeck({ files, question, figure, teacherCopy, givenKeys }: CommandOptions<'export'>): Promise<Deck> {
  const input = readTraceSource(files[0]!, null, ['trace', 'scenario', 'lecture']);
  const lecture = readLectureInput(input);
  const traces: TraceOperationInput[] = [];
  for (const part of lecture?.parts ?? [input]) {
    const source = await prepareRunSource(part);
    if (!teacherCopy) rejectAssignmentWork(source, 'slides');
    traces.push(isTraceText(source.text) ? source : { ...source, text: await playScenario(source.text) });
  }
  const options: DeckOptions = {
    audience: question ? 'students' : 'teacher',
    notation: currentNotation(),
    ...(givenKeys.includes('figure') && { view: figure }),
  };
  return lecture === null
    ? planRunDeck(traces[0]!, options)
    : planLectureDeck(lecture.title, traces, { ...options, hasTitleSlides: true }, () => undefined);
}

/** Returns the trace that the page shares for a scenario, which continues until nothing more happens. */
async function playScenario(text: string): Promise<string> {
  const slice = { over: () => false, pause: () => Promise.resolve() };
  const { timeline } = await timelineFromScenario({ queue: { slice: () => slice } }, '', text, { hasIntroduction: true });
  const { run, digests } = prepareSharedTrace(toSharedSource(timeline), 'lecture', Infinity);
  return writeTrace(run, digests);
}

function* drawPages(deck: Deck, reporter: ProgressReporter): Generator<VectorImage> {
  const count = countDeckSlides(deck.parts);
  let drawn = 0;
  for (const page of drawDeck(deck, { theme: 'light' }, () => undefined)) {
    yield page;
    reporter.report(++drawn, count);
  }
}
