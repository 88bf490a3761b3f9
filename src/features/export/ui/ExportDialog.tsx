// Dialog that exports the run as slides, images, a video, a lesson or text for other tools. It continues the Share dialog.
import { useEffect, useState } from 'react';
import { formatInteger } from '../../../base/index.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import {
  cancelExport,
  updateExportOptions,
  startExport,
  resetExportAudience,
  useExportState,
  type ExportJobStatus,
  type ExportFormatId,
} from '../state/export-state.ts';
import { MAX_SLIDE_IMAGES } from '../model/video-timing.ts';
import { latestSimFrame } from '../../../ui/state/engine/frame-source.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Segmented } from '../../../ui/kit/ChoiceControls.tsx';
import { focusInvalidField, NumberField } from '../../../ui/kit/Field.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { useLayoutMode } from '../../../ui/kit/layout-mode.ts';
import {
  contentOf,
  describeExport,
  answerAudienceOf,
  offersAnswerChoice,
  toSharedCopy,
  buildExportJob,
  type ContentSettings,
  type ExportSettings,
} from './export-job.ts';
import { AnswersField, SlideFields, SlidePreview } from './LectureFields.tsx';
import { HiddenPreview, MomentPreview } from './ImagePreview.tsx';
import { useSlideSlots } from '../state/slide-draft.ts';
import { VideoFields, nearestVideoSpeed } from './VideoFields.tsx';
import { usePageTheme } from '../../../ui/kit/page-theme.ts';
import { Status } from '../../../ui/kit/Status.tsx';
import { EXPORT_FORMATS } from '../../../core/trace/exports/formats.ts';
import { formatBytes } from '../../../ui/kit/format.ts';
import { AudienceField } from '../../../ui/panels/AudienceField.tsx';
import { omitsWork } from '../../../ui/state/sharing/shared-copy.ts';
import { isEventFormat } from './export-formats.ts';
import { EntryField, FormatField, FormatSentence } from './FormatFields.tsx';
import { DiagramWarningNote } from './DiagramWarningNote.tsx';
import { MoreOptions } from '../../../ui/kit/MoreOptions.tsx';
import { FigureFields, ImageFormatFields, PictureFields, StillPreview, ThemeAndLogFields } from './ImageFields.tsx';
import { StepRangeFields } from './RangeFields.tsx';
import { useExportImage, type ExportImage, type FigureMoment } from './use-export-image.ts';
import { findFirstQuestion } from '../../../core/history/lecture.ts';
import { compareToPlayhead, displayedPositionOf, positionOfStop } from '../../../core/view/board/sequence.ts';
import { positionOf, type StepPosition } from '../../../core/view/board/step.ts';
import type { StepRange } from '../../../core/view/board/shared-steps.ts';
import { endRangeAt, findDefaultRange, findRangeWithoutAnswers, startAtOpening, type RangeKind } from '../model/step-range.ts';
import { DeckFields } from './DeckFields.tsx';
import { useDeck } from './use-deck.ts';
import { useOpenPart } from '../../../ui/state/lecture/open-lecture.ts';
import { formatPartialLectureNote, LectureOrPartField } from '../../../ui/panels/share/LectureFields.tsx';
import { RunBranchField, RunTitleField } from '../../../ui/panels/share/RunFields.tsx';
import { FORMATS_FROM_OPENING, readExportedTrace, useExportedRun, type ExportedRun } from './use-exported-run.ts';
import type { DiagramSource } from './load-diagram.ts';
import { LectureSummary, OtherBranchWarning } from '../../../ui/panels/LectureSummary.tsx';
import { ConcealmentNote } from '../../../ui/panels/ConcealmentNote.tsx';
import { isAfterNextQuestion, isConcealedQuestion, useConcealment } from '../../../ui/state/lecture/concealment.ts';
import { useCurrentBookmark } from '../../../ui/state/lecture/open-question.ts';
import './export.css';

/** Formats that must start at the first event, because the tools that read them need all earlier events. */
const FULL_HISTORY_FORMATS: ReadonlySet<string> = new Set(EXPORT_FORMATS.flatMap((e) => ('startsAnywhere' in e ? [] : [e.id])));

const FORMATS_WITH_PREVIEW: readonly ExportFormatId[] = ['slides', 'picture', 'messages', 'video', 'figure'];

