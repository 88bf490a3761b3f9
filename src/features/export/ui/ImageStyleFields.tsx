// Image export options: format, scale, theme and whether to include the log.
import { updateExportOptions, useExportState } from '../state/export-state.ts';
import { SLIDE_SIZE } from '../../../core/view/drawing/frame-image.ts';
import { formatInteger } from '../../../base/units.ts';
import { Segmented } from '../../../ui/kit/Segmented.tsx';

/** `size` is the image size before scaling. */
export function ImageFormatFields({ size = SLIDE_SIZE }: { readonly size?: { readonly width: number; readonly height: number } }) {
  const { pictureAs, scale } = useExportState((s) => s.options);
  return (
    <div className="export-pair">
      <Segmented
        label="File"
        value={pictureAs}
        options={[
          { value: 'svg', label: 'SVG' },
          { value: 'png', label: 'PNG' },
        ]}
        sentence={pictureAs === 'svg' ? 'Sharp at every size, with editable text.' : 'For programs that cannot open SVG.'}
        onChange={(as) => updateExportOptions({ pictureAs: as })}
      />
      {pictureAs === 'png' && (
        <Segmented
          label="Size"
          value={String(scale) as '1' | '2' | '3'}
          options={([1, 2, 3] as const).map((n) => ({ value: String(n) as '1' | '2' | '3', label: `${n}×` }))}
          sentence={`${formatInteger(Math.round(size.width * scale))} × ${formatInteger(Math.round(size.height * scale))} pixels${scale === 3 ? ': enough for print' : ''}.`}
          onChange={(n) => updateExportOptions({ scale: Number(n) as 1 | 2 | 3 })}
        />
      )}
    </div>
  );
}

export const ExportThemeField = ({ theme }: { readonly theme: 'light' | 'dark' }) => (
  <Segmented
    label="Theme"
    value={theme}
    options={[
      { value: 'light', label: 'Light' },
      { value: 'dark', label: 'Dark' },
    ]}
    onChange={(t) => updateExportOptions({ theme: t })}
  />
);

export function ThemeAndLogFields({ theme }: { readonly theme: 'light' | 'dark' }) {
  const log = useExportState((s) => s.options.log);
  return (
    <div className="export-pair">
      <ExportThemeField theme={theme} />
      <Segmented
        label="Content of the picture"
        value={log ? 'both' : 'stage'}
        options={[
          { value: 'both', label: 'Cluster and log' },
          { value: 'stage', label: 'Cluster' },
        ]}
        onChange={(shown) => updateExportOptions({ log: shown === 'both' })}
      />
    </div>
  );
}
