// Image export options: format, scale, theme and whether to include the log.
import { updateExportOptions, useExportState } from '../state/export-state.ts';
import type { ImageFileFormat } from '../job/export-types.ts';
import { SLIDE_SIZE } from '../../../core/view/board/draw-slide.ts';
import { formatInteger } from '../../../base/index.ts';
import { Segmented } from '../../../ui/kit/Field.tsx';

const IMAGE_FORMAT_HINTS = {
  svg: 'Sharp at every size, with editable text.',
  png: 'For programs that cannot open SVG.',
  pdf: 'Vector graphics with searchable text.',
  tikz: 'LaTeX source for \\input.',
} as const;

interface FileFormatFieldProps<Format> {
  readonly formats: readonly Format[];
  readonly value: Format;
  readonly sentence?: string;
  readonly onChange: (format: Format) => void;
}

export function FileFormatField<Format extends ImageFileFormat>({ formats, ...field }: FileFormatFieldProps<Format>) {
  const options = formats.map((value) => ({ value, label: value === 'tikz' ? 'TikZ' : value.toUpperCase() }));
  return <Segmented label="File" options={options} sentence={IMAGE_FORMAT_HINTS[field.value]} {...field} />;
}

export function ImageFormatFields({ hasPdf }: { readonly hasPdf: boolean }) {
  const { pictureAs: chosen, scale } = useExportState((s) => s.options);
  const formats = hasPdf ? (['svg', 'png', 'pdf'] as const) : (['svg', 'png'] as const);
  const pictureAs = formats.find((format) => format === chosen) ?? 'svg';
  return (
    <div className="export-pair">
      <FileFormatField formats={formats} value={pictureAs} onChange={(as) => updateExportOptions({ pictureAs: as })} />
      {pictureAs === 'png' && (
        <Segmented
          label="Size"
          value={String(scale) as '1' | '2' | '3'}
          options={([1, 2, 3] as const).map((n) => ({ value: String(n) as '1' | '2' | '3', label: `${n}×` }))}
          sentence={`${formatInteger(SLIDE_SIZE.width * scale)} × ${formatInteger(SLIDE_SIZE.height * scale)} pixels.`}
          onChange={(n) => updateExportOptions({ scale: Number(n) as 1 | 2 | 3 })}
        />
      )}
    </div>
  );
}

export const ExportThemeField = ({ theme }: { readonly theme: 'light' | 'dark' }) => (
  <Segmented label="Theme" value={theme} options={{ light: 'Light', dark: 'Dark' }} onChange={(t) => updateExportOptions({ theme: t })} />
);

export function ThemeAndLogFields({ theme }: { readonly theme: 'light' | 'dark' }) {
  const log = useExportState((s) => s.options.log);
  return (
    <div className="export-pair">
      <ExportThemeField theme={theme} />
      <Segmented
        label="Content of the picture"
        value={log ? 'both' : 'cluster'}
        options={{ both: 'Cluster and log', cluster: 'Cluster' }}
        onChange={(shown) => updateExportOptions({ log: shown === 'both' })}
      />
    </div>
  );
}
