// Shows a log imported from another program as a space-time diagram that can be saved as SVG.
import { memo, useMemo, useState } from 'react';
import { Download } from 'lucide-react';
import { pluralize } from '../../../../base/index.ts';
import { downloadText } from '../../../../ui/state/sharing/download.ts';
import { rereadExternalLog, useExternalLog } from '../state/external-log.ts';
import type { VectorClockLog } from '../model/causal-order.ts';
import { drawExternalLogImage } from '../model/external-log-image.ts';
import { toSvg } from '../../../../core/view/drawing/to-svg.ts';
import { ImagePreview } from '../../../../features/export/ui/ImagePreview.tsx';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Select } from '../../../../ui/kit/ChoiceControls.tsx';
import { TextField } from '../../../../ui/kit/Field.tsx';
import { Dialog } from '../../../../ui/kit/Dialog.tsx';
import { usePageTheme } from '../../../../ui/kit/page-theme.ts';
import { Status, ErrorMessage } from '../../../../ui/kit/Status.tsx';
import type { VectorImage } from '../../../../core/view/drawing/shapes.ts';
import './other-log.css';

const PREVIEW_LENGTH = 4_000;

export function ExternalLogDialog() {
  const { name, openCount, request, reading, isReading } = useExternalLog();
  const log = reading?.log.ok === true ? reading.log.value : null;
  const error = reading?.log.ok === false ? reading.log.error : null;
  const theme = usePageTheme();
  const picture = useMemo(() => (log === null ? null : drawExternalLogImage(log, name, theme)), [log, name, theme]);
  if (openCount === 0) return null;
  const save = (): void => downloadText(`${name.replace(/\.\w+$/, '')}.svg`, toSvg(picture!), 'image/svg+xml');
  return (
    <Dialog
      title={name}
      width="full"
      actions={
        <Button icon={Download} disabled={picture === null} onClick={save}>
          Save as SVG
        </Button>
      }
    >
      <div className="kit-stack">
        <Status>{isReading ? 'Reading the log…' : log === null ? '' : describeLog(log)}</Status>
        {!isReading && log?.warning && (
          <p role="alert">
            <b>Warning:</b> {log.warning}
          </p>
        )}
        {reading !== null && reading.executions.length > 1 && (
          <div className="other-log-execution">
            <Select
              label="Execution"
              value={String(reading.selected)}
              options={reading.executions.map((label, i) => ({ value: String(i), label }))}
              onChange={(index) => void rereadExternalLog({ execution: Number(index) + 1 })}
            />
          </div>
        )}
        <ExpressionForm key={openCount} hasError={error !== null} />
        {!isReading && <ErrorMessage text={error} />}
      </div>
      {log !== null && picture !== null ? (
        <Diagram key={reading?.selected} log={log} picture={picture} />
      ) : (
        <pre className="other-log other-log-text" tabIndex={0} role="region" aria-label="Start of the log">
          {request.text.slice(0, PREVIEW_LENGTH)}
        </pre>
      )}
    </Dialog>
  );
}

const describeLog = ({ events, hosts }: VectorClockLog): string =>
  `Imported log with ${pluralize(events.length, 'event')} on ${pluralize(hosts.length, 'host')}. Time runs downward. Arrows show the happens-before relation between hosts.`;

/** The form opens by itself after an error, and stays open once the error is fixed. */
function ExpressionForm({ hasError }: { readonly hasError: boolean }) {
  const { request } = useExternalLog();
  const [regex, setRegex] = useState(request.regex);
  const [delimiter, setDelimiter] = useState(request.delimiter);
  const [isOpen, setOpen] = useState(false);
  return (
    <details open={isOpen || hasError} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>Regular expressions</summary>
      <form
        className="other-log-form"
        onSubmit={(event) => {
          event.preventDefault();
          void rereadExternalLog({ regex, delimiter, execution: delimiter === request.delimiter ? request.execution : null });
        }}
      >
        <TextField
          label="Event expression"
          placeholder="Automatic"
          value={regex}
          onChange={(e) => setRegex(e.target.value)}
          {...CODE_INPUT}
        />
        <TextField
          label="Execution delimiter"
          placeholder="Automatic"
          value={delimiter}
          onChange={(e) => setDelimiter(e.target.value)}
          {...CODE_INPUT}
        />
        <Button type="submit">Apply</Button>
        <p className="kit-note">
          Use ShiViz’s syntax, for example <code>{String.raw`(?<host>\S+) (?<clock>{.*}) (?<event>.*)`}</code> and{' '}
          <code>{'^=== (?<trace>.*) ===$'}</code>.
        </p>
      </form>
    </details>
  );
}

const CODE_INPUT = { spellCheck: false, autoCapitalize: 'off', autoCorrect: 'off' } as const;

/** Memoized, because a diagram can have tens of thousands of shapes. */
const Diagram = memo(function Diagram({ log, picture }: { readonly log: VectorClockLog; readonly picture: VectorImage }) {
  return (
    <div className="other-log" tabIndex={0} role="region" aria-label="Diagram">
      <div style={{ width: picture.width }}>
        <ImagePreview picture={picture} className="other-log-picture" />
      </div>
      <ol className="unseen">
        {log.events.map(({ host, description }, i) => (
          <li key={i}>{`${host}: ${description}`}</li>
        ))}
      </ol>
    </div>
  );
});
