// Options of the two exports that show a single moment: the picture and the figure for print.
import { BOARD_VIEWS, type BoardView } from '../../../core/history/run-annotations.ts';
import type { ImageTheme } from '../../../core/view/drawing/colors.ts';
import { Select, ToggleSwitch } from '../../../ui/kit/Field.tsx';
import { BOARD_VIEW_LABELS } from '../../../ui/panels/guided/board-view-labels.ts';
import { useProtocolTexts } from '../../../ui/state/run-state.ts';
import { updateExportOptions, useExportState } from '../state/export-state.ts';
import { ImagePreview } from './ImagePreview.tsx';
import { ExportThemeField, FileFormatField, ImageFormatFields } from './ImageStyleFields.tsx';
import { SlotRangeFields } from './SlotRangeFields.tsx';
import { MAX_FIGURE_SLOTS } from '../../../core/print/figure-style.ts';
import type { ExportImage } from './use-export-image.ts';

export function PictureFields({ still, theme }: { readonly still: ExportImage; readonly theme: ImageTheme }) {
  const view = useExportState((s) => s.options.pictureView);
  return (
    <>
      <div className="export-pair">
        <ViewField view={view} onChange={(pictureView) => updateExportOptions({ pictureView })} />
        <ExportThemeField theme={theme} />
      </div>
      <ImageFormatFields hasPdf />
      <StillPreview still={still} className="export-preview" />
    </>
  );
}

export function FigureFields({ still }: { readonly still: ExportImage }) {
  const { figureView: view, figureAs, figure } = useExportState((s) => s.options);
  const { chosen } = useProtocolTexts();
  const { slots, setSlots } = still;
  const update = (change: Partial<typeof figure>): void => updateExportOptions({ figure: { ...figure, ...change } });
  return (
    <div className="export-figure">
      <div className="export-options">
        <ViewField view={view} onChange={(figureView) => updateExportOptions({ figureView })} />
        <FileFormatField
          formats={['pdf', 'svg', 'tikz', 'png']}
          value={figureAs}
          onChange={(as) => updateExportOptions({ figureAs: as })}
        />
        <ToggleSwitch
          label="Question version"
          checked={figure.question}
          sentence={`Leaves out the global view, the marks on ${chosen} entries, captions and later events.`}
          onChange={(question) => update({ question })}
        />
        <ToggleSwitch label="Title" checked={figure.title} onChange={(title) => update({ title })} />
        <ToggleSwitch
          label="Caption"
          checked={figure.caption && !figure.question}
          disabled={figure.question}
          onChange={(caption) => update({ caption })}
        />
        {(view === 'log' || view === 'both') && <SlotRangeFields range={slots} limit={MAX_FIGURE_SLOTS} onChange={setSlots} />}
      </div>
      <StillPreview still={still} className="export-figure-preview" />
    </div>
  );
}

export const ViewField = ({ view, onChange }: { readonly view: BoardView; readonly onChange: (view: BoardView) => void }) => (
  <Select
    label="View"
    value={view}
    options={BOARD_VIEWS.map((value) => ({ value, label: BOARD_VIEW_LABELS[value] }))}
    onChange={onChange}
  />
);

function StillPreview({ still: { image, isUnavailable }, className }: { readonly still: ExportImage; readonly className: string }) {
  if (isUnavailable) return <p role="alert">This run uses an earlier engine that has no data for this view. Choose another view.</p>;
  return image === null ? <div className="export-preview" /> : <ImagePreview picture={image} className={className} />;
}
