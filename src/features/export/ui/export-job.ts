// Converts the export dialog's settings into a worker job.
import { formatInteger, pluralize } from '../../../base/index.ts';
import { findFirstQuestion } from '../../../core/history/lecture.ts';
import { positionOfStop } from '../../../core/view/board/sequence.ts';
import { compareStepPositions } from '../../../core/view/board/step.ts';
import { countQuestions, describeLectureCounts, isInRange, nameAnswers, type StepRange } from '../../../core/view/board/shared-steps.ts';
import { describeSlides, planExport, STOPS_AT_QUESTION, type ExportPlan } from '../model/export-plan.ts';
import { describeUnaskedQuestions } from '../model/lesson-questions.ts';
import { MAX_EXPORTED_STEPS, TOO_MANY_STEPS_MESSAGE } from '../model/video-timing.ts';
import type { ExportedRun } from './use-exported-run.ts';
import { omitsWork, type SharedCopy } from '../../../ui/state/sharing/shared-copy.ts';
import { hasPrivateNote, type Audience, type PrivateContent } from '../../../core/documents/student-copy.ts';
import type { ExportDialogOptions } from '../state/export-state.ts';
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import type { LogViewport } from '../../../core/view/project-log.ts';
import type { DiagramSelection } from '../../../core/view/row-diagram/model.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { ExportJob, EventRange } from '../job/export-types.ts';
import type { VectorImage } from '../../../core/view/drawing/shapes.ts';
import type { ImageTheme } from '../../../core/view/drawing/colors.ts';

export interface ExportSettings {
  readonly options: ExportDialogOptions;
  readonly exported: ExportedRun;
  readonly steps: StepRange;
  readonly theme: ImageTheme;
  readonly speed: number;
  /** Cluster snapshot at the playhead when the export dialog opened. */
  readonly frame: Frame;
  /** The pages of the picture or figure. Null for other formats, and until its data has loaded. */
  readonly image: readonly VectorImage[] | null;
  /** The rows of a Mermaid diagram. Null for other formats, and until they have loaded. */
  readonly selection: DiagramSelection | null;
  /** The selected steps of the exported branch. */
  readonly bookmarks: readonly Bookmark[];
  /** Whether the run's lecture skips the steps without a bookmark. */
  readonly isSelection: boolean;
  readonly slots: LogViewport | null;
}

/** A figure's unit is one point, so this scale gives 432 dpi. */
const FIGURE_PNG_SCALE = 6;

/** A step shows the state after its event, so the range starts one event before the first step. */
export const toEventRange = ({ first, last }: StepRange): EventRange => ({ from: Math.max(0, first.event - 1), to: last.event });

/** Returns null if the data is not ready, or the user has yet to choose. */
export function buildExportJob(settings: ExportSettings): ExportJob | null {
  const { options, steps, theme, speed, frame, image, selection, slots } = settings;
  const bookmarks = listExportedBookmarks(settings);
  if (awaitsAnswerChoice(settings)) return null;
  const audience = answerAudienceOf(settings);
  const range = toEventRange(steps);
  const content = contentOf(settings);
  const pauses = content === 'bookmarks' ? { bookmarks } : { first: steps.first, last: steps.last, stops: bookmarks };
  const source = { ...pauses, slots, view: options.slidesView };
  const style = { theme, showsLog: options.showsLog };
  const { pictureFormat, scale, videoFormat } = options;
  switch (options.format) {
    case 'picture':
      return image && { kind: 'image', as: pictureFormat, scale, pages: image, name: `event-${frame.event}` };
    case 'figure': {
      const name = `${options.figureView === 'both' ? 'figure' : options.figureView}${options.figure.question ? '-question' : ''}`;
      return image && { kind: 'image', as: options.figureFormat, scale: FIGURE_PNG_SCALE, pages: image, name };
    }
    case 'messages':
      return {
        kind: 'messages',
        as: pictureFormat === 'pdf' ? 'svg' : pictureFormat,
        scale,
        messages: options.messages,
        ...range,
        ...style,
      };
    case 'slides':
      return {
        kind: 'slides',
        as: options.slidesFormat,
        theme,
        source,
        audience,
        endNote: describeEarlyEnd(settings),
        hasSpeakerNotes: hasSpeakerNotes(toSharedCopy(settings)),
        isBoardOnly: options.boardOnly,
      };
    case 'video': {
      const [fps, width] = [options.fps[videoFormat], options.width[videoFormat]];
      const video = { kind: 'video', as: videoFormat, audience, speed, fps, width, ...range, ...style } as const;
      return content === 'events' ? video : { ...video, source };
    }
    case 'lesson':
      return { kind: 'lesson', range: selectLectureRange(settings) };
    default: {
      const job = { kind: 'text', format: options.format, ...range, rowIntervalMicros: options.rowIntervalMicros } as const;
      return options.format === 'mermaid' ? selection && { ...job, selection } : job;
    }
  }
}

export type ContentSettings = Pick<ExportSettings, 'options' | 'bookmarks' | 'isSelection'>;

/** `sequence`: the steps and bookmarks of a range. `events`: an event range at a fixed speed, for video only. */
type ExportContent = 'sequence' | 'bookmarks' | 'events';

export function contentOf({ options, bookmarks, isSelection }: ContentSettings): ExportContent {
  if (options.format === 'video' && options.hasFixedSpeed) return 'events';
  return bookmarks.length > 0 && isSelection ? 'bookmarks' : 'sequence';
}

