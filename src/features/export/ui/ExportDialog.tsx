// Dialog that exports the run as images, a video, a standalone page or text for other tools.
import { RadioGroup } from 'radix-ui';
import { useMemo, useState } from 'react';
import { formatInteger } from '../../../base/index.ts';
import { pickBookmarkFields } from '../../../core/history/run-annotations.ts';
import { bookmarksOnBranchPath } from '../../../ui/state/bookmark-queries.ts';
import { useFrozenEngine, useRunState } from '../../../ui/state/run-state.ts';
import {
  cancelExport,
  updateExportOptions,
  startExport,
  startMainThreadExport,
  useExportState,
  type ExportJobStatus,
  type ExportFormatId,
} from '../state/export-state.ts';
import { MAX_SLIDE_IMAGES } from '../model/video-timing.ts';
import { latestSimFrame } from '../../../ui/state/frame-source.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Segmented, Select, ToggleSwitch } from '../../../ui/kit/ChoiceControls.tsx';
import { NumberField } from '../../../ui/kit/Field.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { useLayoutMode } from '../../../ui/kit/layout-mode.ts';
import { contentOf, buildExportJob, buildStandaloneHtmlExport, type ExportSettings } from './export-job.ts';
import { ContentField, SlideFields, SlideList } from './LectureFields.tsx';
import { MomentPreview } from './ImagePreview.tsx';
import { useSlideEdits } from '../state/slide-edits.ts';
import { VideoFields, nearestVideoSpeed } from './VideoFields.tsx';
import { resolvedPageTheme } from '../../../ui/kit/page-theme.ts';
import { Status } from '../../../ui/kit/Status.tsx';
import { EXPORT_FORMATS } from '../../../core/trace/exports/formats.ts';
import { formatBytes } from '../../../ui/kit/format.ts';
import { Tooltip } from '../../../ui/kit/Tooltip.tsx';
import { FigureFields, ImageFormatFields, PictureFields, ThemeAndLogFields } from './ImageFields.tsx';
import { eventRangeEndingAt, EventRangeFields } from './RangeFields.tsx';
import { useExportImage, type ExportImage } from './use-export-image.ts';
import type { EventRange } from '../job/export-types.ts';
import './export.css';

type FormatDescription = { readonly id: ExportFormatId; readonly title: string; readonly sentence: string };

const EXPORT_FORMAT_GROUPS: readonly { readonly title: string; readonly formats: readonly FormatDescription[] }[] = [
  {
    title: 'For teaching',
    formats: [
      {
        id: 'picture',
        title: 'Picture',
        sentence: 'The current moment as a color slide: the cluster, the log, the space–time diagram or a chart.',
      },
      {
        id: 'figure',
        title: 'Figure for print',
        sentence: 'A black-and-white figure for an exam or a paper, with text of at least 8 pt at text width.',
      },
      {
        id: 'slides',
        title: 'Slides',
        sentence: 'One slide per step and bookmark, as a PDF or as images. Presenter notes are left out.',
      },
      {
        id: 'messages',
        title: 'Picture for each message',
        sentence: 'A ZIP file with one captioned picture per message.',
      },
      {
        id: 'video',
        title: 'Video',
        sentence: 'The run’s steps and bookmarks, or a range of events, as MP4, WebM or GIF.',
      },
      {
        id: 'page',
        title: 'Standalone page',
        sentence: 'One HTML file that contains Synod and this run, and works offline.',
      },
      {
        id: 'lesson',
        title: 'Lesson',
        sentence: 'A Markdown lesson with one step per bookmark. Open the file in Synod to take the lesson or to add questions.',
      },
    ],
  },
  { title: 'For other tools', formats: EXPORT_FORMATS },
];

/** Formats that must start at the first event, because the tools that read them need all earlier events. */
const FULL_HISTORY_FORMATS: ReadonlySet<string> = new Set(EXPORT_FORMATS.flatMap((e) => ('startsAnywhere' in e ? [] : [e.id])));

const ALL_EXPORT_FORMATS = EXPORT_FORMAT_GROUPS.flatMap((g) => g.formats);

/** By default, an export by steps covers this many events on each side of the playhead, and all bookmarks. */
const STEP_RANGE_EVENTS = 1_000;

export function ExportDialog() {
  const [frame] = useState(latestSimFrame);
  if (frame === null) return <Dialog title="Export" text="The cluster is still starting. Try again in a moment." />;
  return <ExportForm frame={frame} />;
}

