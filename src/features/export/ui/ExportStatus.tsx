// Export progress and result, shown in the dialog footer and announced to screen readers.
import { useExportState, type ExportJobStatus } from '../state/export-state.ts';
import { Status } from '../../../ui/kit/Status.tsx';
import { formatInteger } from '../../../base/units.ts';
import { formatBytes } from '../../../ui/kit/format.ts';

export function ExportStatus() {
  const status = useExportState((s) => s.status);
  return (
    <div className="export-state" data-stage={status.stage}>
      {status.stage === 'failed' ? (
        <p className="export-says" role="alert">
          {status.error}
        </p>
      ) : (
        <Status progress={status.stage === 'working'} className="export-says">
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
  switch (status.stage) {
    case 'idle':
      return '';
    case 'working':
      return status.total === 0 ? `${status.phase}.` : `${status.phase}: ${formatInteger(status.done)} of ${formatInteger(status.total)}.`;
    case 'done':
      return `${status.name} is in your downloads: ${formatBytes(status.bytes)}.${status.note === '' ? '' : ` ${status.note}`}`;
  }
}
