// Shows a log imported from another program as a space-time diagram that can be saved as SVG.
import { useMemo } from 'react';
import { Download } from 'lucide-react';
import { pluralize } from '../../../base/format.ts';
import { closeDialog } from '../../../ui/state/ui-state.ts';
import { downloadText } from '../../../ui/state/run-files.ts';
import { useExternalLog } from '../state/external-log.ts';
import type { VectorClockLog } from '../../../core/trace/external-log.ts';
import { drawExternalLogImage } from '../model/external-log-image.ts';
import { toSvg } from '../../../core/view/drawing/to-svg.ts';
import { ImagePreview } from '../../export/ui/ImagePreview.tsx';
import { Button } from '../../../ui/kit/Button.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { resolvedPageTheme } from '../../../ui/kit/page-theme.ts';
import './other-log.css';

export function ExternalLogDialog() {
  const { name, log } = useExternalLog();
  return log === null ? null : <DiagramDialog name={name} log={log} />;
}

function DiagramDialog({ name, log }: { readonly name: string; readonly log: VectorClockLog }) {
  const picture = useMemo(() => drawExternalLogImage(log, name, resolvedPageTheme()), [log, name]);
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={name}
      width="full"
      text={`Imported log with ${pluralize(log.events.length, 'event')} on ${pluralize(log.hosts.length, 'host')}. Time runs downward. Arrows show the happens-before relation between hosts.`}
      actions={
        <Button icon={Download} onClick={() => downloadText(`${name.replace(/\.\w+$/, '')}.svg`, toSvg(picture), 'image/svg+xml')}>
          Save as SVG
        </Button>
      }
    >
      <div className="other-log" tabIndex={0} role="region" aria-label="Diagram">
        <div style={{ width: picture.width }}>
          <ImagePreview picture={picture} className="other-log-picture" />
        </div>
        <ol className="unseen">
          {log.events.map((e, i) => (
            <li key={i}>
              {e.host}: {e.says}
            </li>
          ))}
        </ol>
      </div>
    </Dialog>
  );
}
