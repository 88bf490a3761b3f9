// Dialog that exports the run as images, a video, a standalone page or text for other tools.
import { RadioGroup } from 'radix-ui';
import { useEffect, useState } from 'react';
import { formatInteger } from '../../../base/index.ts';
import { findLectureStart } from '../../../ui/state/lecture/bookmark-queries.ts';
import { useRunState, useRunSupports } from '../../../ui/state/engine/run-state.ts';
import {
  cancelExport,
  updateExportOptions,
  startExport,
  startMainThreadExport,
  resetExportAudience,
  useExportState,
  type ExportJobStatus,
  type ExportFormatId,
} from '../state/export-state.ts';
import { MAX_SLIDE_IMAGES } from '../model/video-timing.ts';
import { latestSimFrame } from '../../../ui/state/engine/frame-source.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Segmented, Select, ToggleSwitch, type ChoiceOption } from '../../../ui/kit/ChoiceControls.tsx';
import { NumberField } from '../../../ui/kit/Field.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { useLayoutMode } from '../../../ui/kit/layout-mode.ts';
import {
  contentOf,
  toSharedCopy,
  buildExportJob,
  buildStandaloneHtmlExport,
  type ContentSettings,
  type ExportSettings,
} from './export-job.ts';
import { ContentField, SlideFields, SlidePreview } from './LectureFields.tsx';
import { MomentPreview } from './ImagePreview.tsx';
import { useSlideSlots } from '../state/slide-draft.ts';
import { VideoFields, nearestVideoSpeed } from './VideoFields.tsx';
import { usePageTheme } from '../../../ui/kit/page-theme.ts';
import { Status } from '../../../ui/kit/Status.tsx';
import { EXPORT_FORMATS } from '../../../core/trace/exports/formats.ts';
import { formatBytes } from '../../../ui/kit/format.ts';
import { AudienceField } from '../../../ui/panels/AudienceField.tsx';
import { MAIN_FORMATS, OTHER_FORMATS, CLIENT_FORMATS } from './export-formats.ts';
import { FigureFields, ImageFormatFields, PictureFields, ThemeAndLogFields } from './ImageFields.tsx';
import { StepRangeFields } from './RangeFields.tsx';
import { useExportImage, type ExportImage } from './use-export-image.ts';
import { findDefaultRange, type RangeKind, type StepRange } from '../model/step-range.ts';
import { useExportedRun, type ExportedRun } from './use-exported-run.ts';
import type { DiagramSource } from './load-diagram.ts';
import { LectureSummary, OtherBranchWarning } from '../../../ui/panels/LectureSummary.tsx';
import { useMode } from '../../../ui/state/engine/run-mode.ts';
import './export.css';

/** Formats that must start at the first event, because the tools that read them need all earlier events. */
const FULL_HISTORY_FORMATS: ReadonlySet<string> = new Set(EXPORT_FORMATS.flatMap((e) => ('startsAnywhere' in e ? [] : [e.id])));

export function ExportDialog() {
  const [frame] = useState(latestSimFrame);
  useEffect(() => resetExportAudience, []);
  if (frame === null) return <Dialog title="Export" text="The cluster is still starting. Try again in a moment." />;
  return <ExportForm frame={frame} />;
}

function rangeKindOf(settings: ContentSettings): RangeKind {
  const { format } = settings.options;
  if (FULL_HISTORY_FORMATS.has(format)) return 'history';
  return OTHER_FORMATS.some(({ id }) => id === format) || contentOf(settings) === 'events' ? 'events' : 'steps';
}

function ExportForm({ frame }: { readonly frame: Frame }) {
  const options = useExportState((s) => s.options);
  const working = useExportState((s) => s.status.stage === 'working');
  const playbackSpeed = useRunState((s) => s.speed);
  const title = useRunState(({ run }) => run?.title ?? '');
  const isSelection = useRunState(({ run }) => run?.lecture === 'bookmarks');
  const hasSteps = useRunSupports('hasSteps');
  const { exported, error } = useExportedRun(options.format);
  const content = { options, bookmarks: exported?.stops ?? [], hasSteps, isSelection };
  const [chosenRanges, setChosenRanges] = useState<Readonly<Record<string, StepRange>>>({});
  const rangeKey = `${exported?.scope} ${rangeKindOf(content)}`;
  const steps = exported && (chosenRanges[rangeKey] ?? findDefaultRange(exported, rangeKindOf(content)));
  const setRange = (range: StepRange): void => setChosenRanges({ ...chosenRanges, [rangeKey]: range });
  const pageTheme = usePageTheme();
  const theme = options.theme ?? pageTheme;
  const still = useExportImage(frame, title, theme, exported && steps && hasSteps ? toDiagramSource(exported, steps) : undefined);
  const slots = useSlideSlots();
  const speed = options.speed ?? nearestVideoSpeed(playbackSpeed);
  const settings = exported && steps && { ...content, exported, steps, theme, speed, frame, image: still.image, slots };
  const phone = useLayoutMode() === 'phone';
  const start = settings && prepareExport(settings, title);
  return (
    <Dialog
      title="Export"
      width="wide"
      actions={
        <>
          <ExportStatus />
          {working ? (
            <Button onClick={cancelExport}>Cancel the export</Button>
          ) : (
            <Button variant="primary" disabled={start === null} onClick={() => void start?.()}>
              Export
            </Button>
          )}
        </>
      }
    >
      <div className="export" data-phone={phone || undefined}>
        <ExportFormatField isPhone={phone} />
        <section className="export-options" aria-label="Options">
          <FormatSummary format={options.format} />
          <OtherBranchWarning />
          {error !== '' && <p role="alert">{error}</p>}
          {settings === null && error === '' && <p className="kit-sentence">Reading the run.</p>}
          {settings && <AudienceField copy={toSharedCopy(settings)} onChange={updateExportOptions} />}
          {settings && <FormatOptions settings={settings} exportImage={still} onRange={setRange} />}
        </section>
      </div>
    </Dialog>
  );
}