const FORMATS_WITH_ANSWER_CHOICE: readonly ExportDialogOptions['format'][] = ['slides', 'video', 'messages'];

export const offersAnswerChoice = ({ options, bookmarks }: ContentSettings): boolean =>
  FORMATS_WITH_ANSWER_CHOICE.includes(options.format) && findFirstQuestion(bookmarks) !== undefined;

const awaitsAnswerChoice = (settings: ContentSettings): boolean => offersAnswerChoice(settings) && settings.options.answers === null;

/** Until the user chooses, the dialog previews the export without answers. */
export const answerAudienceOf = (settings: ContentSettings): Audience =>
  offersAnswerChoice(settings) && settings.options.answers !== 'with' ? 'students' : 'teacher';

/** The range narrows a selection only if the answers are left out. */
function listExportedBookmarks(settings: ExportSettings): readonly Bookmark[] {
  const { bookmarks, steps } = settings;
  return answerAudienceOf(settings) === 'teacher' ? bookmarks : bookmarks.filter((stop) => isInRange(steps, positionOfStop(stop)));
}

const selectLectureRange = (settings: ExportSettings): StepRange | null => (contentOf(settings) === 'bookmarks' ? null : settings.steps);

export const planOf = (settings: ExportSettings): ExportPlan =>
  planExport({ ...settings.exported, stops: listExportedBookmarks(settings) }, selectLectureRange(settings));

/** Compares the end of an export without answers with the first question. Returns null for any other export. */
const compareEndToQuestion = (settings: ExportSettings): number | null =>
  answerAudienceOf(settings) === 'students'
    ? compareStepPositions(settings.steps.last, positionOfStop(findFirstQuestion(settings.bookmarks)!))
    : null;

/** Returns '' unless the export stops at the first question and the lecture goes on. */
function describeEarlyEnd(settings: ExportSettings): string {
  const { steps, exported } = settings;
  return compareEndToQuestion(settings) === 0 && compareStepPositions(steps.last, exported.extent.last) < 0 ? STOPS_AT_QUESTION : '';
}

/** Says what the export contains, and whether the answers are in it. */
export function describeExport(settings: ExportSettings): string {
  const { format } = settings.options;
  if (omitsWork(toSharedCopy(settings))) return 'This format shows the work on the assignment. Include the work to export it.';
  if (awaitsAnswerChoice(settings)) return CHOOSE_ANSWERS;
  if (format === 'picture') return 'One picture of the displayed step.';
  if (format === 'figure') return describeFigure(settings);
  const end = describeEarlyEnd(settings);
  if (contentOf(settings) !== 'events' && (format === 'slides' || format === 'video' || format === 'lesson'))
    return `${describeSteps(settings)} ${end}`.trim();
  return `${describeEvents(settings)} ${(compareEndToQuestion(settings) ?? 0) < 0 ? 'Stops before the first question.' : end}`.trim();
}

export const CHOOSE_ANSWERS = 'Choose “Without answers” or “With answers”.';

function describeFigure({ options, image }: ExportSettings): string {
  const pages = image !== null && image.length > 1 ? ` on ${image.length} pages` : '';
  return `One figure${pages}, ${options.figure.question ? 'without' : 'with'} the answers.`;
}

function describeEvents({ steps }: ExportSettings): string {
  const { from, to } = toEventRange(steps);
  return from === to ? 'This range has no events.' : `${pluralize(to - from, 'event')}, up to event ${formatInteger(to)}.`;
}

function describeSteps(settings: ExportSettings): string {
  const { format } = settings.options;
  const plan = planOf(settings);
  const audience = answerAudienceOf(settings);
  if (plan.items.length > MAX_EXPORTED_STEPS && contentOf(settings) === 'sequence') return TOO_MANY_STEPS_MESSAGE;
  if (plan.items.length === 0) return 'This range has no steps.';
  if (format === 'slides') return describeSlides(plan, audience);
  const stops = plan.items.map(({ stop }) => stop);
  const [stepCount, questionCount] = [plan.isComplete ? plan.items.length : null, countQuestions(stops)];
  if (audience === 'students' && questionCount > 0)
    return `${describeLectureCounts({ stepCount, questionCount: 0 })} Leaves out ${nameAnswers(questionCount)}.`;
  const counts = describeLectureCounts({ stepCount, questionCount });
  return format === 'lesson' ? `${counts} ${describeUnaskedQuestions(stops)}` : counts;
}

export const hasSpeakerNotes = ({ audience, privateContent }: SharedCopy): boolean =>
  audience === 'teacher' && privateContent.includes('notes');

export const toSharedCopy = (settings: ExportSettings): SharedCopy => ({
  audience: settings.options.audience,
  includesRest: settings.options.includesRest,
  privateContent: listPrivateExportContent(settings),
  ...(settings.frame.config.rules && settings.options.format === 'lesson' && { includesCode: true }),
});

function listPrivateExportContent(settings: ExportSettings): readonly PrivateContent[] {
  const { format, slidesFormat } = settings.options;
  if (settings.exported.privateContent.includes('work')) return ['work'];
  const canHoldNotes = format === 'lesson' || (format === 'slides' && slidesFormat === 'pptx');
  return canHoldNotes && settings.bookmarks.some(hasPrivateNote) ? ['notes'] : [];
}