export function ExportDialog() {
  const [frame] = useState(latestSimFrame);
  useEffect(() => resetExportAudience, []);
  if (frame === null) return <Dialog title="Export" text="The cluster is still starting. Try again in a moment." />;
  return <ExportForm frame={frame} />;
}

function rangeKindOf(settings: ContentSettings): RangeKind {
  const { format } = settings.options;
  if (FULL_HISTORY_FORMATS.has(format)) return 'history';
  return isEventFormat(format) || contentOf(settings) === 'events' ? 'events' : 'steps';
}

const showsDisplayedBranch = ({ format, figureView }: ContentSettings['options']): boolean =>
  isEventFormat(format) || format === 'picture' || (format === 'figure' && figureView !== 'space-time');

const hidesFigureAnswers = ({ options }: ContentSettings): boolean => options.format === 'figure' && options.figure.question;
const hidesAnswers = (settings: ContentSettings): boolean => hidesFigureAnswers(settings) || answerAudienceOf(settings) === 'students';
const isDiagramOfSteps = ({ options }: ContentSettings): boolean => options.figureView === 'space-time' && options.span === null;

/** Returns the lecture's first question if the displayed moment is later, and may therefore show its answer. */
function findPassedQuestion({ stops, extent }: ExportedRun, frame: Frame): FigureMoment | undefined {
  const question = findFirstQuestion(stops);
  const position = question && positionOfStop(question);
  return position && compareToPlayhead(position, frame) < 0 ? { ...position, branch: extent.branch } : undefined;
}

/** A diagram without answers ends at the figure's moment. */
function findInitialRange(content: ContentSettings, exported: ExportedRun, figureMoment: StepPosition): StepRange {
  const kind = rangeKindOf(content);
  if (hidesFigureAnswers(content)) return endRangeAt(findDefaultRange({ ...exported, shownEvent: figureMoment.event }, kind), figureMoment);
  const source = FORMATS_FROM_OPENING.includes(content.options.format) ? startAtOpening(exported) : exported;
  return (hidesAnswers(content) ? findRangeWithoutAnswers : findDefaultRange)(source, kind);
}

function ExportForm({ frame }: { readonly frame: Frame }) {
  const options = useExportState((s) => s.options);
  const working = useExportState((s) => s.status.stage === 'working');
  const playbackSpeed = useRunState((s) => s.speed);
  const title = useRunState(({ run }) => run?.title ?? '');
  const { exported, error } = useExportedRun(options.format);
  const isSelection =
    useRunState(({ run }) => run?.lecture === 'bookmarks') && exported?.leavesOutLecture !== true && exported?.extent.opening === undefined;
  const content = { options, bookmarks: exported?.stops ?? [], isSelection };
  const [chosenRanges, setChosenRanges] = useState<Readonly<Record<string, StepRange>>>({});
  // A range that was chosen for an export with answers must not apply to one without.
  const rangeKey = `${exported?.scope} ${rangeKindOf(content)} ${hidesAnswers(content) && options.format}`;
  const passedQuestion = exported && hidesFigureAnswers(content) ? findPassedQuestion(exported, frame) : undefined;
  const question = options.figureMoment === 'question' || isDiagramOfSteps(content) ? passedQuestion : undefined;
  const steps = exported && (chosenRanges[rangeKey] ?? findInitialRange(content, exported, question ?? displayedPositionOf(frame)));
  const setRange = (range: StepRange): void => setChosenRanges({ ...chosenRanges, [rangeKey]: range });
  const pageTheme = usePageTheme();
  const theme = options.theme ?? pageTheme;
  const still = useExportImage(frame, title, theme, exported && steps ? toDiagramSource(exported, steps) : undefined, question);
  const slots = useSlideSlots();
  const speed = options.speed ?? nearestVideoSpeed(playbackSpeed);
  const settings = exported &&
    steps && { ...content, exported, steps, theme, speed, frame, image: still.image, selection: still.selection, slots };
  const deck = useDeck(options, theme);
  const part = useOpenPart();
  const phone = useLayoutMode() === 'phone';
  const start = deck === null ? settings && prepareExport(settings) : deck.start;
  return (
    <Dialog
      title="Export"
      width="wide"
      actions={
        <>
          <ExportStatus description={deck?.description ?? (settings === null ? '' : describeExport(settings))} />
          {working ? (
            <Button onClick={cancelExport}>Cancel the export</Button>
          ) : (
            <Button variant="primary" disabled={start === null} onClick={() => focusInvalidField() || void start?.()}>
              Export
            </Button>
          )}
        </>
      }
    >
      <div className="export" data-phone={phone || undefined}>
        <EntryField format={options.format} isPhone={phone} />
        <section className="export-options" aria-label="Options">
          <FormatSentence format={options.format} />
          {part !== null && options.format === 'slides' && <LectureOrPartField part={part} />}
          {part !== null && part.lecture.parts.length > 1 && options.format !== 'slides' && (
            <p className="kit-sentence">{formatPartialLectureNote(part)}</p>
          )}
          {deck === null ? (
            <RunExportFields settings={settings} error={error} exportImage={still} onRange={setRange} />
          ) : (
            <DeckFields deck={deck} theme={theme} />
          )}
        </section>
      </div>
    </Dialog>
  );
}

