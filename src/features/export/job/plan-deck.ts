// Finds the slides of a lecture's parts from their traces alone. They are the slides that the export dialog offers for each run.
import { notationOf, pluralize, withNotation, type Notation } from '../../../base/index.ts';
import { findFirstQuestion, findLecture, findRunStart, isPlainRun } from '../../../core/history/lecture.ts';
import { formatRunTitle } from '../../../core/history/run-annotations.ts';
import type { Run } from '../../../core/history/run.ts';
import { findAssignmentBookmark, toStudentTrace } from '../../../core/documents/student-copy.ts';
import { SUBJECT_VIEWS } from '../../../core/sim/story-id.ts';
import { listLectureSteps, positionOfStop } from '../../../core/view/board/sequence.ts';
import { compareStepPositions, LAST_STEP_INDEX, type StepPosition } from '../../../core/view/board/step.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';
import { readTraceOrThrow } from '../../../runtime/traces/open-source.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import type { ProgressCallback, RunCursor, TraceOperationInput } from '../../../runtime/traces/trace-operations.ts';
import { describeQuestions, STOPS_AT_QUESTION } from '../model/export-plan.ts';
import { findOpeningItem } from '../model/lecture-slides.ts';
import { listOpeningStop } from '../model/opening-stop.ts';
import { MAX_EXPORTED_STEPS } from '../model/video-timing.ts';
import type { DeckJob } from './export-types.ts';
import { listPauses, TooManyStepsError } from './lecture-pauses.ts';
import { countDeckSlides, toRunDeck, type Deck, type DeckPart } from './slide-deck.ts';

export interface DeckOptions extends Pick<DeckJob, 'audience' | 'view'> {
  /** Takes precedence over the notation of each run. */
  readonly notation?: Notation;
}

export function planLectureDeck(
  title: string,
  traces: readonly TraceOperationInput[],
  options: DeckOptions & { readonly hasTitleSlides: boolean },
  report: ProgressCallback,
): Deck {
  const parts = traces.map((trace, i): DeckPart => {
    report('Reading the parts', i, traces.length);
    const part = planRunSlides(trace, options, true);
    const titleSlides = [
      ...(i === 0 ? [{ title, subtitle: traces.length === 1 ? part.title : pluralize(traces.length, 'part') }] : []),
      ...(traces.length > 1 ? [{ title: part.title, subtitle: `Part ${i + 1} of ${traces.length}` }] : []),
    ];
    return options.hasTitleSlides ? { ...part, titleSlides } : part;
  });
  const size = `${pluralize(countDeckSlides(parts), 'slide')} from ${pluralize(parts.length, 'part')}.`;
  const questions = describeQuestions(
    parts.flatMap(({ pauses }) => pauses),
    options.audience,
  );
  const end = parts.some(({ endNote }) => endNote !== '') ? PARTS_STOP_AT_QUESTION : '';
  return { title, parts, description: [size, questions, end].filter(Boolean).join(' ') };
}

const PARTS_STOP_AT_QUESTION = 'Each part stops at its first question, because the later steps can show the answer.';

/** A single run has no title slide. */
export function planRunDeck(trace: TraceOperationInput, options: DeckOptions): Deck {
  return toRunDeck(planRunSlides(trace, options, false), options.audience);
}

/** These exports have no range of steps, so only a change of the run can shorten them. */
const SELECT_FEWER_STEPS = `It has more than ${MAX_EXPORTED_STEPS} steps, which is the limit for slides. Open it in the page, select the steps to show under Teach > Lecture and notes, and turn on “Skip the other steps”.`;

function planRunSlides(trace: TraceOperationInput, options: DeckOptions, isPart: boolean): DeckPart {
  const { run } = readTraceOrThrow(trace);
  // An action after the lecture could change its last step, so the slides of both copies replay the student copy.
  const replayed = { ...trace, text: findAssignmentBookmark(trace.text) === undefined ? toStudentTrace(trace.text) : trace.text };
  const { branch } = findLecture(replayed.text === trace.text ? run : readTraceOrThrow(replayed).run);
  const notation = { ...notationOf(run.notation), ...options.notation };
  try {
    const slides = withNotation(notation, () => listLectureSlides(run, makeRunCursor({ ...replayed, branch }), options, isPart));
    return { ...slides, title: formatRunTitle(run.title), notation, titleSlides: [] };
  } catch (error) {
    if (!(error instanceof UserFacingError)) throw error;
    const reason = error instanceof TooManyStepsError ? SELECT_FEWER_STEPS : error.message;
    throw new UserFacingError(`${trace.name}, “${formatRunTitle(run.title)}”: ${reason}`);
  }
}

function listLectureSlides(
  run: Run,
  cursor: RunCursor,
  { audience, view = run.header.subject && SUBJECT_VIEWS[run.header.subject] }: DeckOptions,
  isPart: boolean,
): Pick<DeckPart, 'cursor' | 'pauses' | 'endNote'> {
  const lecture = findLecture(run);
  const { isSelection } = lecture;
  const stops = [...listOpeningStop(run), ...lecture.stops];
  const items = isSelection ? [] : listLectureSteps([...cursor.steps(0, cursor.end)], stops);
  const start = { startEvent: findRunStart(run).event, isPlain: !isPart && isPlainRun(lecture) };
  const first: StepPosition = findOpeningItem(items, start) ?? positionOfStop(stops[0] ?? { event: 0 });
  const lectureEnd = items.at(-1) ?? (isSelection ? positionOfStop(stops.at(-1)!) : { event: cursor.end, index: LAST_STEP_INDEX });
  const question = audience === 'students' ? findFirstQuestion(stops) : undefined;
  const last = question === undefined ? lectureEnd : positionOfStop(question);
  const included = stops.filter((stop) => compareStepPositions(positionOfStop(stop), last) <= 0);
  const steps = run.lecture === 'bookmarks' && isSelection ? { bookmarks: included } : { first, last, stops: included };
  const pauses = listPauses({ ...steps, ...(view && { view }) }, cursor, audience);
  return { cursor, pauses, endNote: compareStepPositions(last, lectureEnd) < 0 ? STOPS_AT_QUESTION : '' };
}