function ExportForm({ frame }: { readonly frame: Frame }) {
  const options = useExportState((s) => s.options);
  const working = useExportState((s) => s.status.stage === 'working');
  const playbackSpeed = useRunState((s) => s.speed);
  const run = useRunState((s) => s.run);
  const [title, tip] = [run?.title ?? '', run?.tipEvent ?? frame.event];
  const bookmarks = useMemo(() => (run === null ? [] : bookmarksOnBranchPath(run).map(pickBookmarkFields)), [run]);
  const [partialRange, setPartialRange] = useState<EventRange>(() => eventRangeEndingAt(frame.event));
  const [fullRange, setFullRange] = useState<EventRange>({ from: 0, to: tip });
  const [stepRange, setStepRange] = useState<EventRange>(() => ({
    from: Math.min(Math.max(0, frame.event - STEP_RANGE_EVENTS), bookmarks[0]?.event ?? tip),
    to: Math.max(Math.min(tip, frame.event + STEP_RANGE_EVENTS), bookmarks.at(-1)?.event ?? 0),
  }));
  const hasSteps = useFrozenEngine() === null;
  const isBySteps = (options.format === 'slides' || options.format === 'video') && contentOf({ options, bookmarks, hasSteps }) !== 'events';
  const [range, setRange] = FULL_HISTORY_FORMATS.has(options.format)
    ? [fullRange, setFullRange]
    : isBySteps
      ? [stepRange, setStepRange]
      : [partialRange, setPartialRange];
  const theme = options.theme ?? resolvedPageTheme();
  const still = useExportImage(frame, title, theme);
  const edits = useSlideEdits();
  const speed = options.speed ?? nearestVideoSpeed(playbackSpeed);
  const settings: ExportSettings = { options, range, theme, speed, frame, image: still.image, bookmarks, edits, hasSteps };
  const phone = useLayoutMode() === 'phone';
  const job = buildExportJob(settings);
  const start = (): void =>
    void (job === null ? startMainThreadExport(() => buildStandaloneHtmlExport(settings, title)) : startExport(job));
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
            <Button variant="primary" disabled={job === null && options.format !== 'page'} onClick={start}>
              Export
            </Button>
          )}
        </>
      }
    >
      <div className="export" data-phone={phone || undefined}>
        <ExportFormatField isPhone={phone} />
        <section className="export-options" aria-label="Options">
          <p className="export-sentence">{ALL_EXPORT_FORMATS.find((f) => f.id === options.format)?.sentence}</p>
          <FormatOptions settings={settings} still={still} tip={tip} onRange={setRange} />
        </section>
      </div>
    </Dialog>
  );
}

interface FormatOptionsProps {
  readonly settings: ExportSettings;
  readonly still: ExportImage;
  readonly tip: number;
  readonly onRange: (range: EventRange) => void;
}

function FormatOptions({ settings, still, tip, onRange }: FormatOptionsProps) {
  const { options, range, frame, theme } = settings;
  const fromStart = FULL_HISTORY_FORMATS.has(options.format);
  const fields = <EventRangeFields range={range} shown={frame.event} tip={tip} canEditStart={!fromStart} onChange={onRange} />;
  if (options.format === 'picture') return <PictureFields still={still} theme={theme} />;
  if (options.format === 'figure') return <FigureFields still={still} />;
  if (options.format === 'page') return <PageFields />;
  if (options.format === 'lesson') return null;
  if (options.format === 'slides' || options.format === 'video')
    return (
      <>
        <ContentField settings={settings} />
        {contentOf(settings) === 'events' ? <MomentPreview settings={settings} /> : <SlideList settings={settings} />}
        {options.format === 'slides' ? <SlideFields settings={settings} /> : <VideoFields settings={settings} />}
        {contentOf(settings) !== 'bookmarks' && fields}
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
  const every = useExportState((s) => s.options.every);
  return (
    <NumberField
      label="Interval per row"
      value={every / 1000}
      min={1}
      max={60_000}
      unit="ms"
      sentence="In simulated time."
      onCommit={(millis) => updateExportOptions({ every: millis * 1000 })}
    />
  );
}

function PageFields() {
  const { opensAt, embed, teacherCopy } = useExportState((s) => s.options);
  return (
    <>
      <Segmented
        label="Starting point"
        value={opensAt}
        options={{ shown: 'Current moment', start: 'Start of the run' }}
        onChange={(at) => updateExportOptions({ opensAt: at })}
      />
      <ToggleSwitch
        label="Guided view only"
        checked={embed}
        sentence="Hides the header and menus, for embedding in a slide or another page."
        onChange={(on) => updateExportOptions({ embed: on })}
      />
      <ToggleSwitch
        label="Teacher’s copy"
        checked={teacherCopy}
        sentence="Includes the text of your bookmarks, which only you see in a lecture. Leave this off for students."
        onChange={(on) => updateExportOptions({ teacherCopy: on })}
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

function ExportFormatField({ isPhone }: { readonly isPhone: boolean }) {
  const format = useExportState((s) => s.options.format);
  const choose = (id: string): void => updateExportOptions({ format: id as ExportFormatId });
  const options = ALL_EXPORT_FORMATS.map(({ id, title }) => ({ value: id, label: title }));
  if (isPhone) return <Select label="What to export" value={format} options={options} onChange={choose} />;
  return (
    <RadioGroup.Root className="export-formats" aria-label="What to export" value={format} onValueChange={choose}>
      {EXPORT_FORMAT_GROUPS.map((group) => (
        <div key={group.title} role="group" aria-label={group.title}>
          <p className="kit-fine-print export-group">{group.title}</p>
          {group.formats.map((f) => (
            <Tooltip key={f.id} text={f.sentence} side="right">
              <RadioGroup.Item value={f.id} className="export-format">
                {f.title}
              </RadioGroup.Item>
            </Tooltip>
          ))}
        </div>
      ))}
    </RadioGroup.Root>
  );
}