const toDiagramSource = ({ text }: ExportedRun, { first, last }: StepRange): DiagramSource => ({
  from: first.event,
  to: last.event,
  stepIndex: last.index,
  readTrace: () => Promise.resolve(text),
});

/** Returns the function that starts the export, or null while its data is not ready. */
function prepareExport(settings: ExportSettings, title: string): (() => Promise<void>) | null {
  const { options, exported } = settings;
  const copy = toSharedCopy(settings);
  if (options.format === 'page') return () => startMainThreadExport(() => buildStandaloneHtmlExport(settings, title), copy);
  const job = buildExportJob(settings);
  return job && (() => startExport(job, exported.text, copy));
}

interface FormatOptionsProps {
  readonly settings: ExportSettings;
  readonly exportImage: ExportImage;
  readonly onRange: (range: StepRange) => void;
}

function FormatOptions({ settings, exportImage, onRange }: FormatOptionsProps) {
  const { options, exported, steps, theme, hasSteps } = settings;
  const fields = <StepRangeFields source={exported} kind={rangeKindOf(settings)} range={steps} onChange={onRange} />;
  const summary = <LectureSummary extent={hasSteps ? exported.extent : null} />;
  const isDiagramOfSteps = options.figureView === 'space-time' && options.span === null && hasSteps;
  if (options.format === 'picture') return <PictureFields still={exportImage} theme={theme} />;
  if (options.format === 'figure')
    return (
      <FigureFields still={exportImage}>
        {isDiagramOfSteps && fields}
        {isDiagramOfSteps && options.figure.question && settings.frame.event < steps.last.event && (
          <p className="kit-sentence">To hide the answers, the diagram already ends at the step that the board shows.</p>
        )}
      </FigureFields>
    );
  if (options.format === 'lesson') return summary;
  if (options.format === 'page')
    return (
      <>
        {summary}
        <PageFields />
      </>
    );
  if (options.format === 'slides' || options.format === 'video')
    return (
      <>
        <ContentField settings={settings} />
        {contentOf(settings) === 'bookmarks' ? summary : fields}
        {contentOf(settings) === 'events' ? <MomentPreview settings={settings} /> : <SlidePreview settings={settings} />}
        {options.format === 'slides' ? <SlideFields settings={settings} /> : <VideoFields settings={settings} />}
      </>
    );
  return (
    <>
      {fields}
      {options.format === 'csv' && <CsvIntervalField />}
      {options.format === 'messages' && (
        <>
          <MessagesField />
          <ImageFormatFields hasPdf={false} />
          <ThemeAndLogFields theme={theme} />
          <MomentPreview settings={settings} />
        </>
      )}
    </>
  );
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

function PageFields() {
  const { opensAt, embed } = useExportState((s) => s.options);
  const isLecture = useRunState(({ run }) => findLectureStart(run) !== undefined);
  return (
    <>
      {isLecture ? (
        <p className="kit-sentence">The page opens at the start of the lecture.</p>
      ) : (
        <Segmented
          label="Starting point"
          value={opensAt}
          options={{ shown: 'Current moment', start: 'Start of the run' }}
          onChange={(at) => updateExportOptions({ opensAt: at })}
        />
      )}
      <ToggleSwitch
        label="Guided view only"
        checked={embed}
        sentence="Hides the header and menus, for embedding in a slide or another page."
        onChange={(on) => updateExportOptions({ embed: on })}
      />
    </>
  );
}

/** Export progress and result, shown in the dialog footer and announced to screen readers. */
function ExportStatus() {
  const status = useExportState((s) => s.status);
  return (
    <div className="export-state" data-stage={status.stage}>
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

const OTHER_ENTRY = { id: 'other', title: 'For other tools' } as const;

const toOptions = <Id extends string>(formats: readonly { readonly id: Id; readonly title: string }[]): ChoiceOption<Id>[] =>
  formats.map(({ id, title }) => ({ value: id, label: title }));

function ExportFormatField({ isPhone }: { readonly isPhone: boolean }) {
  const entry = useExportState((s) => (MAIN_FORMATS.find(({ id }) => id === s.options.format) ?? OTHER_ENTRY).id);
  const choose = (id: string): void =>
    updateExportOptions({ format: id === OTHER_ENTRY.id ? OTHER_FORMATS[0]!.id : (id as ExportFormatId) });
  const options = toOptions([...MAIN_FORMATS, OTHER_ENTRY]);
  if (isPhone) return <Select label="What to export" value={entry} options={options} onChange={choose} />;
  return (
    <RadioGroup.Root className="export-formats" aria-label="What to export" value={entry} onValueChange={choose}>
      {options.map(({ value, label }) => (
        <RadioGroup.Item key={value} value={value} className="export-format">
          {label}
        </RadioGroup.Item>
      ))}
    </RadioGroup.Root>
  );
}

function FormatSummary({ format }: { readonly format: ExportFormatId }) {
  const { hasClients } = useMode();
  const main = MAIN_FORMATS.find(({ id }) => id === format);
  if (main !== undefined) return <p className="export-sentence">{main.sentence}</p>;
  return (
    <Select
      label="Format"
      value={format}
      options={toOptions(OTHER_FORMATS.filter(({ id }) => id === format || hasClients || !CLIENT_FORMATS.includes(id)))}
      sentence={OTHER_FORMATS.find(({ id }) => id === format)!.sentence}
      onChange={(id) => updateExportOptions({ format: id })}
    />
  );
}
