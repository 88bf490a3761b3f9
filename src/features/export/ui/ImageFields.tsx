// Options of the picture and of the figure for print, and the fields for the view, file format and theme that other exports share.
import type { ReactNode } from 'react';
import { formatInteger } from '../../../base/index.ts';
import type { BoardView } from '../../../core/history/run-annotations.ts';
import { MAX_FIGURE_SLOTS } from '../../../core/print/figure-style.ts';
import { SLIDE_SIZE } from '../../../core/view/board/draw-slide.ts';
import type { ImageTheme } from '../../../core/view/drawing/colors.ts';
import { Select, ToggleSwitch, Segmented } from '../../../ui/kit/ChoiceControls.tsx';
import { useBoardViews } from '../../../ui/panels/guided/board-view-labels.ts';
import type { ImageFileFormat, SlidesFormat } from '../job/export-types.ts';
import { updateExportOptions, useExportState } from '../state/export-state.ts';
import { DiagramWarningNote } from './DiagramWarningNote.tsx';
import { ImagePreview } from './ImagePreview.tsx';
import { MoreOptions } from '../../../ui/kit/MoreOptions.tsx';
import { SlotRangeFields } from './RangeFields.tsx';
import type { ExportImage } from './use-export-image.ts';
import { useMode, useTerms } from '../../../ui/state/engine/run-mode.ts';

export function PictureFields({ theme }: { readonly theme: ImageTheme }) {
  const view = useExportState((s) => s.options.pictureView);
  return (
    <>
      <ViewField view={view} onChange={(pictureView) => updateExportOptions({ pictureView })} />
      <ImageFormatFields hasPdf />
      <ExportThemeField theme={theme} />
    </>
  );
}

interface FigureFieldsProps {
  readonly still: ExportImage;
  /** True if the figure hides the answers, and the playhead is past the lecture's first question. */
  readonly hasMomentChoice: boolean;
  /** The fields of a diagram's range. */
  readonly children: ReactNode;
}

export function FigureFields({ still, hasMomentChoice, children }: FigureFieldsProps) {
  const { figureView: view, figureFormat, figure, figureMoment } = useExportState((s) => s.options);
  const { choose } = useTerms();
  const { slots, setSlots } = still;
  const { hasLog } = useMode();
  const update = (change: Partial<typeof figure>): void => updateExportOptions({ figure: { ...figure, ...change } });
  return (
    <>
      <ViewField view={view} onChange={(figureView) => updateExportOptions({ figureView })} />
      {children}
      <DiagramWarningNote warning={still.warning} />
      <FileFormatField
        formats={['pdf', 'svg', 'tikz', 'png']}
        value={figureFormat}
        onChange={(as) => updateExportOptions({ figureFormat: as })}
      />
      <ToggleSwitch
        label="Hide the answers"
        checked={figure.question}
        sentence={`Leaves out the global view, the marks on ${choose.participle} entries, captions and later events.`}
        onChange={(question) => update({ question })}
      />
      {hasMomentChoice && (
        <Segmented
          label="Moment"
          value={figureMoment}
          options={{ question: 'First question', shown: 'Current moment' }}
          onChange={(moment) => updateExportOptions({ figureMoment: moment })}
        />
      )}
      <MoreOptions startsOpen={figure.title || figure.caption}>
        <ToggleSwitch label="Title" checked={figure.title} onChange={(title) => update({ title })} />
        <ToggleSwitch
          label="Caption"
          checked={figure.caption && !figure.question}
          disabled={figure.question}
          onChange={(caption) => update({ caption })}
        />
        {hasLog && (view === 'log' || view === 'both') && <SlotRangeFields range={slots} limit={MAX_FIGURE_SLOTS} onChange={setSlots} />}
      </MoreOptions>
    </>
  );
}

const ViewField = ({ view, onChange }: { readonly view: BoardView; readonly onChange: (view: BoardView) => void }) => (
  <Select label="View" value={view} options={useBoardViews()} onChange={onChange} />
);

export function StillPreview({ still: { image, error }, className }: { readonly still: ExportImage; readonly className: string }) {
  if (error !== '') return <p role="alert">{error}</p>;
  return (
    <>{image?.map((page, i) => <ImagePreview key={i} picture={page} className={className} />) ?? <div className="export-preview" />}</>
  );
}

const IMAGE_FORMAT_HINTS: Readonly<Partial<Record<ImageFileFormat | SlidesFormat, string>>> = {
  svg: 'Sharp at every size, with editable text.',
  png: 'For programs that cannot open SVG.',
  pdf: 'Vector graphics with searchable text.',
  tikz: 'LaTeX source for \\input.',
};

interface FileFormatFieldProps<Format> {
  readonly formats: readonly Format[];
  readonly value: Format;
  readonly sentence?: string;
  readonly onChange: (format: Format) => void;
}

const FILE_FORMAT_LABELS = { svg: 'SVG', png: 'PNG', pdf: 'PDF', tikz: 'TikZ', pptx: 'PowerPoint' } as const;

export function FileFormatField<Format extends ImageFileFormat | SlidesFormat>({ formats, ...field }: FileFormatFieldProps<Format>) {
  const options = formats.map((value) => ({ value, label: FILE_FORMAT_LABELS[value] }));
  return <Segmented label="File" options={options} sentence={IMAGE_FORMAT_HINTS[field.value]} {...field} />;
}

export function ImageFormatFields({ hasPdf }: { readonly hasPdf: boolean }) {
  const { pictureFormat: chosen, scale } = useExportState((s) => s.options);
  const formats = hasPdf ? (['svg', 'png', 'pdf'] as const) : (['svg', 'png'] as const);
  const pictureFormat = formats.find((format) => format === chosen) ?? 'svg';
  return (
    <>
      <FileFormatField formats={formats} value={pictureFormat} onChange={(as) => updateExportOptions({ pictureFormat: as })} />
      {pictureFormat === 'png' && (
        <Segmented
          label="Size"
          value={String(scale)}
          options={{ 1: '1×', 2: '2×', 3: '3×' }}
          sentence={`${formatInteger(SLIDE_SIZE.width * scale)} × ${formatInteger(SLIDE_SIZE.height * scale)} pixels.`}
          onChange={(n) => updateExportOptions({ scale: Number(n) })}
        />
      )}
    </>
  );
}

export const ExportThemeField = ({ theme }: { readonly theme: ImageTheme }) => (
  <Segmented label="Theme" value={theme} options={{ light: 'Light', dark: 'Dark' }} onChange={(t) => updateExportOptions({ theme: t })} />
);

export function ThemeAndLogFields({ theme }: { readonly theme: ImageTheme }) {
  const log = useExportState((s) => s.options.showsLog);
  const views = useBoardViews().filter(({ value }) => value === 'both' || value === 'cluster');
  return (
    <>
      <ExportThemeField theme={theme} />
      <Select
        label="View"
        value={log ? 'both' : 'cluster'}
        options={views}
        onChange={(shown) => updateExportOptions({ showsLog: shown === 'both' })}
      />
    </>
  );
}
