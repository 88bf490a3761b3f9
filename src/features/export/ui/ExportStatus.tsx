// Export progress and result, shown in the dialog footer and announced to screen readers.
import { useExportState, type ExportJobStatus } from '../state/export-state.ts';
import { Status } from '../../../ui/kit/Status.tsx';
import { formatInteger } from '../../../base/units.ts';
import { formatBytes } from '../../../ui/kit/format.ts';

export function ExportStatus() {
  const now = useExportState((s) => s.now);
  return (
    <div className="export-state" data-stage={now.stage}>
      {now.stage === 'failed' ? (
        <p className="export-says" role="alert">
          {now.error}
        </p>
      ) : (
        <Status progress={now.stage === 'working'} className="export-says">
          {describeStage(now)}
        </Status>
      )}
      {now.stage === 'working' && (
        <progress aria-label="Progress of the export" {...(now.total === 0 ? {} : { value: now.done, max: now.total })} />
      )}
    </div>
  );
}

function describeStage(now: Exclude<ExportJobStatus, { stage: 'failed' }>): string {
  switch (now.stage) {
    case 'idle':
      return '';
    case 'working':
      return now.total === 0 ? `${now.says}.` : `${now.says}: ${formatInteger(now.done)} of ${formatInteger(now.total)}.`;
    case 'done':
      return `${now.name} is in your downloads: ${formatBytes(now.bytes)}.${now.note === '' ? '' : ` ${now.note}`}`;
  }
}