interface RunExportFieldsProps extends Omit<FormatOptionsProps, 'settings'> {
  /** Null while the run is read. */
  readonly settings: ExportSettings | null;
  readonly error: string;
}

function RunExportFields({ settings, error, exportImage, onRange }: RunExportFieldsProps) {
  const options = useExportState((s) => s.options);
  const hasHiddenSteps = useConcealment(settings?.bookmarks ?? []).questions.length > 0;
  const copy = settings && toSharedCopy(settings);
  // The speaker notes of slides belong to the choice of a file format.
  const isChosenWithFormat = options.format === 'slides' && copy?.privateContent.includes('notes') === true;
  return (
    <>
      <OtherBranchWarning />
      {hasHiddenSteps && (
        <ConcealmentNote>This dialog hides what could answer an open question. That does not change the export.</ConcealmentNote>
      )}
      {error !== '' && <p role="alert">{error}</p>}
      <div className="export-figure">
        <div className="export-options">
          <RunTitleField />
          <RunBranchField isFixed={showsDisplayedBranch(options)} />
          <FormatField format={options.format} />
          {settings === null && error === '' && <p className="kit-sentence">Reading the run.</p>}
          {copy && !isChosenWithFormat && <AudienceField copy={copy} onChange={updateExportOptions} />}
          {settings && offersAnswerChoice(settings) && <AnswersField />}
          {settings && <FormatOptions settings={settings} exportImage={exportImage} onRange={onRange} />}
        </div>
        {FORMATS_WITH_PREVIEW.includes(options.format) && (
          <div className="export-pages">{settings && <FormatPreview settings={settings} exportImage={exportImage} />}</div>
        )}
      </div>
    </>
  );
}

const toDiagramSource = ({ text }: ExportedRun, { first, last }: StepRange): DiagramSource => ({
  from: first.event,
  to: last.event,
  position: positionOf(last),
  readTrace: () => Promise.resolve(text),
});

/** Returns the function that starts the export, or null while its data is not ready. */
function prepareExport(settings: ExportSettings): (() => Promise<void>) | null {
  const copy = toSharedCopy(settings);
  const job = omitsWork(copy) ? null : buildExportJob(settings);
  return job && (async () => startExport(job, await readExportedTrace(settings.exported), copy));
}

interface FormatOptionsProps {
  readonly settings: ExportSettings;
  readonly exportImage: ExportImage;
  readonly onRange: (range: StepRange) => void;
}

function FormatOptions({ settings, exportImage, onRange }: FormatOptionsProps) {
  const { options, exported, steps, theme } = settings;
  const isSelection = contentOf(settings) === 'bookmarks' && options.format !== 'figure' && rangeKindOf(settings) === 'steps';
  const source = isSelection && hidesAnswers(settings) ? { ...exported, steps: [], isPartial: false } : exported;
  const kind = rangeKindOf(settings);
  const limit = answerAudienceOf(settings) === 'students' ? findRangeWithoutAnswers(exported, kind).last : null;
  const fields = <StepRangeFields source={source} kind={kind} range={steps} limit={limit} onChange={onRange} />;
  const summary = <LectureSummary extent={exported.extent} />;
  const lectureFields = isSelection && !hidesAnswers(settings) ? summary : fields;
  const hasMomentChoice =
    !isDiagramOfSteps(settings) && options.figure.question && findPassedQuestion(exported, settings.frame) !== undefined;
  switch (options.format) {
    case 'picture':
      return <PictureFields theme={theme} />;
    case 'figure':
      return (
        <FigureFields still={exportImage} hasMomentChoice={hasMomentChoice}>
          {isDiagramOfSteps(settings) && fields}
        </FigureFields>
      );
    case 'lesson':
      return lectureFields;
    case 'slides':
      return <SlideFields settings={settings}>{lectureFields}</SlideFields>;
    case 'video':
      return <VideoFields settings={settings}>{lectureFields}</VideoFields>;
    case 'messages':
      return (
        <>
          {fields}
          <ImageFormatFields hasPdf={false} />
          <MoreOptions>
            <MessagesField />
            <ThemeAndLogFields theme={theme} />
          </MoreOptions>
        </>
      );
    case 'mermaid':
      return (
        <>
          {fields}
          {exportImage.error !== '' && <p role="alert">{exportImage.error}</p>}
          <DiagramWarningNote warning={exportImage.warning} />
        </>
      );
    default:
      return (
        <>
          {fields}
          {options.format === 'csv' && <CsvIntervalField />}
        </>
      );
  }
}

/** Whether the figure or the moment that the dialog previews could answer an open question. */
function useIsStillHidden({ options: { format, figure, figureView, span }, exported, steps }: ExportSettings): boolean {
  const concealment = useConcealment(exported.stops);
  const isAtQuestion = useCurrentBookmark()?.isOpen === true && concealment.questions.length > 0;
  if (format === 'picture' || (format === 'figure' && figure.question && figureView !== 'space-time')) return false;
  if (format === 'figure' && figure.question) return span === null && isAfterNextQuestion(concealment, steps.last);
  if (format !== 'figure' || figureView !== 'space-time') return isAtQuestion;
  if (span !== null) return concealment.next !== undefined;
  return isConcealedQuestion(concealment, steps.last) || isAfterNextQuestion(concealment, steps.last);
}

function FormatPreview({ settings, exportImage }: Omit<FormatOptionsProps, 'onRange'>) {
  const { format } = settings.options;
  const isStillHidden = useIsStillHidden(settings);
  if (format === 'slides' || (format === 'video' && contentOf(settings) !== 'events')) return <SlidePreview settings={settings} />;
  if (isStillHidden) return <HiddenPreview />;
  if (format === 'picture') return <StillPreview still={exportImage} className="export-preview" />;
  if (format === 'figure') return <StillPreview still={exportImage} className="export-figure-preview" />;
  return <MomentPreview settings={settings} />;
}

function MessagesField() {
  const messages = useExportState((s) => s.options.messages);
  return (
    <Segmented
      label="Messages"
      value={messages}
      options={{ arrive: 'Delivered', all: 'Sent, delivered or lost' }}
      sentence={`Heartbeats are left out. The limit is ${formatInteger(MAX_SLIDE_IMAGES.svg)} SVG or ${MAX_SLIDE_IMAGES.png} PNG pictures.`}
      onChange={(m) => updateExportOptions({ messages: m })}
    />
  );
}

function CsvIntervalField() {
  const every = useExportState((s) => s.options.rowIntervalMicros);
  return (
    <NumberField
      label="Interval per row"
      value={every / 1000}
      min={1}
      max={60_000}
      unit="ms"
      sentence="In simulated time."
      onCommit={(millis) => updateExportOptions({ rowIntervalMicros: millis * 1000 })}
    />
  );
}

/** The dialog's footer says what the export will contain, and then its progress and result, which screen readers announce. */
function ExportStatus({ description }: { readonly description: string }) {
  const status = useExportState((s) => s.status);
  return (
    <div className="export-state" data-stage={status.stage}>
      {status.stage === 'idle' && description !== '' && <p className="export-description">{description}</p>}
      {status.stage === 'failed' ? (
        <p className="export-message" role="alert">
          {status.error}
        </p>
      ) : (
        <Status progress={status.stage === 'working'} className="export-message">
          {describeStage(status)}
        </Status>
      )}
      {status.stage === 'working' && (
        <progress aria-label="Progress of the export" {...(status.total === 0 ? {} : { value: status.done, max: status.total })} />
      )}
    </div>
  );
}

function describeStage(status: Exclude<ExportJobStatus, { stage: 'failed' }>): string {
  if (status.stage === 'idle') return '';
  if (status.stage === 'done') return `${status.name} is in your downloads: ${formatBytes(status.bytes)}. ${status.note}`.trimEnd();
  return status.total === 0 ? `${status.phase}.` : `${status.phase}: ${formatInteger(status.done)} of ${formatInteger(status.total)}.`;
}
